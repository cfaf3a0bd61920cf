import { etcdserverpb as rpc, kvMethods, leaseMethods, watchMethods } from '@tikv-client/etcd-proto';
import type { OrderedEngine } from '@tikv-client/engine';
import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { callMethod, MemoryNetwork } from '@tikv-client/transport';
import type { Channel } from '@tikv-client/transport';
import type { EtcdClusterOptions } from '../../src/cluster/cluster-options.js';
import { createEtcdCluster } from '../../src/cluster/create-etcd-cluster.js';
import type { EtcdCluster } from '../../src/cluster/etcd-cluster.js';
import { TestEngines } from '../../../etcd-server/test/engines.js';

type Served<Request, Response> = Parameters<typeof callMethod<Request, Response>>[1];

export const bytes = (text: string): Uint8Array => Buffer.from(text);
const text = (value: Uint8Array | undefined): string => Buffer.from(value ?? []).toString();

/** A cluster on simulated time, and a client for each of its members. */
export class ServedCluster {
  readonly clock: SimulatedClock;
  readonly cluster: EtcdCluster;
  readonly #network: MemoryNetwork;
  readonly #channels = new Map<string, Channel>();
  readonly #engines: TestEngines;

  private constructor(clock: SimulatedClock, network: MemoryNetwork, engines: TestEngines, cluster: EtcdCluster) {
    this.clock = clock;
    this.#engines = engines;
    this.#network = network;
    this.cluster = cluster;
  }

  /** Starts a cluster. `openEngine` overrides the engine in `options`. */
  static async start(
    options: EtcdClusterOptions,
    openEngine?: (member: string, clock: SimulatedClock) => OrderedEngine,
  ): Promise<ServedCluster> {
    const clock = new SimulatedClock({ maxEventsPerInstant: Infinity });
    const network = new MemoryNetwork({ clock });
    const engines = new TestEngines(options.engine ?? 'memory', clock);
    const starting = createEtcdCluster(options, {
      transport: network,
      clock,
      random: new SeededRandom(1),
      openEngine: (member) => openEngine?.(member, clock) ?? engines.open(member),
    });
    return new ServedCluster(clock, network, engines, (await clock.runUntil(starting))!);
  }

  get size(): number {
    return this.cluster.members.length;
  }

  /** Advances simulated time until the work is done. */
  async run<T>(work: Promise<T>): Promise<T> {
    return (await this.clock.runUntil(work, { limitMs: 120_000 })) as T;
  }

  call<Request, Response>(
    member: number,
    method: Served<Request, Response>,
    request: Parameters<Served<Request, Response>['request']['fromPartial']>[0],
    timeoutMs = 20_000,
  ): Promise<Response> {
    const deadline = this.clock.monotonic() + timeoutMs;
    return callMethod(this.#channel(member), method, method.request.fromPartial(request), { deadline });
  }

  put(member: number, key: string, value: string, lease = 0n): Promise<rpc.PutResponse> {
    return this.call(member, kvMethods.Put, { key: bytes(key), value: bytes(value), lease });
  }

  delete(member: number, key: string): Promise<rpc.DeleteRangeResponse> {
    return this.call(member, kvMethods.DeleteRange, { key: bytes(key) });
  }

  /** Reads a prefix as `key=value` strings. Like a real client, it retries after a leader change. */
  async list(member: number, prefix: string, serializable = false): Promise<string[]> {
    const rangeEnd = bytes(prefix);
    rangeEnd[rangeEnd.length - 1]! += 1;
    const read = () => this.call(member, kvMethods.Range, { key: bytes(prefix), rangeEnd, serializable });
    const { kvs } = await read().catch((error: Error) => {
      if (error.message !== 'etcdserver: leader changed') throw error;
      return read();
    });
    return kvs.map(({ key, value }) => `${text(key)}=${text(value)}`);
  }

  /** Reads a prefix from every running member. */
  async everywhere(prefix: string): Promise<string[][]> {
    const running = this.cluster.members.flatMap(({ isRunning }, at) => (isRunning ? [at] : []));
    return this.run(Promise.all(running.map((member) => this.list(member, prefix))));
  }

  /** Watches a prefix, and passes each event to `onEvent`. Resolves when the watch has been created. */
  watch(
    member: number,
    prefix: string,
    onEvent: (event: string) => void,
    onCanceled: (response: rpc.WatchResponse) => void = () => undefined,
  ): Promise<void> {
    const rangeEnd = bytes(prefix);
    rangeEnd[rangeEnd.length - 1]! += 1;
    const { path, request, response } = watchMethods.Watch;
    return this.run(
      new Promise((resolve) => {
        const stream = this.#channel(member).stream(
          path,
          { deadline: Infinity },
          {
            onMessage(message) {
              const decoded = response.decode(message);
              if (decoded.created) resolve();
              if (decoded.canceled) onCanceled(decoded);
              for (const { type, kv } of decoded.events) onEvent(`${type === 0 ? 'put' : 'delete'} ${text(kv?.key)}`);
            },
            onEnd: () => undefined,
          },
        );
        const createRequest = rpc.WatchCreateRequest.fromPartial({ key: bytes(prefix), rangeEnd });
        stream.send(request.encode({ requestUnion: { $case: 'createRequest', createRequest } }));
      }),
    );
  }

  async grant(member: number, TTL: bigint): Promise<bigint> {
    return (await this.call(member, leaseMethods.LeaseGrant, { TTL })).ID;
  }

  /** Renews a lease once. Resolves with its TTL, or with the error message of the stream. */
  renew(member: number, ID: bigint): Promise<bigint | string> {
    const { path, request, response } = leaseMethods.LeaseKeepAlive;
    return new Promise((resolve) => {
      const stream = this.#channel(member).stream(
        path,
        { deadline: Infinity },
        {
          onMessage: (message) => resolve(response.decode(message).TTL),
          onEnd: ({ message }) => resolve(message),
        },
      );
      stream.send(request.encode({ ID }));
    });
  }

  /** Renews leases concurrently on one stream. Resolves with their IDs and TTLs, in response order. */
  renewAll(member: number, ids: readonly bigint[]): Promise<readonly (readonly [id: bigint, ttl: bigint])[]> {
    const { path, request, response } = leaseMethods.LeaseKeepAlive;
    return new Promise((resolve) => {
      const renewals: [bigint, bigint][] = [];
      const stream = this.#channel(member).stream(
        path,
        { deadline: Infinity },
        {
          onMessage(message) {
            const { ID, TTL } = response.decode(message);
            renewals.push([ID, TTL]);
          },
          onEnd: () => resolve(renewals),
        },
      );
      for (const ID of ids) stream.send(request.encode({ ID }));
      stream.end();
    });
  }

  async close(): Promise<void> {
    for (const channel of this.#channels.values()) channel.close();
    await this.run(this.cluster.close());
    await this.#engines.remove();
  }

  #channel(member: number): Channel {
    const endpoint = this.cluster.endpoints[member]!;
    const channel = this.#channels.get(endpoint) ?? this.#network.open(endpoint);
    this.#channels.set(endpoint, channel);
    return channel;
  }
}
