// @module-tag slow
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { json, tuple } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { Command } from '../../packages/etcd-raft/test/cli/command.js';
import { passwords } from '../../packages/etcd-raft/test/stored/fixture-settings.js';
import { base64, JsonClient } from '../../packages/etcd-raft/test/stored/json-client.js';
import { runSnapshot } from '../../packages/etcd-tikv/src/cli/run-snapshot.js';
import { startFrontEnd } from '../etcd-tikv/command/start-command.js';
import { catchUp } from '../tikv/change-feed/follower.js';
import { setUp } from '../tikv/command/run-command.js';
import { ForeignTxn } from '../tikv/txn/foreign-txn.js';
import { withTxn } from '../tikv/txn/txn-setup.js';
import { storeContents } from './store-contents.js';
import { elementTypes, tupleRows } from './tuple-rows.js';

interface RecordedFeed {
  /** Missing in 0.3, whose positions name no cluster. */
  readonly clusterId?: string;
  readonly commits: readonly Readonly<Record<'key' | 'value' | 'startTs' | 'commitTs', string>>[];
  readonly saved: string;
  readonly resumed: readonly string[];
}

const pathOf = (folder: string, file: string): string => fileURLToPath(new URL(`${folder}/${file}`, import.meta.url));

/** Checks that the cluster's `etcd-tikv` store has the fixture's contents, and accepts a write. */
async function expectStore(pd: string, folder: string): Promise<void> {
  const endpoint = new URL((await startFrontEnd('http', `--pd=${pd}`, '--initial-cluster-state=existing')).url).host;
  expect(await storeContents(endpoint)).toEqual(JSON.parse(readFileSync(pathOf(folder, 'etcd-store.json'), 'utf8')));
  const root = await new JsonClient(endpoint).login('root', passwords.root);
  const put = { key: base64('app/counter'), value: base64('five'), prev_kv: true };
  expect(await root.call('kv/put', put)).toMatchObject({ prev_kv: { value: base64('four') } });
}

// Never regenerate these files to make a test pass: users have data in these formats.
describe.each([
  { release: '0.3', folder: 'written-by-444ff038', savedAs: 'timestamp' },
  { release: '0.4', folder: 'written-by-0e85b169', savedAs: 'token' },
  { release: '0.5', folder: 'written-by-851244ba', savedAs: 'token' },
  { release: '0.6', folder: 'written-by-5bc2bc4c', savedAs: 'token' },
  { release: '0.7', folder: 'written-by-747bf548', savedAs: 'token' },
])('data written by $release', ({ release, folder, savedAs }) => {
  const read = (file: string) => readFileSync(pathOf(folder, file), 'utf8');

  test(
    'a dump restores, and its tuple keys decode, sort and encode as they did',
    { tags: release === '0.5' ? ['quick'] : [] },
    async () => {
      const { client, tikv } = await setUp();
      expect(await tikv('restore -', { stdin: read('tuples.dump') })).toMatchObject({ code: 0 });
      const orders = (await client.snapshot()).prefix('order/', { key: tuple(...elementTypes), value: json() });
      expect(await orders.scan()).toEqual(tupleRows);
      for (const { key, value } of tupleRows) expect(await orders.get(key)).toEqual(value);
    },
  );

  test(
    'an etcd-tikv store serves its keys, leases and users, and accepts writes',
    { tags: release === '0.5' ? ['quick'] : [] },
    async () => {
      const { url: pd, tikv } = await setUp();
      expect(await tikv('restore -', { stdin: read('etcd-store.dump') })).toMatchObject({ code: 0 });
      await expectStore(pd, folder);
    },
  );

  test(
    `a feed resumes from a position that was saved as a ${savedAs}`,
    { tags: release === '0.5' ? ['quick'] : [] },
    () => {
      const { clusterId, commits, saved, resumed } = JSON.parse(read('feed.json')) as RecordedFeed;
      const after = savedAs === 'token' ? saved : BigInt(saved);
      return withTxn(
        async ({ client, setup }) => {
          // A timestamp has a meaning only with its history, so the commits are repeated at their own timestamps.
          for (const { key, value, startTs, commitTs } of commits) {
            const txn = new ForeignTxn(setup, BigInt(startTs), key);
            await txn.prewrite({ [key]: value });
            expect(await txn.commit([key], BigInt(commitTs))).toBeUndefined();
          }
          const feed = await client.txn.watch({ prefix: 'jobs/' }, { after, progress: true });
          expect(await catchUp(feed, client)).toEqual(resumed);
        },
        {},
        { gcLifeTimeMs: Infinity, ...(clusterId !== undefined && { clusterId: BigInt(clusterId) }) },
      );
    },
  );
});

test.for([
  ['0.4', 'written-by-0e85b169'],
  ['0.5', 'written-by-851244ba'],
  ['0.6', 'written-by-5bc2bc4c'],
  ['0.7', 'written-by-747bf548'],
] as const)('a snapshot that a front end of %s saved restores with its keys, leases and users', async ([, folder]) => {
  const { url: pd } = await setUp();
  const restore = new Command(runSnapshot, 'snapshot', 'restore', pathOf(folder, 'etcd-store.db'), `--pd=${pd}`);
  expect(await restore.exitCode).toBe(0);
  await expectStore(pd, folder);
});
