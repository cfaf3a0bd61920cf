import { kvMethods, maintenanceMethods, watchMethods } from '@tikv-client/etcd-proto';
import type { DeepPartial, Method, mvccpb } from '@tikv-client/etcd-proto';
import { createHttp2Transport } from '@tikv-client/http2';
import type { Channel, ChannelTls, ClientStream } from '@tikv-client/http2';
import { systemClock } from '@tikv-client/runtime';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { KubernetesPlan } from '../../measure/kubernetes-plan.js';

const timeoutMs = 60_000;

/** How watches are spread: evenly over `streams` streams, which are spread evenly over `connections` connections. */
interface WatchLayout {
  readonly streams: number;
  readonly connections: number;
  readonly prevKv?: boolean;
  /** @default all members */
  readonly endpoints?: readonly string[];
}

/** Plain gRPC calls to a cluster. Nothing is retried, so every failure is visible. */
export class EtcdCalls {
  readonly #endpoints: readonly string[];
  readonly #tls: ChannelTls | undefined;
  readonly #transport = createHttp2Transport();
  readonly #channels: Channel[];
  #next = 0;
  #isClosed = false;
  /** The number of calls that failed and of streams that ended early. */
  failures = 0;

  constructor({ endpoints, certificates }: Pick<KubernetesPlan, 'endpoints' | 'certificates'>) {
    this.#tls = certificates === undefined ? undefined : readTls(certificates);
    this.#endpoints = endpoints;
    this.#channels = endpoints.map((endpoint) => this.#open(endpoint));
  }

  /** Makes a unary call. Calls go to the members round-robin, unless `member` gives a member's index. */
  call<Request, Response>(
    method: Method<Request, Response>,
    request: DeepPartial<Request>,
    member = this.#next++ % this.#endpoints.length,
  ): Promise<Response> {
    const options = { deadline: systemClock.monotonic() + timeoutMs };
    return new Promise((resolve, reject) => {
      this.#channels[member]!.unary(method.path, encode(method, request), options, (failure, bytes) => {
        if (bytes === undefined) reject(new Error(`${method.path}: ${failure?.message}`));
        else resolve(method.response.decode(bytes));
      });
    });
  }

  /** Counts a failure. The first is printed. */
  readonly fail = (reason: unknown): void => {
    if (this.failures++ === 0) process.stderr.write(`${String(reason)}\n`);
  };

  /** The highest Raft term of any member. */
  async term(): Promise<number> {
    return Math.max(...(await this.#statuses()).map(({ raftTerm }) => Number(raftTerm)));
  }

  /** The leader's endpoint. Waits until a leader is elected. */
  async leader(): Promise<string> {
    await this.call(kvMethods.Range, { key: Buffer.from('/') });
    const at = (await this.#statuses()).findIndex(({ header, leader }) => header?.memberId === leader);
    return this.#endpoints[Math.max(0, at)]!;
  }

  /** Opens a stream that lasts until `close`. */
  stream<Request, Response>(
    method: Method<Request, Response>,
    onResponse: (response: Response) => void,
    channel = this.#channels[0]!,
  ): (request: DeepPartial<Request>) => void {
    const stream: ClientStream = channel.stream(
      method.path,
      { deadline: Infinity },
      {
        onMessage: (bytes) => onResponse(method.response.decode(bytes)),
        onEnd: ({ message }) => void (this.#isClosed || this.fail(`${method.path} ended: ${message}`)),
      },
    );
    return (request) => void stream.send(encode(method, request));
  }

  /** Creates one watch for each prefix, on new connections. Resolves when all exist. */
  async watch(prefixes: readonly string[], layout: WatchLayout, onEvent: (event: mvccpb.Event) => void): Promise<void> {
    const { endpoints = this.#endpoints, prevKv = false } = layout;
    const channels = Array.from({ length: layout.connections }, (_, at) =>
      this.#open(endpoints[at % endpoints.length]!),
    );
    this.#channels.push(...channels);
    let missing = prefixes.length;
    await new Promise<void>((resolve, reject) => {
      setTimeout(() => reject(new Error(`${missing} watches were not created`)), timeoutMs).unref();
      const streams = Array.from({ length: layout.streams }, (_, at) =>
        this.stream(
          watchMethods.Watch,
          ({ created, canceled, cancelReason, events }) => {
            if (canceled) this.fail(`a watch was cancelled: ${cancelReason}`);
            if (created && --missing === 0) resolve();
            for (const event of events) onEvent(event);
          },
          channels[at % channels.length],
        ),
      );
      for (const [at, prefix] of prefixes.entries()) {
        const createRequest = { key: Buffer.from(prefix), rangeEnd: Buffer.from(`${prefix.slice(0, -1)}0`), prevKv };
        streams[at % streams.length]!({ requestUnion: { $case: 'createRequest', createRequest } });
      }
    });
  }

  close(): void {
    this.#isClosed = true;
    for (const channel of this.#channels) channel.close();
  }

  #statuses() {
    return Promise.all(this.#endpoints.map((_, member) => this.call(maintenanceMethods.Status, {}, member)));
  }

  /**
   * Opens a channel with keepalive pings in effect disabled, because a ping timeout would close the connection to a
   * stalled server.
   */
  #open(endpoint: string): Channel {
    return this.#transport.open(endpoint, { tls: this.#tls, keepaliveTimeMs: 86_400_000, connectTimeoutMs: timeoutMs });
  }
}

function readTls(folder: string): ChannelTls {
  const read = (name: string): Buffer => readFileSync(join(folder, name));
  return { ca: read('ca.crt'), cert: read('root.crt'), key: read('root.key') };
}

function encode<Request>({ request }: Method<Request, unknown>, fields: DeepPartial<Request>): Uint8Array {
  return request.encode(request.fromPartial(fields));
}

/** Runs `task` for each index below `count`, with `inFlight` of them at a time. */
export async function forEachIndex(
  count: number,
  inFlight: number,
  task: (index: number) => Promise<unknown>,
): Promise<void> {
  let next = 0;
  const run = async (): Promise<void> => {
    while (next < count) await task(next++);
  };
  await Promise.all(Array.from({ length: inFlight }, run));
}
