import { StatusCode } from '@tikv-client/transport';
import { createEtcdClient } from '@tikv-client/etcd-client';
import { describe, expect, onTestFinished, test } from 'vitest';
import { brokenPipe, commandFor, fill, jsonLines, setUp } from './run-command.js';
import { onSimulatedTime } from './simulated-command.js';

describe('locks and health', () => {
  test('locks lists held locks with exact timestamps, and reports when there are more', async () => {
    const { client, tikv } = await setUp();
    expect(await tikv('locks')).toMatchObject({ code: 0, stdout: '', stderr: 'No locks\n' });
    await using txn = await client.begin({ mode: 'pessimistic' });
    await txn.lockKeys(['a', 'b']);
    expect((await tikv('locks')).stdout).toMatch(new RegExp(`^KEY .*\na +pessimistic +${txn.startTs} .*\nb .* a\n$`));
    const { stdout, stderr } = await tikv('locks --limit 1 --json');
    expect(jsonLines(stdout)).toMatchObject([{ key: 'a', primary: 'a', startTs: String(txn.startTs) }]);
    expect(stderr).toContain('stopped after 1 lock');
    expect((await tikv('locks --limit 2')).stderr).toBe('');
  });

  test('locks shows the age of a lock in seconds', () =>
    onSimulatedTime({}, async ({ client, clock, tikv }) => {
      await using txn = await client.begin({ mode: 'pessimistic' });
      await txn.lockKeys(['a']);
      await clock.sleep(2000);
      expect((await tikv('locks')).stdout).toMatch(new RegExp(`${txn.startTs} +2\\.\\ds +\\d\\d?\\.\\ds +a\n$`));
    }));

  test('on almost full disks, health names the state, and delete works although put does not', () =>
    onSimulatedTime({ stores: 3 }, async ({ client, clock, cluster, tikv }) => {
      await fill(client, 'old/', 3);
      for (const { id } of cluster.stores) cluster.setStoreDisk(id, id === 3n ? 'alreadyFull' : 'almostFull');
      await clock.sleep(10_000);
      const stdout = expect.stringMatching(/degraded\n.*\nstore 1 .*almost full.*\n.*\nstore 3 .*already full/);
      expect(await tikv('health')).toMatchObject({ code: 1, stdout });
      expect((await client.health()).status).toBe('ok');
      expect(await tikv('put new v')).toMatchObject({ code: 1, stderr: expect.stringContaining('disk full') });
      expect((await tikv('delete old/00000')).code).toBe(0);
      expect((await tikv('delete --prefix old/ --yes')).stdout).toBe('Deleted 2 keys\n');
    }));

  test('health fails when a store is down, and when PD cannot be reached', async () => {
    const { cluster, url, tikv } = await setUp({ stores: 3, clusterId: 2n ** 63n + 1n });
    const healthy = await tikv('health --json');
    expect([healthy.code, jsonLines(healthy.stdout)]).toMatchObject([0, [{ clusterId: '9223372036854775809' }]]);
    const idle = cluster.stores.find(({ id }) => cluster.regions().every((region) => region.leaderStoreId !== id))!;
    await cluster.stopStore(idle.id);
    const degraded = await tikv('health');
    expect([degraded.code, degraded.stdout]).toEqual([
      1,
      expect.stringMatching(`degraded[^]*store ${idle.id} .* failed`),
    ]);
    expect((await tikv('health', { onStdout: brokenPipe })).code).toBe(1);
    await cluster.stopPd(0);
    const down = await commandFor(`${url}?startTimeoutMs=100`)('health');
    expect(down).toMatchObject({ code: 1, stderr: expect.stringContaining(cluster.pdEndpoints[0]!) });
  });
});

describe('gc', () => {
  test('it keeps the requested history, and names what holds it back', async () => {
    const { client, tikv } = await setUp();
    const earliest = (await client.pd.getTimestamp()) - (7_200_000n << 18n);
    const [{ safePoint } = {}] = jsonLines((await tikv('gc --grace 0s --keep 2h --json')).stdout);
    const inForce = await client.pd.getGcSafePoint();
    expect(safePoint).toBe(String(inForce));
    expect(inForce >= earliest && inForce <= (await client.pd.getTimestamp()) - (7_200_000n << 18n)).toBe(true);
    await client.pd.updateServiceGcSafePoint({ serviceId: 'backup', safePoint: inForce + 1n, ttlSeconds: 60n });
    expect((await tikv('gc --grace 0s --keep 1s --force')).stdout).toMatch(/Held back by .*backup/);
  });

  test.each([
    ['--keep 10m --grace 0s', 0, /^Resolving locks older than [^,]*\)\n$/],
    ['--keep 10m --grace 5s', 0, /, after 5s for readers/],
    ['--keep 9m59s', 5, /less than 10m/],
    ['--keep 99999d', 2, /before 1970/],
  ])('with %s it gives exit code %i', (flags, code, message) =>
    onSimulatedTime({}, async ({ tikv }) => {
      const result = await tikv(`gc ${flags}`);
      expect([result.code, result.stderr]).toEqual([code, expect.stringMatching(message)]);
      expect(result.stdout).not.toContain('Held back');
    }),
  );

  test('it leaves garbage collection to TiDB, and no flag overrides that while a TiDB is running', async () => {
    const { cluster, client, tikv } = await setUp();
    const etcd = createEtcdClient({ endpoints: cluster.pdEndpoints });
    onTestFinished(() => etcd.close());
    await etcd.put('/tidb/ddl/global_schema_version', '58');
    await etcd.put('/tidb/server/info/0b5c', '{}');
    expect((await tikv('gc --keep 1h --force --ignore-stopped-tidb')).code).toBe(5);
    await etcd.delete('/tidb/server/info/0b5c');
    expect((await tikv('gc --keep 1h --force')).code).toBe(5);
    expect(await client.pd.getGcSafePoint()).toBe(0n);
    expect((await tikv('gc --grace 0s --keep 1h --ignore-stopped-tidb')).code).toBe(0);
    expect(await client.pd.getGcSafePoint()).toBeGreaterThan(0n);
  });
});

describe('watch', () => {
  test('it prints changes in order, and continues from its position without a gap', async () => {
    const { client, tikv } = await setUp();
    const start = await client.pd.getTimestamp();
    for (const change of ['put j/1 a', 'put k x', 'put j/1 b', 'delete j/1']) await tikv(change);
    const first = await tikv(`watch --prefix j/ --after ${start} --limit 3 --previous --checkpoints --json`);
    const lines = jsonLines(first.stdout);
    expect(lines.filter(({ type }) => type !== 'checkpoint')).toMatchObject([
      { type: 'put', key: 'j/1', value: 'a' },
      { type: 'put', value: 'b', previous: 'a' },
      { type: 'delete', previous: 'b' },
    ]);
    const position = String(lines.at(-1)!['timestamp']);
    expect(first.stderr).toContain(`Continue with --after ${position}`);
    await tikv('put j/2 c');
    expect((await tikv(`watch j/2 --after ${position} --limit 1`)).stdout).toMatch(/^\d+\tput\tj\/2\tc\n$/);
  });

  test('a position continues the same watch, and is rejected for another cluster or range', async () => {
    const [{ client, tikv }, other] = [await setUp(), await setUp({ clusterId: 77n })];
    const start = await client.pd.getTimestamp();
    await tikv('put j/1 a');
    const first = await tikv(`watch --prefix j/ --after ${start} --limit 1 --checkpoints --json`);
    const position = String(jsonLines(first.stdout).at(-1)!['position']);
    expect(first.stderr).toContain(`use --after ${position}\n`);
    await tikv('put j/2 b');
    expect((await tikv(`watch --prefix j/ --after ${position} --limit 1`)).stdout).toMatch(/^\d+\tput\tj\/2\tb\n$/);
    expect([
      await other.tikv(`watch --prefix j/ --after ${position}`),
      await tikv(`watch --prefix k/ --after ${position}`),
    ]).toMatchObject([
      { code: 2, stderr: expect.stringMatching(/^error: --after .* cluster 77/) },
      { code: 2, stderr: expect.stringContaining('another range') },
    ]);
  });

  test('a commit that exceeds the buffer is delivered without previous values, or with a larger buffer', async () => {
    const { client, tikv } = await setUp();
    await fill(client, 'j/', 20, 'x'.repeat(20_000));
    const watch = `watch --prefix j/ --after ${await client.pd.getTimestamp()} --limit 20`;
    await tikv('delete --prefix j/ --yes');
    const full = await tikv(`${watch} --buffer 128KiB --previous`);
    expect(full).toMatchObject({ code: 2, stdout: '', stderr: expect.stringContaining('a larger --buffer') });
    expect(full.stderr).not.toContain('bufferBytes');
    for (const flags of ['--buffer 128KiB', '--buffer 128KiB --no-previous', '--buffer 1MiB --previous']) {
      expect((await tikv(`${watch} ${flags}`)).stdout.match(/\tdelete\t/g)).toHaveLength(20);
    }
  });

  test('it warns when its stream breaks', async () => {
    const { cluster, tikv } = await setUp();
    cluster.addFault({ method: 'EventFeed', on: 'request', action: 'error', code: StatusCode.UNAVAILABLE });
    const interruption = new AbortController();
    const broken = await tikv('watch --prefix a', {
      signal: interruption.signal,
      onStderr: () => interruption.abort(),
    });
    expect(broken.stderr).toMatch(/^warning: change feed reopens a stream: the stream to .* ended/);
  });

  test('it reports its position when interrupted, and exits when its pipe is closed', async () => {
    const { client, tikv } = await setUp();
    const interruption = new AbortController();
    const stopped = await tikv('watch a', { signal: interruption.signal, onStderr: () => interruption.abort() });
    expect(stopped).toMatchObject({ code: 130, stderr: expect.stringContaining('Continue with --after') });
    expect(stopped.stderr).toContain('Only the key a is watched');
    const start = await client.pd.getTimestamp();
    await fill(client, 'a', 1);
    expect((await tikv(`watch --prefix a --after ${start}`, { onStdout: brokenPipe })).code).toBe(0);
  });

  test('under API v1 it sends no registration where raw keys are stored', async () => {
    const { tikv } = await setUp();
    await tikv('put z 1 --raw');
    const rejected = { code: 5, stderr: expect.stringContaining('can crash its store') };
    expect(await tikv('watch --prefix a')).toMatchObject(rejected);
    await tikv('put a 1 --force');
    expect(await tikv('watch --prefix a')).toMatchObject(rejected);
    expect((await tikv('watch --prefix a --raw')).code).toBe(2);
  });
});
