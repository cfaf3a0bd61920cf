import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { systemClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { ReadTurns } from '../server/read-turns.js';
import { JsonResponseWriter } from './json-response-writer.js';
import { jsonGateway } from './json-gateway.js';
import { StreamResponses } from './stream-responses.js';

test('a client that does not read its responses gets backpressure', async () => {
  const encoded = rpc.WatchResponse.encode(
    rpc.WatchResponse.fromPartial({ cancelReason: 'x'.repeat(10_000) }),
  ).finish();
  const gateway = jsonGateway(
    {
      stream: {
        '/etcdserverpb.Watch/Watch': (stream) => ({
          onMessage: () => void stream.send(encoded),
          onHalfClose: () => stream.end(),
        }),
      },
    },
    { clock: systemClock, maxReceiveBytes: 1_000_000 },
  );
  let requested = 0;
  async function* requests(): AsyncGenerator<string> {
    for (; requested < 1_000; requested += 1) yield '{}';
  }
  const { signal } = new AbortController();
  const { body } = await gateway({ method: 'POST', url: '/v3/watch', headers: {}, body: requests(), signal });
  // All work here runs in microtasks, so one event-loop iteration is enough.
  await new Promise<void>((resolve) => systemClock.nextTurn(resolve));
  expect(requested).toBeGreaterThan(50);
  expect(requested).toBeLessThan(200);
  let lines = 0;
  for await (const piece of body as AsyncIterable<Uint8Array>)
    lines += String(Buffer.from(piece)).split('\n').length - 1;
  expect(lines).toBe(1_000);
});

test.each([
  ['tiny responses', () => new Uint8Array(10), 10_000],
  ['tiny views of large buffers', () => new Uint8Array(8_192).subarray(0, 10), 128],
])('%s count towards the backpressure limit by the memory that they retain', (_name, response, limit) => {
  const responses = new StreamResponses(
    'etcdserverpb.WatchResponse',
    new JsonResponseWriter(new ReadTurns(systemClock)),
  );
  let accepted = 0;
  while (responses.send(response())) accepted += 1;
  expect(accepted).toBeGreaterThan(limit / 2);
  expect(accepted).toBeLessThan(limit);
});
