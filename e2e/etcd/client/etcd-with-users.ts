import type { EtcdClient } from '@tikv-client/etcd-client';
import { authMethods, kvMethods } from '@tikv-client/etcd-proto';
import { StatusCode } from '@tikv-client/transport';
import type { Transport } from '@tikv-client/transport';
import type { EtcdUnderTest } from './etcd-under-test.js';
import { startEtcd } from './start-etcd.js';

const password = 'secret';

/**
 * One member with the users `root` and `app`, which may read and write the prefix `k`. Authentication is not enabled
 * yet.
 */
export class EtcdWithUsers {
  /** Requests for a token so far. */
  logins = 0;
  /** The number of further writes to reject with a stale auth revision. */
  overtaken = 0;

  readonly #etcd: EtcdUnderTest;

  private constructor(etcd: EtcdUnderTest) {
    this.#etcd = etcd;
  }

  static async start(): Promise<EtcdWithUsers> {
    const started = new EtcdWithUsers(await startEtcd(1, { withUsers: true }));
    const { auth } = started.connect();
    await auth.addRole('root');
    await auth.addRole('writer');
    await auth.grantPermission('writer', 'readWrite', { prefix: 'k' });
    await auth.addUser('root', password);
    await auth.addUser('app', password);
    await auth.grantRole('root', 'root');
    await auth.grantRole('app', 'writer');
    return started;
  }

  connect(user?: string, guess = password): EtcdClient {
    return this.#etcd.client(user === undefined ? {} : { user, password: guess }, 'client', (inner) =>
      this.#through(inner),
    );
  }

  async restart(): Promise<void> {
    const { cluster } = this.#etcd;
    const { name } = cluster.members[0]!;
    await cluster.killMember(name);
    await cluster.startMember(name);
  }

  close(): Promise<void> {
    return this.#etcd.close();
  }

  #through(inner: Transport): Transport {
    return {
      open: (address, options) => {
        const channel = inner.open(address, options);
        const unary = channel.unary.bind(channel);
        channel.unary = (path, request, limits, done) => {
          if (path === authMethods.Authenticate.path) this.logins += 1;
          if (path === kvMethods.Put.path && this.overtaken > 0) {
            this.overtaken -= 1;
            const message = 'etcdserver: revision of auth store is old';
            queueMicrotask(() => done({ code: StatusCode.INVALID_ARGUMENT, message }, undefined));
            return () => {};
          }
          return unary(path, request, limits, done);
        };
        return channel;
      },
    };
  }
}
