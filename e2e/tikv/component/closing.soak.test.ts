import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { ClosedError } from '@tikv-client/errors';
import { systemClock } from '@tikv-client/runtime';
import { createTikvClient } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { connect, startCluster } from '../hostile/on-sockets.js';

const root = join(import.meta.dirname, '../../..');

describe('closing', () => {
  test('a process that uses everything once and closes exits by itself', async () => {
    const program = join(import.meta.dirname, 'everything-once.ts');
    const conditions = process.env['TEST_BUILT_PACKAGES'] === '1' ? [] : ['--conditions=source'];
    // The timeout guards against a hang: a hung process is killed, which rejects.
    const { stdout, stderr } = await promisify(execFile)(
      process.execPath,
      [...conditions, '--import', 'tsx', '--unhandled-rejections=strict', program],
      { cwd: root, timeout: 45_000, killSignal: 'SIGKILL' },
    );
    expect(stderr).toBe('');
    expect(stdout).toBe('closed\n');
  });

  test('200 clients opened, used and closed leave no handle and no memory behind', async () => {
    const cluster = await startCluster();
    const cycle = async (): Promise<void> => {
      const client = await createTikvClient({ pd: cluster.pdEndpoints, versionCheckTimeoutMs: 0 });
      await client.raw.put('key', 'value');
      await client.pd.getTimestamp();
      void client.close();
    };
    const sockets = (): number =>
      process.getActiveResourcesInfo().filter((name) => name.startsWith('TCPSocket')).length;
    const settled = async (): Promise<void> => {
      // The server closes its ends of the connections one event-loop iteration later.
      const turn = (): Promise<void> => new Promise((resolve) => systemClock.nextTurn(resolve));
      for (let i = 0; i < 1000 && sockets() > 0; i++) await turn();
    };
    setFlagsFromString('--expose-gc');
    const liveHeapBytes = (): number => {
      runInNewContext('gc()');
      return process.memoryUsage().heapUsed;
    };
    for (let i = 0; i < 20; i++) await cycle();
    await settled();
    const before = liveHeapBytes();
    const timers = process.getActiveResourcesInfo().filter((name) => name === 'Timeout').length;
    for (let i = 0; i < 180; i++) await cycle();
    await settled();
    expect(sockets()).toBe(0);
    expect(process.getActiveResourcesInfo().filter((name) => name === 'Timeout').length).toBeLessThanOrEqual(
      timers + 2,
    );
    // A leaked client retains at least 100 KiB, so 180 of them would retain 18 MiB.
    expect(liveHeapBytes() - before).toBeLessThan(9 * 1024 * 1024);
  });

  test('close fails in-flight calls and all later ones with ClosedError', async () => {
    const cluster = await startCluster({ regions: 2 });
    const client = await connect(cluster);
    await client.raw.put('key', 'value');
    cluster.addFault({ method: 'RawGet', on: 'reply', action: 'drop' });
    cluster.addFault({ method: 'Tso', on: 'reply', action: 'drop' });
    cluster.addFault({ method: 'GetRegion', on: 'reply', action: 'drop' });
    const under = [
      client.raw.get('key'),
      client.raw.batchGet(['key', 'other']),
      client.raw.get(Uint8Array.of(255)),
      client.pd.getTimestamp(),
      client.raw
        .scanIterator({})
        .next()
        .then(() => client.raw.get('key')),
    ];
    const ended = Promise.allSettled(under);
    void client.close();
    void client.close();
    for (const one of await ended) {
      expect(one.status).toBe('rejected');
      expect((one as PromiseRejectedResult).reason).toBeInstanceOf(ClosedError);
    }
    for (const call of [
      () => client.raw.get('key'),
      () => client.raw.put('key', 'x'),
      () => client.pd.getTimestamp(),
    ]) {
      await expect((async (): Promise<unknown> => call())()).rejects.toBeInstanceOf(ClosedError);
    }
  });

  test("an aborted call rejects with the signal's own reason, at any stage", async () => {
    const cluster = await startCluster({ regions: 2 });
    const client = await connect(cluster);
    await client.raw.put('key', 'value');
    cluster.addFault({ method: 'RawGet', on: 'reply', action: 'drop' });
    cluster.addFault({ method: 'GetRegion', on: 'reply', action: 'drop' });
    const abort = new AbortController();
    const { signal } = abort;
    const reason = { not: 'even an error' };
    const calls = [
      client.raw.get('key', { signal }),
      client.raw.get(Uint8Array.of(255), { signal }),
      client.raw.get('key', { signal: AbortSignal.abort(reason) }),
    ];
    const ended = Promise.allSettled(calls);
    abort.abort(reason);
    for (const one of await ended) expect((one as PromiseRejectedResult).reason).toBe(reason);
  });
});
