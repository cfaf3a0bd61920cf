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
