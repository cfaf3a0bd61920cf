import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { systemClock } from '@tikv-client/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { StatusCode, createHttp2Transport } from '../src/index.js';
import type { Status } from '../src/index.js';

function frame(type: number, payload: Buffer): Buffer {
  const head = Buffer.alloc(9);
  head.writeUIntBE(payload.length, 0, 3);
  head[3] = type;
  return Buffer.concat([head, payload]);
}

function goaway(lastStreamId: number, code: number, text: string): Buffer {
  const fields = Buffer.alloc(8);
  fields.writeUInt32BE(lastStreamId, 0);
  fields.writeUInt32BE(code, 4);
  return frame(7, Buffer.concat([fields, Buffer.from(text)]));
}

/** Makes one call to a server that sends these frames when the request has arrived, and then closes the connection. */
async function failureAfter(...frames: Buffer[]): Promise<Status | undefined> {
  const request = Buffer.from('the request');
  const server = createServer((socket) => {
    let received = Buffer.alloc(0);
    socket.on('error', () => {});
    socket.write(frame(4, Buffer.alloc(0)));
    socket.on('data', (chunk: Buffer) => {
      received = Buffer.concat([received, chunk]);
      if (received.includes(request) && !socket.writableEnded) socket.end(Buffer.concat(frames));
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const channel = createHttp2Transport().open(`127.0.0.1:${(server.address() as AddressInfo).port}`);
  onTestFinished(() => {
    channel.close();
    server.close();
  });
  return new Promise((resolve) => {
    channel.unary('/e.E/Say', request, { deadline: systemClock.monotonic() + 20_000 }, resolve);
  });
}

test("a call that is cut off after GOAWAY reports the server's error code and reason", async () => {
  const failure = await failureAfter(goaway(1, 11, 'too_many_pings'));
  expect(failure?.code).toBe(StatusCode.UNAVAILABLE);
  expect(failure?.message).toContain('(the server sent GOAWAY ENHANCE_YOUR_CALM "too_many_pings")');
});

test('a reason in the second GOAWAY of a graceful shutdown is reported', async () => {
  const failure = await failureAfter(goaway(2 ** 31 - 1, 0, ''), goaway(1, 0, 'max_age'));
  expect(failure?.message).toContain('GOAWAY NO_ERROR "max_age"');
});

test('a call that every connection refuses reports why, and that it was not processed', async () => {
  const failure = await failureAfter(goaway(0, 99, 'overloaded'));
  expect(failure).toMatchObject({ code: StatusCode.UNAVAILABLE, unsent: true });
  expect(failure?.message).toContain('GOAWAY error 99 "overloaded"');
});

test('a long reason is truncated and its control characters are escaped', async () => {
  const failure = await failureAfter(goaway(1, 2, `a\n${'b'.repeat(5000)}`));
  expect(failure?.message).toMatch(/GOAWAY INTERNAL_ERROR "a\\nb{254}"\)$/);
});
