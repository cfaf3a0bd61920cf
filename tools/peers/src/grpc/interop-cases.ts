import { systemClock } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/transport';
import type { Channel, Metadata, RpcOptions, Status } from '@tikv-client/transport';

interface Outcome {
  readonly failure: Status | undefined;
  readonly response: Uint8Array | undefined;
}

/** An interoperability case. It throws if the server violates the gRPC specification. */
export interface InteropCase {
  readonly id: string;
  run(channel: Channel): Promise<void>;
}

const mebibyte = 1024 * 1024;

function call(
  channel: Channel,
  method: string,
  request: Uint8Array,
  options: Partial<RpcOptions> = {},
): Promise<Outcome> {
  const deadline = systemClock.monotonic() + 30_000;
  return new Promise((resolve) => {
    channel.unary(`/peers.Interop/${method}`, request, { deadline, ...options }, (failure, response) =>
      resolve({ failure, response }),
    );
  });
}

async function echo(channel: Channel, size: number): Promise<void> {
  const request = Buffer.alloc(size, 7);
  const { failure, response } = await call(channel, 'Echo', request);
  if (failure !== undefined) throw new Error(`${failure.code}: ${failure.message}`);
  if (response === undefined || !request.equals(response)) throw new Error('the response differs from the request');
}

function expectCode({ failure }: Outcome, code: StatusCode): void {
  if (failure?.code !== code) throw new Error(`wanted status ${code}, got ${failure?.code}: ${failure?.message}`);
}

function atOnce(count: number, run: (i: number) => Promise<void>): Promise<unknown> {
  return Promise.all(Array.from({ length: count }, (_, i) => run(i)));
}

/** Sends all messages, half-closes the stream, and returns the responses. */
function converse(channel: Channel, method: string, messages: readonly Uint8Array[]): Promise<Uint8Array[]> {
  return new Promise((resolve, reject) => {
    const received: Uint8Array[] = [];
    const deadline = systemClock.monotonic() + 30_000;
    const stream = channel.stream(
      `/peers.Interop/${method}`,
      { deadline },
      {
        onMessage: (message) => void received.push(message),
        onEnd: ({ code, message }) =>
          code === StatusCode.OK ? resolve(received) : reject(new Error(`${code}: ${message}`)),
      },
    );
    for (const message of messages) stream.send(message);
    stream.end();
  });
}

async function connections(channel: Channel): Promise<string> {
  const { response } = await call(channel, 'Connections', Buffer.alloc(0));
  return Buffer.from(response ?? []).toString();
}

/** The cases of one channel, in their order. */
export function interopCases(): readonly InteropCase[] {
  let atFirst = '';
  return [
    {
      id: 'a connection',
      run: async (channel) => {
        atFirst = await connections(channel);
        if (atFirst === '') throw new Error('no connection');
      },
    },
    { id: 'an empty message', run: (channel) => echo(channel, 0) },
    { id: 'a message', run: (channel) => echo(channel, 66) },
    {
      id: 'ten messages of 10 MiB at once',
      run: async (channel) => void (await atOnce(10, () => echo(channel, 10 * mebibyte))),
    },
    {
      id: 'status, metadata and trailers',
      run: async (channel) => {
        const text = 'nö: 100% "bad"\n';
        const initial: Metadata[] = [];
        const outcome = await call(channel, 'Fail', Buffer.from(text), {
          metadata: [['x-blob-bin', Buffer.from([0, 255, 128])]],
          onMetadata: (metadata) => void initial.push(metadata),
        });
        expectCode(outcome, StatusCode.FAILED_PRECONDITION);
        const trailers = new Map(outcome.failure?.metadata);
        const back = Buffer.from(trailers.get('x-back-bin') ?? '').toString('hex');
        const seen = [outcome.failure?.message, new Map(initial[0]).get('x-initial'), trailers.get('x-trailer'), back];
        if (seen.join() !== [text, 'i', 't', '00ff80'].join()) throw new Error(`got ${JSON.stringify(seen)}`);
      },
    },
    {
      id: 'an unknown method, with 1 MiB',
      run: async (channel) => expectCode(await call(channel, 'Nope', Buffer.alloc(mebibyte)), StatusCode.UNIMPLEMENTED),
    },
    {
      id: 'a thousand deadlines',
      run: async (channel) => {
        const deadline = systemClock.monotonic() + 500;
        const calls = atOnce(1000, async () =>
          expectCode(await call(channel, 'Never', Buffer.alloc(0), { deadline }), StatusCode.DEADLINE_EXCEEDED),
        );
        // Make one call that gets a response. If the server sent nothing before the deadline, the client would consider
        // the connection dead.
        await echo(channel, 1);
        await calls;
      },
    },
    {
      id: 'a thousand cancelled calls',
      run: async (channel) => {
        const controller = new AbortController();
        const calls = atOnce(1000, async () =>
          expectCode(
            await call(channel, 'Never', Buffer.alloc(0), { signal: controller.signal }),
            StatusCode.CANCELLED,
          ),
        );
        await systemClock.sleep(50);
        controller.abort();
        await calls;
      },
    },
    {
      id: '5,000 sequential calls',
      run: async (channel) => {
        for (let i = 0; i < 5000; i++) await echo(channel, i % 100);
      },
    },
    {
      id: '5,000 calls at 64 in flight',
      run: async (channel) =>
        void (await atOnce(64, async () => {
          for (let i = 0; i < 80; i++) await echo(channel, 100);
        })),
    },
    {
      id: 'a bidirectional stream',
      run: async (channel) => {
        const sizes = Array.from({ length: 5000 }, (_, i) => (i * 37) % 3000);
        const back = await converse(
          channel,
          'Bidi',
          sizes.map((size) => Buffer.alloc(size)),
        );
        if (back.map(({ length }) => length).join() !== sizes.join()) throw new Error('other messages came back');
      },
    },
    {
      id: 'a client stream of 4 MiB',
      run: async (channel) => {
        const [whole] = await converse(
          channel,
          'Collect',
          Array.from({ length: 64 }, () => Buffer.alloc(64 * 1024)),
        );
        if (whole?.length !== 4 * mebibyte) throw new Error(`${whole?.length} bytes`);
      },
    },
    {
      id: 'all calls used one connection',
      run: async (channel) => {
        const atLast = await connections(channel);
        if (atLast !== atFirst) throw new Error(`${atFirst} connections at first, ${atLast} at last`);
      },
    },
  ];
}
