import { createSystemDisk } from '@tikv-client/runtime';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createEtcdCluster } from '../../src/index.js';

test('a stalled disk blocks neither the event loop nor /livez', async () => {
  const folder = fs.mkdtempSync(join(tmpdir(), 'stalled-disk-'));
  const cluster = await createEtcdCluster({}, { createDisk: () => createSystemDisk(folder) });
  const { write } = fs;
  const threadPoolWrites = vi.spyOn(fs, 'write');
  const blockingWrites = vi.spyOn(fs, 'writeSync');
  syncBuiltinESMExports();
  onTestFinished(async () => {
    vi.restoreAllMocks();
    syncBuiltinESMExports();
    await cluster.close();
    fs.rmSync(folder, { recursive: true });
  });
  const url = `http://${cluster.endpoints[0]}`;
  const put = async (): Promise<number> => {
    const response = await fetch(`${url}/v3/kv/put`, { method: 'POST', body: '{"key":"YQ==","value":"Yg=="}' });
    await response.arrayBuffer();
    return response.status;
  };
  // Enough fast writes for a disk with `inlineWrites` to start blocking.
  for (let count = 0; count < 20; count++) await put();

  let resume: (() => void) | undefined;
  threadPoolWrites.mockImplementationOnce((...args: unknown[]) => {
    resume = () => void Reflect.apply(write, fs, args);
  });
  let status: number | undefined;
  const stalled = put().then((code) => (status = code));
  await vi.waitUntil(() => resume !== undefined, { interval: 5, timeout: 30_000 });
  try {
    expect(await (await fetch(`${url}/livez`)).text()).toBe('ok\n');
    expect(status, 'the put waits for the disk').toBeUndefined();
  } finally {
    resume!();
  }
  expect(await stalled).toBe(200);
  expect(blockingWrites.mock.calls.filter(([fd]) => fd > 2)).toEqual([]);
});
