import { etcdserverpb as rpc, kvMethods, maintenanceMethods, watchMethods } from '@tikv-client/etcd-proto';
import { systemClock } from '@tikv-client/runtime';
import { callMethod, createGrpcTransport, StatusCode, StatusError } from '@tikv-client/transport';
import type { Channel } from '@tikv-client/transport';

type Served<Request, Response> = Parameters<typeof callMethod<Request, Response>>[1];

/** Calls to one member that may take minutes. */
export class EtcdCalls {
  readonly #channel: Channel;

  constructor(endpoint: string) {
    this.#channel = createGrpcTransport().open(endpoint);
  }

  call<Request, Response>(
    method: Served<Request, Response>,
    request: Parameters<Served<Request, Response>['request']['fromPartial']>[0],
  ): Promise<Response> {
    const deadline = systemClock.monotonic() + 600_000;
    return callMethod(this.#channel, method, method.request.fromPartial(request), { deadline });
  }

  /** Like `call`, but retries after a server-side timeout, which leaves the outcome unknown. */
  async callWithRetry<Request, Response>(
    method: Served<Request, Response>,
    request: Parameters<Served<Request, Response>['request']['fromPartial']>[0],
  ): Promise<Response> {
    for (;;) {
      try {
        return await this.call(method, request);
      } catch (error) {
        if (!isTimeout(error)) throw error;
      }
    }
  }

  async put(key: string, value: Uint8Array): Promise<void> {
    await this.callWithRetry(kvMethods.Put, { key: Buffer.from(key), value });
  }

  async get(key: string): Promise<Uint8Array | undefined> {
    const { kvs } = await this.call(kvMethods.Range, { key: Buffer.from(key) });
    return kvs[0]?.value;
  }

  /** Returns the size of a response without decoding it, which would take longer than producing it. */
  size<Request, Response>(
    served: Served<Request, Response>,
    request: Parameters<Served<Request, Response>['request']['fromPartial']>[0],
  ): Promise<number> {
    const length = { encode: () => new Uint8Array(), decode: (bytes: Uint8Array) => bytes.length, fromPartial: Number };
    return this.call({ ...served, response: length }, request);
  }

  /** Watches keys from a revision on until `count` events have arrived. */
  watch(create: Partial<rpc.WatchCreateRequest>, count: number): Promise<void> {
    const { path, request, response } = watchMethods.Watch;
    return new Promise((resolve, reject) => {
      let seen = 0;
      const stream = this.#channel.stream(
        path,
        { deadline: Infinity },
        {
          onMessage: (message) => {
            seen += response.decode(message).events.length;
            if (seen >= count) stream.cancel();
          },
          onEnd: ({ message }) => (seen === count ? resolve() : reject(new Error(`${seen} events: ${message}`))),
        },
      );
      const createRequest = rpc.WatchCreateRequest.fromPartial(create);
      stream.send(request.encode({ requestUnion: { $case: 'createRequest', createRequest } }));
    });
  }

  /** Streams a snapshot, discards it, and returns its size. */
  snapshot(): Promise<number> {
    const { path, request, response } = maintenanceMethods.Snapshot;
    return new Promise((resolve, reject) => {
      let bytes = 0;
      const stream = this.#channel.stream(
        path,
        { deadline: Infinity },
        {
          onMessage: (message) => void (bytes += response.decode(message).blob.length),
          onEnd: ({ code, message }) => (code === StatusCode.OK ? resolve(bytes) : reject(new Error(message))),
        },
      );
      stream.send(request.encode(rpc.SnapshotRequest.fromPartial({})));
      stream.end();
    });
  }

  close(): void {
    this.#channel.close();
  }
}

/** Whether an error is a server-side timeout, after which the request may still be executed. */
export function isTimeout(error: unknown): boolean {
  return error instanceof StatusError && error.message.includes('timed out');
}

/** Runs `work` for each number below `count`, with a concurrency of `width`. */
export async function inParallel(count: number, width: number, work: (at: number) => Promise<void>): Promise<void> {
  let next = 0;
  const run = async (): Promise<void> => {
    while (next < count) await work(next++);
  };
  await Promise.all(Array.from({ length: width }, run));
}
