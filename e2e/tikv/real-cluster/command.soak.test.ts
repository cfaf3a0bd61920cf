import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { commandFor, fill, jsonLines, scratchFile } from '../command/run-command.js';
import { clusterUnderTest } from './cluster-under-test.js';

test('the tikv command dumps, resumes, deletes, restores and watches a range of several regions', async () => {
  const cluster = await clusterUnderTest({ embedded: { cdcResolvedTsIntervalMs: 20 } });
  const client = await cluster.connect();
  const tikv = commandFor(`tikv://${cluster.pdEndpoints.join(',')}`);
  const range = ['--prefix', cluster.prefix];
  await fill(client, cluster.prefix, 1100);
  await cluster.split(client, cluster.key('00500'));
  const long = ['put', cluster.key(String.raw`long\xff`), '--stdin'];
  expect((await tikv(long, { stdin: Buffer.alloc(5000, 0xfe) })).code).toBe(0);
  expect((await tikv(['put', cluster.key('a'), 'b', '--raw'])).code).toBe(5);
  const contents = (await tikv(['scan', ...range])).stdout;

  const file = scratchFile();
  const [summary] = jsonLines((await tikv(['dump', file, ...range, '--json'])).stdout);
  const whole = readFileSync(file);
  expect((await tikv(['delete', ...range, '--yes'])).stdout).toBe('Deleted 1,101 keys\n');
  writeFileSync(file, whole.subarray(0, -500));
  expect((await tikv(['dump', file, '--resume'])).code).toBe(0);
  expect(readFileSync(file).equals(whole)).toBe(true);
  expect((await tikv(['restore', file])).code).toBe(0);
  expect((await tikv(['scan', ...range])).stdout).toBe(contents);

  const after = String(summary!['timestamp']);
  const changes = await tikv(['watch', cluster.key('00007'), '--after', after, '--limit', '2', '--json']);
  expect(jsonLines(changes.stdout)).toMatchObject([{ type: 'delete' }, { type: 'put', value: 'v7' }]);
  expect([(await tikv('health')).code, (await tikv(['locks', ...range])).code]).toEqual([0, 0]);
});

test('the tikv command does not write transactional keys in a cluster of raw keys', async () => {
  const cluster = await clusterUnderTest({ data: 'raw' });
  const tikv = commandFor(`tikv://${cluster.pdEndpoints.join(',')}`);
  const key = cluster.key('a');
  expect((await tikv(['put', key, 'b', '--raw'])).code).toBe(0);
  expect((await tikv(['put', key, 'c'])).code).toBe(5);
  expect((await tikv(['get', key, '--raw'])).stdout).toBe('b\n');
});

test.each(['v1', 'v2'] as const)(
  'the tikv command dumps and restores empty values under API %s',
  async (apiVersion) => {
    const cluster = await clusterUnderTest({ apiVersion });
    const tikv = commandFor(`tikv://${cluster.pdEndpoints.join(',')}`);
    const [range, file] = [['--prefix', cluster.prefix], scratchFile()];
    await tikv(['put', cluster.key('empty'), '']);
    await tikv(['put', cluster.key('full'), 'x']);
    expect((await tikv(['dump', file, ...range])).stdout).toMatch(/^Dumped 2 keys/);
    await tikv(['delete', ...range, '--yes']);
    expect((await tikv(['get', cluster.key('empty')])).code).toBe(3);
    expect(jsonLines((await tikv(['restore', file, '--json'])).stdout)).toMatchObject([{ keys: 2, written: 2 }]);
    expect(await tikv(['get', cluster.key('empty')])).toMatchObject({ code: 0, stdout: '\n' });
    expect((await tikv(['scan', ...range])).stdout).toBe(`${cluster.key('empty')}\t\n${cluster.key('full')}\tx\n`);
    expect(jsonLines((await tikv(['restore', file, '--resume', '--json'])).stdout)).toMatchObject([{ written: 0 }]);
    expect((await tikv(['dump', scratchFile(), ...range, '--raw'])).code).toBe(5);
  },
);

test.each(['v1ttl', 'v2'] as const)(
  'the tikv command dumps and restores raw keys with their TTLs under API %s',
  async (apiVersion) => {
    const cluster = await clusterUnderTest({ data: 'raw', apiVersion });
    const client = await cluster.connect();
    const tikv = commandFor(`tikv://${cluster.pdEndpoints.join(',')}`);
    const [range, file] = [['--raw', '--prefix', cluster.prefix], scratchFile()];
    const pairs = [
      { key: cluster.key('day'), value: 'a', ttlSeconds: 86_400 },
      { key: cluster.key('empty'), value: '', ttlSeconds: 3600 },
      { key: cluster.key('forever'), value: 'b', ttlSeconds: 0 },
    ];
    await client.raw.batchPut(pairs);
    const contents = (await tikv(['scan', ...range])).stdout;
    expect((await tikv(['dump', file, ...range])).stdout).toMatch(/^Dumped 3 raw keys/);
    expect((await tikv(['delete', ...range, '--yes'])).stdout).toBe('Deleted 3 keys\n');
    expect(jsonLines((await tikv(['restore', file, '--json'])).stdout)).toMatchObject([{ written: 3, expired: 0 }]);
    expect((await tikv(['scan', ...range])).stdout).toBe(contents);
    const ttls = await Promise.all(pairs.map(async ({ key }) => Number(await client.raw.getKeyTtl(key))));
    // Within 500 seconds.
    expect(ttls).toEqual([expect.closeTo(86_400, -3), expect.closeTo(3600, -3), 0]);
  },
);

test('the tikv command restores the largest value beside small ones', async () => {
  const cluster = await clusterUnderTest();
  const tikv = commandFor(`tikv://${cluster.pdEndpoints.join(',')}`);
  const [range, largest] = [['--prefix', cluster.prefix], Buffer.alloc(8 * 2 ** 20 - 512, 'x')];
  await fill(await cluster.connect(), cluster.prefix, 10, 'x'.repeat(1000));
  expect((await tikv(['put', cluster.key('largest'), '--stdin'], { stdin: largest })).code).toBe(0);
  const { bytes } = await tikv(['dump', '-', ...range]);
  await tikv(['delete', ...range, '--yes']);
  expect(jsonLines((await tikv('restore - --json', { stdin: bytes })).stdout)).toMatchObject([{ written: 11 }]);
  expect((await tikv(['get', cluster.key('largest'), '--binary'])).bytes.equals(largest)).toBe(true);
});
