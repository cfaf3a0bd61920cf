import { expect, onTestFinished, test } from 'vitest';
import { createHttp2Listener } from '../src/index.js';
import { addressOfHost } from '../src/server/port/host-address.js';

test('a server at localhost is reachable at 127.0.0.1, even if the system lists ::1 first', async () => {
  const server = await createHttp2Listener().listen({}, { address: 'localhost:0' });
  onTestFinished(() => server.close());
  expect(server.address).toMatch(/^127\.0\.0\.1:\d+$/);
  expect(await addressOfHost('both.test', async () => ['::1', '127.0.0.1'])).toBe('127.0.0.1');
  expect(await addressOfHost('v6.test', async () => ['::1'])).toBe('::1');
});

test('a server does not start at a name that does not resolve', async () => {
  // A DNS label has at most 63 characters, so no query is sent.
  const server = createHttp2Listener().listen({}, { address: `${'x'.repeat(64)}.invalid:0` });
  await expect(server).rejects.toMatchObject({ syscall: 'getaddrinfo' });
});
