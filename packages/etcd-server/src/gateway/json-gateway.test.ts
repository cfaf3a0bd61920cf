import { SimulatedClock } from '@tikv-client/runtime';
import type { HttpRequest, HttpResponse } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { jsonGateway } from './json-gateway.js';

const range = '/etcdserverpb.KV/Range';
const watch = '/etcdserverpb.Watch/Watch';

interface StartedCall {
  readonly result: Promise<HttpResponse>;
  readonly clock: SimulatedClock;
  /** Whether the service has seen the call end. */
  readonly isOver: () => boolean;
}

/** Starts a call to services that never respond. */
function startCall(path: string, timeout: string): StartedCall {
  const clock = new SimulatedClock();
  let isOver = false;
  const gateway = jsonGateway(
    {
      unary: {
        [range]: (_message, { signal }) => {
          signal.addEventListener('abort', () => (isOver = true));
          return new Promise(() => undefined);
        },
      },
      stream: { [watch]: () => ({ onMessage: () => undefined, onClose: () => void (isOver = true) }) },
    },
    { clock, maxReceiveBytes: 1_000 },
  );
  const request: HttpRequest = {
    method: 'POST',
    url: path,
    headers: { 'grpc-timeout': timeout },
    body: Buffer.from('{}'),
    signal: new AbortController().signal,
  };
  return { result: Promise.resolve(gateway(request)), clock, isOver: () => isOver };
}

test.each(['/v3/kv/range', '/v3/watch'])('%s fails when its Grpc-Timeout expires', async (path) => {
  const { result, clock, isOver } = startCall(path, '300m');
  let hasResponded = false;
  void result.then(() => (hasResponded = true));
  await clock.advance(299);
  expect([hasResponded, isOver()]).toEqual([false, false]);
  await clock.advance(1);
  const { status, body } = await result;
  expect(status).toBe(504);
  expect(body).toContain('"code":4,"message":"context deadline exceeded"');
  expect(isOver()).toBe(true);
});

test.each([
  ['0S', undefined],
  ['1u', 504],
  ['-5S', 504],
  ['5', 400],
  ['5s', 400],
  ['S', 400],
])(
  'a call with a Grpc-Timeout of %s times out, is rejected or has no deadline, as expected',
  async (timeout, status) => {
    const { result, clock } = startCall('/v3/kv/range', timeout);
    let actualStatus: number | undefined;
    void result.then((response) => (actualStatus = response.status));
    await clock.advance(3_600_000);
    expect(actualStatus).toBe(status);
  },
);
