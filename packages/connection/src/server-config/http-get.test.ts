import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { systemHttpGet } from './http-get.js';

test('fetches a URL on a version of Node without process.getBuiltinModule', async () => {
  const server = createServer((_request, response) => response.end('body'));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  vi.stubGlobal('process', Object.create(process, { getBuiltinModule: { value: undefined } }));
  onTestFinished(() => {
    vi.unstubAllGlobals();
    server.close();
  });
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/config`;
  expect(await systemHttpGet(undefined)(url, new AbortController().signal)).toBe('body');
});
