import type { EtcdClientDeps } from '@tikv-client/etcd-client';
import { Role, User } from './auth.js';
import { Connection } from './call/connection.js';
import type { ICallable } from './call/connection.js';
import type { IOptions } from './call/options.js';
import { Namespace } from './namespace.js';
import { AuthClient, ClusterClient, MaintenanceClient } from './services/clients.js';

/**
 * A client for one etcd cluster, with the API of the npm package `etcd3`. It connects on its first call.
 * @example
 * ```ts
 * const client = new Etcd3({ hosts: '127.0.0.1:2379' });
 * await client.put('greeting').value('hello');
 * console.log(await client.get('greeting')); // hello
 * client.close();
 * ```
 */
export class Etcd3 extends Namespace {
  /** The options that the client was created with. Changing them has no effect. */
  declare protected readonly options: IOptions;
  /** The raw Auth service. */
  readonly auth: AuthClient = new AuthClient(this.pool);
  /** The raw Maintenance service. */
  readonly maintenance: MaintenanceClient = new MaintenanceClient(this.pool);
  /** The raw Cluster service. */
  readonly cluster: ClusterClient = new ClusterClient(this.pool);

  /**
   * Creates a client. `deps` are those of `createEtcdClient`, and their logger also receives the warnings.
   * @throws `ConfigError` for an invalid option, and for an unsupported one that concerns security.
   */
  constructor(options: IOptions = { hosts: '127.0.0.1:2379' }, deps: EtcdClientDeps = {}) {
    super(Buffer.alloc(0), new Connection(options, deps));
    // Not enumerable, so that logging the client does not print its password and key.
    Object.defineProperty(this, 'options', { value: options, writable: true, configurable: true });
  }

  /** Returns all roles. */
  async getRoles(): Promise<Role[]> {
    return (await this.auth.roleList()).roles.map((name) => new Role(this.auth, name));
  }

  /** Returns the handle of a role, which need not exist yet. */
  role(name: string): Role {
    return new Role(this.auth, name);
  }

  /** Returns all users. */
  async getUsers(): Promise<User[]> {
    return (await this.auth.userList()).users.map((name) => new User(this.auth, name));
  }

  /** Returns the handle of a user, which need not exist yet. */
  user(name: string): User {
    return new User(this.auth, name);
  }

  /** Sends unary calls to `mock.exec` instead of etcd, until `unmock`. New streams fail meanwhile. */
  mock<Mock extends Partial<ICallable>>(mock: Mock): Mock {
    this.pool.mock = mock;
    return mock;
  }

  /** Removes the mock. */
  unmock(): void {
    this.pool.mock = undefined;
  }

  /** Cancels all calls, ends all watchers, stops renewing leases and closes the connections. */
  close(): void {
    this.pool.close();
  }
}
