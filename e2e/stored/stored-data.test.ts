import { readFileSync } from 'node:fs';
import { json, tuple } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { passwords } from '../../packages/etcd-raft/test/stored/fixture-settings.js';
import { base64, JsonClient } from '../../packages/etcd-raft/test/stored/json-client.js';
import { startFrontEnd } from '../etcd-tikv/command/start-command.js';
import { catchUp } from '../tikv/change-feed/follower.js';
import { setUp } from '../tikv/command/run-command.js';
import { ForeignTxn } from '../tikv/txn/foreign-txn.js';
import { withTxn } from '../tikv/txn/txn-setup.js';
import { storeContents } from './store-contents.js';
import { elementTypes, tupleRows } from './tuple-rows.js';

interface RecordedFeed {
  readonly commits: readonly Readonly<Record<'key' | 'value' | 'startTs' | 'commitTs', string>>[];
  readonly saved: string;
  readonly resumed: readonly string[];
}

// Never regenerate these files to make a test pass: users have data in these formats.
describe.each([['0.3', 'written-by-444ff038']])('data written by %s', (_release, folder) => {
  const read = (file: string) => readFileSync(new URL(`${folder}/${file}`, import.meta.url), 'utf8');

  test('a dump restores, and its tuple keys decode, sort and encode as they did', async () => {
    const { client, tikv } = await setUp();
    expect(await tikv('restore -', { stdin: read('tuples.dump') })).toMatchObject({ code: 0 });
    const orders = (await client.snapshot()).prefix('order/', { key: tuple(...elementTypes), value: json() });
    expect(await orders.scan()).toEqual(tupleRows);
    for (const { key, value } of tupleRows) expect(await orders.get(key)).toEqual(value);
  });

  test('an etcd-tikv store serves its keys, leases and users, and accepts writes', async () => {
    const { url: pd, tikv } = await setUp();
    expect(await tikv('restore -', { stdin: read('etcd-store.dump') })).toMatchObject({ code: 0 });
    const endpoint = new URL((await startFrontEnd('http', `--pd=${pd}`, '--initial-cluster-state=existing')).url).host;
    expect(await storeContents(endpoint)).toEqual(JSON.parse(read('etcd-store.json')));
    const root = await new JsonClient(endpoint).login('root', passwords.root);
    const put = { key: base64('app/counter'), value: base64('five'), prev_kv: true };
    expect(await root.call('kv/put', put)).toMatchObject({ prev_kv: { value: base64('four') } });
  });

  test('a feed resumes from a position that was saved as a timestamp', () =>
    withTxn(
      async ({ client, setup }) => {
        const { commits, saved, resumed } = JSON.parse(read('feed.json')) as RecordedFeed;
        // A timestamp has a meaning only with its history, so the commits are repeated at their own timestamps.
        for (const { key, value, startTs, commitTs } of commits) {
          const txn = new ForeignTxn(setup, BigInt(startTs), key);
          await txn.prewrite({ [key]: value });
          expect(await txn.commit([key], BigInt(commitTs))).toBeUndefined();
        }
        const feed = await client.txn.watch({ prefix: 'jobs/' }, { after: BigInt(saved), progress: true });
        expect(await catchUp(feed, client)).toEqual(resumed);
      },
      {},
      { gcLifeTimeMs: Infinity },
    ));
});
