import { createPrivateKey, X509Certificate } from 'node:crypto';
import { mkdtemp, open, readFile, rm, stat, truncate } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { SecurePorts } from './secure-ports.js';
import { withSelfSignedCertificate } from './self-signed-certificate.js';

const files = { isOwn: true } as SecurePorts['files'];
const ports: SecurePorts = { addresses: new Set(['127.0.0.1:2380']), plain: new Set(), files, validYears: 1 };

test.each(['cert', 'key'] as const)('a stored pair is kept, unless its %s file is empty', async (emptied) => {
  const folder = await mkdtemp(join(tmpdir(), 'self-signed-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const start = async () => (await withSelfSignedCertificate(ports, folder, 'peer', 1_700_000_000_000)).files;
  const paths = await start();
  const first = await readFile(paths.cert);
  expect(await readFile((await start()).cert)).toEqual(first);
  await truncate(paths[emptied]);
  const { cert, key } = await start();
  expect(new X509Certificate(await readFile(cert)).checkPrivateKey(createPrivateKey(await readFile(key)))).toBe(true);
});

test('a new pair is synced, and so is each directory that leads to it', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'self-signed-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const handle = await open(import.meta.filename);
  await handle.close();
  const synced: number[] = [];
  const sync = vi.spyOn(Object.getPrototypeOf(handle) as FileHandle, 'sync');
  onTestFinished(() => sync.mockRestore());
  sync.mockImplementation(async function (this: FileHandle) {
    synced.push((await this.stat()).ino);
  });
  await withSelfSignedCertificate(ports, folder, 'peer', 1_700_000_000_000);
  const paths = ['fixtures/peer/cert.pem', 'fixtures/peer/key.pem', 'fixtures/peer', 'fixtures', ''];
  const expected = await Promise.all(paths.map(async (path) => (await stat(join(folder, path))).ino));
  expect(synced.slice(-paths.length)).toEqual(expected);
});
