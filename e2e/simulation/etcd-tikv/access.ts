import { authMethods, authpb } from '@tikv-client/etcd-proto';
import type { World } from '@tikv-client/simulator';
import type { Metadata, Transport } from '@tikv-client/transport';
import type { Invariant } from '@tikv-client/workloads';
import { invariantOf } from '../broken-history.js';
import { bytesOf, EtcdClient } from '../etcd/etcd-client.js';
import { over } from '../over.js';

const timeoutMs = 5000;
const users = ['root', 'app'];
const password = 'secret';

/** The credentials of a seed's clients. Until `enable` they have none. Afterwards all but one are root. */
export class Access {
  isEnabled = false;
  readonly #world: World;
  readonly #endpoints: readonly string[];
  readonly #tokens = new Map<string, Metadata>();

  constructor(world: World, endpoints: readonly string[]) {
    this.#world = world;
    this.#endpoints = endpoints;
  }

  /** Returns the network of a host, which adds a user's token to each call. */
  transport(host: string, user = 'root'): Transport {
    const transport = this.#world.network.from(host);
    return {
      open: (address, settings) => {
        const channel = transport.open(address, settings);
        const metadata = this.#tokens.get(user);
        return over(channel, {
          unary: (path, request, options, done) => channel.unary(path, request, { ...options, metadata }, done),
          stream: (path, options, handlers) => channel.stream(path, { ...options, metadata }, handlers),
        });
      },
    };
  }

  /** Enables authentication, with a user `app` who may write only under `app/`. Call it before the faults. */
  async enable(): Promise<void> {
    const endpoint = this.#endpoints[0]!;
    const client = new EtcdClient(this.transport('operator'), this.#world.clock);
    for (const name of users) {
      await client.call(endpoint, authMethods.UserAdd, { name, password }, timeoutMs);
      await client.call(endpoint, authMethods.RoleAdd, { name }, timeoutMs);
      await client.call(endpoint, authMethods.UserGrantRole, { user: name, role: name }, timeoutMs);
    }
    const perm = { permType: authpb.Permission_Type.READWRITE, key: bytesOf('app/'), rangeEnd: bytesOf('app0') };
    await client.call(endpoint, authMethods.RoleGrantPermission, { name: 'app', perm }, timeoutMs);
    await client.call(endpoint, authMethods.AuthEnable, {}, timeoutMs);
    this.isEnabled = true;
    await this.login(client, endpoint);
    client.close();
  }

  /** Gets new tokens, if authentication is enabled. */
  async login(client: EtcdClient, endpoint: string): Promise<void> {
    for (const name of this.isEnabled ? users : []) {
      const { token } = await client.call(endpoint, authMethods.Authenticate, { name, password }, timeoutMs);
      this.#tokens.set(name, [['token', token]]);
    }
  }

  /** Writes as `app` until the simulated time `untilMs`. `foreignLease` has a key that `app` may not write. */
  async checkPermissions(untilMs: number, foreignLease: bigint): Promise<Invariant> {
    const { clock } = this.#world;
    const random = this.#world.random.fork('app');
    const client = new EtcdClient(this.transport('app', 'app'), clock);
    const findings: string[] = [];
    const writes = [
      ['app/own', 0n, true],
      ['foreign', 0n, false],
      ['app/leased', foreignLease, false],
    ] as const;
    for (let count = 0; this.isEnabled && clock.monotonic() < untilMs; count += 1) {
      await clock.sleep(random.below(1000));
      const [key, lease, isAllowed] = writes[count % writes.length]!;
      const endpoint = this.#endpoints[random.below(this.#endpoints.length)]!;
      const outcome = await client.put(endpoint, key, `app-${count}`, lease, 1000).then(() => 'succeeds', String);
      const isWrong = isAllowed ? /permission denied|invalid auth token/.test(outcome) : outcome === 'succeeds';
      if (isWrong) findings.push(`a put of ${key} at ${endpoint}: ${outcome}`);
    }
    client.close();
    return invariantOf('a user can write exactly what its role allows', findings);
  }
}
