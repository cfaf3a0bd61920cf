import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import type { EmbeddedCluster, EmbeddedClusterOptions } from '@tikv-client/embedded-tikv';
import { kvMethods, leaseMethods, watchMethods } from '@tikv-client/etcd-proto';
import type { etcdserverpb as rpc, mvccpb } from '@tikv-client/etcd-proto';
import type { Passwords } from '@tikv-client/etcd-server';
import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import type { LogFields, Logger } from '@tikv-client/runtime';
import { callMethod, MemoryNetwork } from '@tikv-client/transport';
import type { Channel, ClientStream, LinkPolicy, Metadata, Status } from '@tikv-client/transport';
import { createTikvClient } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { expect } from 'vitest';
import { createEtcdFrontEnd } from '../src/index.js';
import type { EtcdFrontEnd, EtcdFrontEndDeps, EtcdFrontEndOptions, EtcdFrontEndSeams } from '../src/index.js';

type Method<Request, Response> = Parameters<typeof callMethod<Request, Response>>[1];
type PartialOf<Request> = Parameters<Method<Request, unknown>['request']['fromPartial']>[0];

const plainPasswords: Passwords = {
  hash: async (password) => `plain ${password}`,
  matches: async (password, hash) => hash === `plain ${password}`,
};

export const bytes = (text: string): Uint8Array => Buffer.from(text, 'latin1');
export const text = (value: Uint8Array | undefined): string | undefined =>
  value && Buffer.from(value).toString('latin1');
export const everything = { key: bytes('\0'), rangeEnd: bytes('\0') };

/** The range of the keys under a prefix that ends in a slash. */
export const under = (prefix: string) => ({ key: bytes(prefix), rangeEnd: bytes(`${prefix.slice(0, -1)}0`) });

export const isPd = (address: string): boolean => address.startsWith('pd');

/** Sends etcd's requests, unchanged and without retries, to one server. */
export class Caller {
  metadata: Metadata | undefined;

  readonly clock: SimulatedClock;
  readonly channel: Channel;

  constructor(clock: SimulatedClock, channel: Channel) {
    this.clock = clock;
    this.channel = channel;
  }

  call<Request, Response>(method: Method<Request, Response>, request: PartialOf<Request>): Promise<Response> {
    const options = { deadline: this.clock.monotonic() + 60_000, metadata: this.metadata };
    return callMethod(this.channel, method, method.request.fromPartial(request), options);
  }

  put(key: string, value: string, lease = 0n): Promise<rpc.PutResponse> {
    return this.call(kvMethods.Put, { key: bytes(key), value: bytes(value), lease });
  }

  async get(key: string, revision = 0n): Promise<string | undefined> {
    return text((await this.call(kvMethods.Range, { key: bytes(key), revision })).kvs[0]?.value);
  }

  /** Writes `count` keys under a prefix, 100 to a transaction. */
  async fill(prefix: string, count: number, value = 'v', lease = 0n): Promise<void> {
    for (let start = 0; start < count; start += 100) {
      const success = Array.from({ length: Math.min(100, count - start) }, (_, at) => {
        const requestPut = { key: bytes(prefix + String(start + at).padStart(6, '0')), value: bytes(value), lease };
        return { request: { $case: 'requestPut', requestPut } } as const;
      });
      await this.call(kvMethods.Txn, { success });
    }
  }

  open<Request, Response>(method: Method<Request, Response>): Stream<Request, Response> {
    return new Stream(this, method);
  }

  async watch(createRequest: Partial<rpc.WatchCreateRequest>): Promise<Watch> {
    const stream = new Watch(this, watchMethods.Watch);
    stream.send({ requestUnion: { $case: 'createRequest', createRequest } });
    await until(this.clock, () => stream.responses.length > 0);
    return stream;
  }
}

export class Stream<Request, Response> {
  readonly responses: Response[] = [];
  ended: Status | undefined;
  readonly #stream: ClientStream;
  readonly method: Method<Request, Response>;

  constructor({ channel, metadata }: Caller, method: Method<Request, Response>) {
    this.method = method;
    this.#stream = channel.stream(
      method.path,
      { deadline: Infinity, metadata },
      {
        onMessage: (message) => void this.responses.push(method.response.decode(Uint8Array.from(message))),
        onEnd: (status) => (this.ended = status),
      },
    );
  }

  send(request: PartialOf<Request>): void {
    this.#stream.send(this.method.request.encode(this.method.request.fromPartial(request)));
  }
}

export class Watch extends Stream<rpc.WatchRequest, rpc.WatchResponse> {
  get events(): mvccpb.Event[] {
    return this.responses.flatMap(({ events }) => events);
  }
}

async function until(clock: SimulatedClock, isMet: () => unknown, limitMs = 120_000): Promise<void> {
  const end = clock.monotonic() + limitMs;
  while (!(await isMet())) {
    if (clock.monotonic() > end) throw new Error(`not met within ${limitMs} ms: ${String(isMet)}`);
    await clock.sleep(20);
  }
}

/** A front end, and a client of it. */
export class Node extends Caller {
  readonly frontEnd: EtcdFrontEnd;
  readonly name: string;

  constructor(world: World, name: string, frontEnd: EtcdFrontEnd) {
    super(world.clock, world.network.open(`${name}:2379`));
    this.frontEnd = frontEnd;
    this.name = name;
  }

  get isSequencer(): boolean {
    const { leader, memberId } = this.frontEnd.status;
    return leader === memberId;
  }
}

/** An embedded TiKV cluster and its front ends, on a simulated clock and network. */
export class World {
  readonly clock = new SimulatedClock({ maxEventsPerInstant: Infinity });
  /** Delays, drops or holds each packet. `from` and `to` are a front end's name or a server's address. */
  policy: LinkPolicy = () => ({ delayMs: 1 });
  readonly network = new MemoryNetwork({ clock: this.clock, link: (from, to, size) => this.policy(from, to, size) });
  readonly random = new SeededRandom(1);
  readonly warnings: string[] = [];
  cluster!: EmbeddedCluster;
  readonly #closers: (() => Promise<void>)[] = [];

  static async run(body: (world: World) => Promise<void>, options: EmbeddedClusterOptions = {}): Promise<void> {
    const world = new World();
    const { clock, network, random } = world;
    const run = async (): Promise<void> => {
      world.cluster = await createEmbeddedCluster(options, { clock, random: random.fork('tikv'), listener: network });
      try {
        await body(world);
        expect(world.cluster.violations()).toEqual([]);
      } finally {
        for (const close of world.#closers) await close();
        await world.cluster.close();
      }
    };
    await clock.runUntil(run(), { limitMs: 100 * 3_600_000 });
  }

  /** Starts a front end, and waits until it serves clients. */
  async start(name: string, options: Partial<EtcdFrontEndOptions> = {}, deps: EtcdFrontEndDeps = {}): Promise<Node> {
    const node = await this.open(name, options, deps);
    await node.frontEnd.ready();
    return node;
  }

  async open(name: string, options: Partial<EtcdFrontEndOptions> = {}, deps: EtcdFrontEndDeps = {}): Promise<Node> {
    const { clock, network } = this;
    const transport = network.from(name);
    const warn = (message: string, fields?: LogFields): void =>
      void this.warnings.push(`${name}: ${message} ${Object.values(fields ?? {}).join(' ')}`);
    const logger: Logger = { debug: () => undefined, info: () => undefined, warn, error: warn };
    const frontEnd = await createEtcdFrontEnd(
      {
        tikv: { pd: this.cluster.pdEndpoints },
        name,
        clientAddresses: [`${name}:2379`],
        peerAddresses: [`${name}:2380`],
        garbageCollector: false,
        ...options,
      },
      {
        clock,
        logger,
        random: this.random.fork(`${name} ${this.#closers.length}`),
        clients: network,
        peers: { transport, listener: network },
        tikv: { transport },
        passwords: plainPasswords,
        ...deps,
      },
    );
    this.#closers.push(() => frontEnd.kill());
    return new Node(this, name, frontEnd);
  }

  /** Connects to the TiKV cluster directly. */
  async tikv(): Promise<TikvClient> {
    const deps = { clock: this.clock, random: this.random.fork('admin'), transport: this.network.from('admin') };
    const client = await createTikvClient({ pd: this.cluster.pdEndpoints }, deps);
    this.#closers.push(() => client.close());
    return client;
  }

  /** Holds the packets of the matching links, in both directions, until the returned function is called. */
  stall(matches: (from: string, to: string) => boolean): () => void {
    const before = this.policy;
    this.policy = (from, to, size) => (matches(from, to) || matches(to, from) ? 'stall' : before(from, to, size));
    return () => {
      this.policy = before;
      this.network.wake();
    };
  }

  until(isMet: () => unknown, limitMs?: number): Promise<void> {
    return until(this.clock, isMet, limitMs);
  }
}

/** Renews a lease every third of its TTL, on a new stream after a failure, as clients do. Returns a function that stops it. */
export function keepAlive(world: World, node: Node, ID: bigint, ttlMs: number): () => void {
  const state = { isStopped: false };
  void (async () => {
    let stream = node.open(leaseMethods.LeaseKeepAlive);
    while (!state.isStopped) {
      if (stream.ended !== undefined) stream = node.open(leaseMethods.LeaseKeepAlive);
      stream.send({ ID });
      await world.clock.sleep(ttlMs / 3);
    }
  })();
  return () => (state.isStopped = true);
}

/** Counters of the front ends' reads from TiKV. */
interface Reads {
  rows: number;
  bytes: number;
  largestScanBytes: number;
  /** Pass it to the front ends that are measured. */
  readonly deps: EtcdFrontEndDeps;
}

/** Counts the rows and bytes of scans and batch gets. */
export function measureReads(): Reads {
  const count = (values: readonly (Uint8Array | undefined)[]): number => {
    const size = values.reduce((sum, value) => sum + (value?.length ?? 0), 0);
    reads.rows += values.length;
    reads.bytes += size;
    return size;
  };
  const tikv: NonNullable<EtcdFrontEndSeams['tikv']> = (client) => ({
    begin: (options) => client.begin(options),
    async snapshot(options) {
      const snapshot = await client.snapshot(options);
      const [scan, batchGet] = [snapshot.scan.bind(snapshot), snapshot.batchGet.bind(snapshot)];
      return Object.assign(snapshot, {
        async scan(...args: Parameters<typeof scan>) {
          const pairs = await scan(...args);
          reads.largestScanBytes = Math.max(reads.largestScanBytes, count(pairs.map(({ value }) => value)));
          return pairs;
        },
        async batchGet(...args: Parameters<typeof batchGet>) {
          const values = await batchGet(...args);
          count(values);
          return values;
        },
      });
    },
  });
  const reads: Reads = { rows: 0, bytes: 0, largestScanBytes: 0, deps: { seams: { tikv } } };
  return reads;
}
