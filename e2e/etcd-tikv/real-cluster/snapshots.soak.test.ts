import { mvccpb } from '@tikv-client/etcd-proto';
import { kvrpcpb } from '@tikv-client/kvproto';
import type { RpcInterceptor } from 'tikv-client';
import { describe, expect, it } from 'vitest';
import { decodeHead } from '../../../packages/etcd-tikv/src/format/head.js';
import { decodeLogRow } from '../../../packages/etcd-tikv/src/format/log-row.js';
import { text } from '../../tikv/txn/txn-setup.js';
import { storeKinds, StoreUnderTest } from './store-under-test.js';
import { pairsAt, WrittenHistory } from './written-history.js';

const maxTimestamp = 2n ** 64n - 1n;

/** Reads the head's revision and the keys from a TiKV snapshot. */
async function storedAt({ layout, tikv }: StoreUnderTest, timestamp: bigint): Promise<[number, string[]]> {
  using snapshot = await tikv.snapshot({ timestamp });
  const rows = await snapshot.scan({ prefix: layout.keys.keyOf('') });
  const pairs = rows.map(({ value }) => mvccpb.KeyValue.decode(value)).map((kv) => `${text(kv.key)}=${text(kv.value)}`);
  return [decodeHead((await snapshot.get(layout.head))!).revision, pairs];
}

/** Commits only the head, and leaves the other locks of each transaction for readers to resolve. */
function withoutSecondaryCommits({ layout }: StoreUnderTest): RpcInterceptor {
  return {
    name: 'without secondary commits',
    async intercept(call, next) {
      if (call.command.name !== 'KvCommit') return next(call);
      const hasHead = (call.request as kvrpcpb.CommitRequest).keys.some((key) =>
        text(key)?.endsWith(text(layout.head)!),
      );
      return hasHead ? next(call) : kvrpcpb.CommitResponse.fromPartial({});
    },
  };
}

describe.each(storeKinds)('under API $apiVersion with $regions region(s)', (kind) => {
  it("a TiKV snapshot excludes a batch at the batch's start timestamp, and includes it at its commit timestamp", async () => {
    const store = await StoreUnderTest.create(kind);
    const { layout, tikv } = store;
    const commands = new Set<string>();
    const { etcd } = await store.start({
      name: 'record',
      intercept: (call, next) => (commands.add(call.command.name), next(call)),
    });
    const history = new WrittenHistory();
    await history.write(etcd, 8);
    expect(commands.has('KvCommit')).toBe(kind.regions === 'many');

    const { versions } = await tikv.txn.history(layout.head);
    const batches = versions.filter((version) => version.kind === 'put').toReversed();
    let before: [number, string[]] = [1, []];
    for (const { startTs, commitTs } of batches.slice(1)) {
      expect([await storedAt(store, startTs), await storedAt(store, commitTs - 1n)]).toEqual([before, before]);
      before = await storedAt(store, commitTs);
      expect(before[1]).toEqual(history.at(before[0]));
    }
    expect(before[0]).toBe(history.revision);

    using snapshot = await tikv.snapshot();
    const log = (await snapshot.scan({ prefix: layout.log.keyOf('') })).map(({ value }) => decodeLogRow(value));
    expect(log.length).toBeLessThan(history.revision - 1);
    for (const { baseTs, baseRevision } of log) {
      expect(await storedAt(store, baseTs)).toEqual([baseRevision, history.at(baseRevision)]);
    }
    const { etcd: cold } = await store.start();
    for (let at = 1; at <= history.revision; at += 1) expect(await pairsAt(cold, at)).toEqual(history.at(at));
  });

  it('a read of the owner row at the maximum timestamp sees every commit, and pushes no later commit ahead of PD', async () => {
    const store = await StoreUnderTest.create(kind);
    const { cluster, layout, tikv } = store;
    const writer = await cluster.connect({}, { interceptors: [withoutSecondaryCommits(store)] });
    for (const owner of ['first', 'second', 'third']) {
      const txn = await writer.begin({ asyncCommit: false });
      for (const key of [layout.head, layout.owner]) txn.put(key, owner);
      const { commitTs } = await txn.commit();
      expect(commitTs).toBeLessThanOrEqual(await tikv.pd.getTimestamp());
      expect((await tikv.txn.history(layout.owner)).lock !== undefined).toBe(kind.regions === 'many');
      using snapshot = await tikv.snapshot({ timestamp: maxTimestamp });
      expect(text(await snapshot.get(layout.owner))).toBe(owner);
    }
  });
});

it.each(['v1', 'v2'] as const)(
  'reads and writes resolve lingering secondary locks under API %s',
  async (apiVersion) => {
    const store = await StoreUnderTest.create({ apiVersion, regions: 'many' });
    const { etcd } = await store.start(withoutSecondaryCommits(store));
    const { etcd: follower } = await store.start();
    const history = new WrittenHistory();
    for (let round = 0; round < 3; round += 1) {
      await history.write(etcd, 2);
      expect(await store.tikv.txn.locks({ prefix: store.layout.keys.keyOf('') })).not.toEqual([]);
      expect(await pairsAt(follower)).toEqual(history.at(history.revision));
    }
    expect(await store.tikv.txn.locks({ prefix: store.layout.log.keyOf('') })).not.toEqual([]);
    const { etcd: cold } = await store.start();
    for (let at = 1; at <= history.revision; at += 1) expect(await pairsAt(cold, at)).toEqual(history.at(at));
  },
);
