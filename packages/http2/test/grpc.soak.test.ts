import { SeededRandom } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { StatusCode } from '../src/index.js';
import type { Status } from '../src/index.js';
import { decodeStatusText, encodeStatusText } from '../src/grpc/status-text.js';
import { readTimeout, writeTimeout } from '../src/grpc/timeout.js';
import { GrpcPair, spoiledConversation } from './grpc-pair.js';

test.each([undefined, 'gzip'] as const)('calls of all kinds work with the compression %s', (compression) => {
  const pair = new GrpcPair(compression);
  const random = new SeededRandom(7);
  const answers: (number | undefined)[] = [];
  const failures: (Status | undefined)[] = [];
  const echoed: number[] = [];
  let ended: Status | undefined;
  const sizes = [0, 1, 2000, 100_000, 1_000_000];
  for (const size of sizes)
    pair.unary('/e.E/Unary', Buffer.alloc(size, 7), (_failure, bytes) => answers.push(bytes?.length));
  pair.unary('/e.E/Fail', Buffer.alloc(0), (failure) => failures.push(failure));
  pair.unary('/e.E/Nope', Buffer.alloc(0), (failure) => failures.push(failure));
  pair.stream(
    '/e.E/Bidi',
    sizes.map((size) => Buffer.alloc(size)),
    (message) => echoed.push(message.length),
    (status) => {
      ended = status;
    },
  );
  let bytes = 0;
  for (let moved = 1; moved > 0; bytes += moved) moved = pair.exchange(random);
  expect(answers.toSorted((a, b) => (a ?? 0) - (b ?? 0))).toEqual(sizes);
  expect(failures.toSorted((a, b) => (a?.code ?? 0) - (b?.code ?? 0))).toEqual([
    { code: StatusCode.NOT_FOUND, message: 'nö', metadata: [['x-why', 'because']] },
    { code: StatusCode.UNIMPLEMENTED, message: 'The server does not implement the method /e.E/Nope' },
  ]);
  expect(echoed).toEqual(sizes);
  expect(ended?.code).toBe(StatusCode.OK);
  // Repetitive data compresses to almost nothing.
  if (compression === 'gzip') expect(bytes).toBeLessThan(100_000);
  else expect(bytes).toBeGreaterThan(4_000_000);
  pair.close();
});

test('after a GOAWAY, a call that the server has not processed is returned for a transparent retry', () => {
  const pair = new GrpcPair();
  const random = new SeededRandom(1);
  pair.exchange(random);
  pair.server.connection.drain(() => {});
  let codes: (StatusCode | undefined)[] = [];
  const call = () => pair.unary('/e.E/Unary', Buffer.alloc(1), (failure) => (codes = [...codes, failure?.code]));
  call();
  // The first request crosses the first GOAWAY and is served. The second call starts later and is not processed.
  pair.exchange(random);
  call();
  pair.exchange(random);
  expect(new Set(codes)).toEqual(new Set([StatusCode.UNAVAILABLE, undefined]));
  expect(pair.returned).toBe(1);
  pair.close();
});

test('a connection that breaks returns its unsent calls for a transparent retry', () => {
  const pair = new GrpcPair();
  const random = new SeededRandom(1);
  pair.exchange(random);
  const failures: (string | undefined)[] = [];
  const call = () => pair.unary('/e.E/Unary', Buffer.alloc(1), (failure) => failures.push(failure?.message));
  call();
  pair.session.connection.sender.take();
  call();
  pair.session.close('reset');
  expect(failures).toEqual(['reset', 'given back']);
  pair.close();
});

test.each(['client', 'server'] as const)('corrupted bytes sent to a %s throw nothing, and every call ends', (to) => {
  const random = new SeededRandom(20_260);
  let inputs = 0;
  while (inputs < 250) inputs += spoiledConversation(random, to);
});

test.each([0.2, 1, 59.9, 60, 1234, 4999.98, 100_000_000, 1e13])(
  'a timeout of %d ms is sent rounded up slightly, and capped at eight digits of seconds',
  (ms) => {
    const text = writeTimeout(ms);
    expect(text).toMatch(/^\d{1,8}[mS]$/);
    const told = readTimeout(text) ?? 0;
    expect(told).toBeLessThanOrEqual(Math.max(1, ms) * 1.06 + 1);
    // Eight digits of seconds are three years.
    expect(told).toBeGreaterThanOrEqual(Math.min(ms, 99_999_999_000));
  },
);

test.each(['plain', '100 % "right"\n', 'nö €', ''])('the status message %j round-trips', (text) => {
  expect(encodeStatusText(text)).toMatch(/^[ -~]*$/);
  expect(decodeStatusText(encodeStatusText(text))).toBe(text);
});
