import { once } from 'node:events';
import { mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { createHttp2Listener } from '../src/index.js';

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'socket-'));
});
afterEach(() => rm(folder, { recursive: true }));

const listen = (path: string) => createHttp2Listener().listen({}, { address: `unix:${path}` });

test('a server replaces the socket file of one that was killed', async () => {
  const path = join(folder, 'socket');
  // Simulate the socket of a killed process. Closing a server does not remove a socket file that was renamed.
  const killed = createServer().listen(`${path}-`);
  await once(killed, 'listening');
  await rename(`${path}-`, path);
  killed.close();
  const server = await listen(path);
  expect(server.address).toBe(`unix:${path}`);
  await server.close({ keepAddress: true });
  await (await listen(path)).close();
});

test('neither a live socket nor a regular file is removed', async () => {
  const path = join(folder, 'socket');
  const server = await listen(path);
  await expect(listen(path)).rejects.toMatchObject({ code: 'EADDRINUSE' });
  await server.close();
  await writeFile(path, 'a letter');
  await expect(listen(path)).rejects.toMatchObject({ code: 'EADDRINUSE' });
});
