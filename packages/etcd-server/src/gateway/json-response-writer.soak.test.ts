import { once } from 'node:events';
import { request as http1 } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { connect } from 'node:http2';
import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { createGrpcListener } from '@tikv-client/transport';
import type { Handlers, HttpResponse } from '@tikv-client/transport';
import { expect, onTestFinished, test, vi } from 'vitest';
import { settled } from '../../test/settled.js';
import { decodeMessage } from './decode-message.js';
import { jsonGateway } from './json-gateway.js';

const kv = (at: number) => ({
  key: Buffer.from(`key ${at}`),
  value: Buffer.alloc(2_000, 'v'),
  modRevision: BigInt(at),
});
const range = rpc.RangeResponse.encode(
  rpc.RangeResponse.fromPartial({ count: 8_000n, kvs: Array.from({ length: 8_000 }, (_, at) => kv(at)) }),
).finish();
const text = decodeMessage(range, 'etcdserverpb.RangeResponse');

const handlers: Handlers = {
  unary: { '/etcdserverpb.KV/Range': () => range },
  stream: {
    '/etcdserverpb.Watch/Watch': (stream) => ({
      onMessage: () => {
        for (const events of [1, 1_000, 0, 2]) {
          const sent = Array.from({ length: events }, (_, at) => ({ kv: kv(at) }));
          stream.send(rpc.WatchResponse.encode(rpc.WatchResponse.fromPartial({ events: sent })).finish());
        }
        stream.end();
      },
    }),
  },
};

/** Fires timers in the next event-loop iteration, so that `settled` does not mistake a pause for completion. */
const clock: Pick<Clock, 'nextTurn' | 'setTimer'> = {
  nextTurn: (fn) => systemClock.nextTurn(fn),
  setTimer: (_ms, fn) => {
    systemClock.nextTurn(fn);
    return { cancel: () => undefined, unref: () => undefined };
  },
};
const gateway = jsonGateway(handlers, { clock, maxReceiveBytes: 1_000 });
const post = (url: string): Promise<HttpResponse> => {
  const { signal } = new AbortController();
  return gateway({ method: 'POST', url, headers: {}, body: Buffer.from('{}'), signal });
};

/** Returns the response text, and the most bytes that were produced in one event-loop iteration. */
async function read({ body }: HttpResponse): Promise<{ readonly responseText: string; readonly maxPerTurn: number }> {
  const pieces: Uint8Array[] = [];
  let [inTurn, maxPerTurn, isOver] = [0, 0, false];
  const turn = (): void => {
    inTurn = 0;
    if (!isOver) systemClock.nextTurn(turn);
  };
  turn();
  for await (const piece of body as AsyncIterable<Uint8Array>) {
    pieces.push(piece);
    inTurn += piece.length;
    maxPerTurn = Math.max(maxPerTurn, inTurn);
  }
  isOver = true;
  return { responseText: Buffer.concat(pieces).toString(), maxPerTurn };
}

test('a large response is written over many event-loop iterations, also with concurrent requests', async () => {
  const responses = await Promise.all([post('/v3/kv/range'), post('/v3/kv/range')]);
  for (const { responseText, maxPerTurn } of await Promise.all(responses.map(read))) {
    expect(responseText === text).toBe(true);
    expect(maxPerTurn).toBeLessThan(text.length / 20);
  }
});

test('a large request is parsed over many event-loop iterations', async () => {
  const count = 50_000;
  let ops = 0;
  let turns = 0;
  const txn = (request: Uint8Array): Uint8Array => {
    ops = rpc.TxnRequest.decode(request).success.length;
    return new Uint8Array();
  };
  const nextTurn = (fn: () => void): void => {
    turns += 1;
    clock.nextTurn(fn);
  };
  const reading = jsonGateway(
    { unary: { '/etcdserverpb.KV/Txn': txn } },
    { clock: { ...clock, nextTurn }, maxReceiveBytes: 1_000_000 },
  );
  const body = Buffer.from(`{"success":[${Array.from({ length: count }, () => '{"request_put":{}}').join()}]}`);
  const { signal } = new AbortController();
  const { status } = await reading({ method: 'POST', url: '/v3/kv/txn', headers: {}, body, signal });
  expect([status, ops]).toEqual([200, count]);
  expect(turns).toBeGreaterThan(count / 1_000);
});

test('each response of a stream is one chunk, and a large one is generated over many event-loop iterations', async () => {
  const turns = vi.spyOn(clock, 'nextTurn');
  onTestFinished(() => turns.mockRestore());
  const chunks: string[] = [];
  for await (const chunk of (await post('/v3/watch')).body as AsyncIterable<Buffer>) chunks.push(chunk.toString());
  expect(chunks.map((chunk) => (JSON.parse(chunk) as WatchLine).result.events?.length ?? 0)).toEqual([1, 1_000, 0, 2]);
  expect(chunks.every((chunk) => chunk.endsWith('}\n'))).toBe(true);
  expect(turns.mock.calls.length).toBeGreaterThan(5);
});

interface WatchLine {
  readonly result: { readonly events?: readonly unknown[] };
}

/** Clients that request a range, and return the response and a function to disconnect. */
const clients: Readonly<
  Record<
    string,
    (address: string) => Promise<{ readonly response: NodeJS.ReadableStream; readonly disconnect: () => void }>
  >
> = {
  'HTTP/1.1': async (address) => {
    const sent = http1(`http://${address}/v3/kv/range`, { method: 'POST' }).end('{}');
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    expect(response.headers).toMatchObject({ 'transfer-encoding': 'chunked', 'content-type': 'application/json' });
    return { response, disconnect: () => void response.destroy() };
  },
  'HTTP/2': async (address) => {
    const session = connect(`http://${address}`);
    const response = session.request({ ':path': '/v3/kv/range', ':method': 'POST' }).end('{}');
    await once(response, 'response');
    return { response, disconnect: () => session.destroy() };
  },
};

test.each(Object.entries(clients))(
  'over %s, a response is generated only as the client reads it, and stops at a disconnect',
  async (_name, open) => {
    let made = 0;
    let ended = (): void => undefined;
    const server = await createGrpcListener().listen(
      {
        http: async (request) => {
          const { body, ...head } = await gateway(request);
          const counted = async function* (): AsyncGenerator<Uint8Array> {
            try {
              for await (const piece of body as AsyncIterable<Uint8Array>) {
                made += piece.length;
                yield piece;
              }
            } finally {
              ended();
            }
          };
          return { ...head, body: counted() };
        },
      },
      { address: '127.0.0.1:0' },
    );
    onTestFinished(() => server.close());

    const whole = await open(server.address);
    const received: Buffer[] = [];
    for await (const chunk of whole.response) received.push(chunk as Buffer);
    expect(Buffer.concat(received).toString() === text).toBe(true);
    whole.disconnect();

    made = 0;
    let isOver = false;
    const over = new Promise<void>((resolve) => {
      ended = () => {
        isOver = true;
        resolve();
      };
    });
    const { response, disconnect } = await open(server.address);
    response.pause();
    expect(await settled(() => made)).toBeLessThan(text.length);
    expect(isOver).toBe(false);
    disconnect();
    await over;
    expect(made).toBeLessThan(text.length);
  },
);
