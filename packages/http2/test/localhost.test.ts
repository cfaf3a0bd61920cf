import dns from 'node:dns/promises';
import { syncBuiltinESMExports } from 'node:module';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createHttp2Listener } from '../src/index.js';

test('a server at localhost is reachable at 127.0.0.1, even if the system lists ::1 first', async () => {
  const server = await createHttp2Listener().listen({}, { address: 'localhost:0' });
  onTestFinished(() => server.close());
  expect(server.address).toMatch(/^127\.0\.0\.1:\d+$/);
});

test('a server does not start at a name that does not resolve', async () => {
  const notFound = Object.assign(new Error('getaddrinfo ENOTFOUND nobody.invalid'), { syscall: 'getaddrinfo' });
  const lookup = vi.spyOn(dns, 'lookup').mockRejectedValue(notFound);
  syncBuiltinESMExports();
  onTestFinished(() => {
    lookup.mockRestore();
    syncBuiltinESMExports();
  });
  const server = createHttp2Listener().listen({}, { address: 'nobody.invalid:0' });
  await expect(server).rejects.toBe(notFound);
});
