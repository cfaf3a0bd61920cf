import { encodeBytes } from '@tikv-client/codec';
import type { kvrpcpb } from '@tikv-client/kvproto';
import type { BeginOptions, RpcInterceptor, TikvClient, Transaction } from 'tikv-client';
import { UndeterminedError, WriteConflictError } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import type { Started } from './txn-setup.js';
import { failure, text, values, withTxn } from './txn-setup.js';

const inOnePhase = { txn: { onePhaseCommit: true } };
const byLocks = { txn: { asyncCommit: true } };

async function written(client: TikvClient, ...keys: string[]): Promise<Transaction> {
  const txn = await client.begin();
  for (const key of keys) txn.put(key, `${key}1`);
  return txn;
}

/** Commands of the client's writes, in the order in which they were sent. */
function writes({ setup }: Started): string[] {
  return setup.sent.map(({ command }) => command.name).filter((name) => /Prewrite|Commit|Rollback/.test(name));
}

async function valueAt(client: TikvClient, key: string, timestamp: bigint): Promise<string | undefined> {
  return text(await (await client.snapshot({ timestamp })).get(key));
}

describe('client-go: integration_tests/1pc_test.go', () => {
  test('Test1PC: one request writes and commits all keys, at one timestamp', async () =>
    withTxn(async (on) => {
      const { client } = on;
      const txn = await written(client, 'a1', 'a2', 'a3');
      const { commitTs = 0n } = await txn.commit();
      expect(writes(on)).toEqual(['KvPrewrite']);
      expect(commitTs).toBeGreaterThan(txn.startTs);
      for (const key of ['a1', 'a2', 'a3']) {
        expect([await valueAt(client, key, commitTs - 1n), await valueAt(client, key, commitTs)]).toEqual([
          undefined,
          `${key}1`,
        ]);
      }
      const plain = await client.begin({ onePhaseCommit: false });
      plain.put('a1', '2');
      await plain.commit();
      expect(writes(on)).toEqual(['KvPrewrite', 'KvPrewrite', 'KvCommit']);
    }, inOnePhase));

  test('TestTxnCommitCounter: a commit reports which protocol it used', async () =>
    withTxn(async ({ client, cluster }) => {
      await cluster.splitRegion(encodeBytes(Buffer.from('a2')));
      const modes: (string | undefined)[] = [];
      const commit = async (keys: readonly string[], options: BeginOptions): Promise<void> => {
        const txn = await client.begin(options);
        for (const key of keys) txn.put(key, '1');
        const { mode } = await txn.commit();
        modes.push(mode);
      };
      await commit(['a1'], { asyncCommit: true, onePhaseCommit: true });
      await commit(['a1', 'a3'], { asyncCommit: true, onePhaseCommit: true });
      await commit(['a1', 'a3'], { asyncCommit: false, onePhaseCommit: true });
      await commit(['a1'], { asyncCommit: false, onePhaseCommit: false });
      await commit([], {});
      expect(modes).toEqual(['1pc', 'async', '2pc', '2pc', undefined]);
    }));

  test('Test1PCDisallowMultiRegion: keys in two regions use two-phase commit, even if that is discovered late', async () =>
    withTxn(async (on) => {
      const { client, cluster, setup } = on;
      await (await written(client, 'a1', 'a3')).commit();
      await cluster.splitRegion(encodeBytes(Buffer.from('a2')));
      const txn = await written(client, 'a1', 'a3');
      await txn.commit();
      await client.txn.backgroundIdle();
      const tried = setup.prewrites().map(({ tryOnePc, mutations }) => [tryOnePc, mutations.length]);
      expect(tried).toEqual([
        [true, 2],
        [true, 2],
        [false, 1],
        [false, 1],
      ]);
      expect(writes(on).filter((name) => name === 'KvCommit')).toHaveLength(2);
      expect(await values(client, 'a1', 'a3')).toEqual(['a11', 'a31']);
    }, inOnePhase));

  test.each([
    ['Test1PCLinearizability', inOnePhase],
    ['TestAsyncCommitLinearizability (async_commit_test.go)', byLocks],
  ])('%s: the later commit gets the later timestamp, whichever began first', async (_, options) =>
    withTxn(async ({ client, other }) => {
      const first = await written(client, 'a1');
      const second = await written(other, 'b1');
      const { commitTs = 0n } = await second.commit();
      expect((await first.commit()).commitTs).toBeGreaterThan(commitTs);
    }, options),
  );

  test.each([
    ['TestFailWithUndeterminedResult', inOnePhase],
    ['TestPrewriteFailWithUndeterminedResult (async_commit_fail_test.go)', byLocks],
  ])('%s: if the store does not know the result, the outcome is undetermined', async (_, options) =>
    withTxn(async ({ client, cluster, other }) => {
      // The store executes the request every time.
      const unsure: RpcInterceptor = {
        name: 'unsure',
        intercept: async (call, next) => {
          const response = await next(call);
          return call.command.name === 'KvPrewrite'
            ? { regionError: { message: '', undeterminedResult: {} } }
            : response;
        },
      };
      const txn = await client.begin({ interceptors: [unsure] });
      txn.put('a1', '1');
      expect(await failure(txn.commit({ timeoutMs: 500 }))).toBeInstanceOf(UndeterminedError);
      expect(await txn.outcome()).toMatchObject({ kind: 'committed' });
      await client.txn.backgroundIdle();
      expect([await values(other, 'a1'), cluster.locks()]).toEqual([['1'], []]);
    }, options),
  );
});

describe('client-go: integration_tests/async_commit_fail_test.go', () => {
  test('TestFailAsyncCommitPrewriteRpcErrors: prewrites that got no response may have committed the transaction', async () =>
    withTxn(async ({ client, other, cluster }) => {
      const txn = await written(client, 'a1', 'b1');
      const fault = cluster.addFault({ method: 'KvPrewrite', on: 'reply', action: 'drop' });
      expect(await failure(txn.commit({ timeoutMs: 1000 }))).toBeInstanceOf(UndeterminedError);
      fault.remove();
      expect((await failure(txn.rollback())).code).toBe('INVALID_ARGUMENT');
      expect(await values(other, 'a1', 'b1')).toEqual(['a11', 'b11']);
      expect(await txn.outcome()).toMatchObject({ kind: 'committed' });
    }, byLocks));

  test("TestAsyncCommitPrewriteCancelled: if one region rejects, the other region's result does not matter", async () =>
    withTxn(async ({ client, other, cluster }) => {
      const txn = await written(client, 'a1', 'b1');
      await (await written(other, 'a1')).commit();
      cluster.addFault({ method: 'KvPrewrite', on: 'reply', action: 'delay', delayMs: 50 });
      expect(await failure(txn.commit())).toBeInstanceOf(WriteConflictError);
      expect(txn.state).toBe('rolledBack');
      await client.txn.backgroundIdle();
      expect(await values(other, 'b1')).toEqual([undefined]);
    }, byLocks));

  test('TestSecondaryListInPrimaryLock, TestPrewriteSecondaryKeys (2pc_test.go): only the primary lists all other keys', async () =>
    withTxn(async ({ client, cluster, setup }) => {
      const all = ['a1', 'a2', 'b1', 'b2', 'c1'];
      const fault = cluster.addFault({ method: 'KvCommit', on: 'request', action: 'drop' });
      const txn = await written(client, ...all);
      await txn.commit();
      const lists = cluster.locks().map(({ key, lock }) => [text(key), lock.secondaries.map(text)]);
      expect(lists.filter(([, secondaries]) => secondaries?.length !== 0)).toEqual([['a1', all.slice(1)]]);
      expect(lists.map(([key]) => key)).toEqual(all);
      expect(setup.prewrites().every(({ useAsyncCommit }) => useAsyncCommit)).toBe(true);
      fault.remove();
    }, byLocks));

  test('TestAsyncCommitContextCancelCausingUndetermined: an abort while prewrites are in flight is reported as undetermined', async () =>
    withTxn(async ({ client, cluster, setup }) => {
      const txn = await written(client, 'a1');
      const fault = cluster.addFault({ method: 'KvPrewrite', on: 'request', action: 'drop' });
      const end = new AbortController();
      const commit = failure(txn.commit({ signal: end.signal }));
      await setup.until(() => fault.taken > 0);
      end.abort(new Error('enough'));
      expect(await commit).toBeInstanceOf(UndeterminedError);
      expect(txn.state).toBe('undetermined');
      fault.remove();
    }, byLocks));
});

describe('async commits', () => {
  test('client-go: integration_tests/2pc_test.go TestAsyncCommit: are acknowledged before any key is committed, with the same result', async () =>
    withTxn(async (on) => {
      const { client, other, setup, cluster } = on;
      const fault = cluster.addFault({ method: 'KvCommit', on: 'request', action: 'delay', delayMs: 200 });
      const { commitTs } = await (await written(client, 'a1', 'b1')).commit();
      expect(setup.locks()).toEqual(['a1', 'b1']);
      await client.txn.backgroundIdle();
      fault.remove();
      expect(setup.locks()).toEqual([]);
      const commits = setup.requests<kvrpcpb.CommitRequest>('KvCommit');
      expect(commits.map((request) => [request.commitVersion, request.useAsyncCommit])).toEqual([
        [commitTs, true],
        [commitTs, true],
      ]);
      expect(await values(other, 'a1', 'b1')).toEqual(['a11', 'b11']);
    }, byLocks));

  test('client-go: integration_tests/async_commit_test.go TestAsyncCommitLifecycleHooks: the hooks are called around the background work', async () =>
    withTxn(async ({ client }) => {
      const reported: string[] = [];
      const lifecycleHooks = { pre: () => reported.push('pre'), post: () => reported.push('post') };
      const txn = await client.begin({ lifecycleHooks });
      txn.put('a1', '1');
      txn.put('c1', '1');
      await txn.commit();
      expect(reported).toEqual(['pre']);
      await client.txn.backgroundIdle();
      expect(reported).toEqual(['pre', 'post']);
    }, byLocks));

  test.each([
    ['one phase', inOnePhase, ['a1']],
    ['locks', byLocks, ['a1', 'b1']],
  ])('commit by %s: a store that cannot meet max_commit_ts falls back to two-phase commit', async (_, options, keys) =>
    withTxn(async (on) => {
      const { client, setup } = on;
      setup.onSend = ({ command, request }) => {
        if (command.name === 'KvPrewrite') (request as { maxCommitTs: bigint }).maxCommitTs = 1n;
      };
      const txn = await written(client, ...keys);
      const { commitTs = 0n } = await txn.commit();
      expect(writes(on).slice(keys.length, keys.length + 1)).toEqual(['KvCommit']);
      expect(setup.requests<kvrpcpb.CommitRequest>('KvCommit')[0]?.useAsyncCommit).toBe(false);
      expect(await valueAt(client, 'a1', commitTs)).toBe('a11');
    }, options),
  );

  test.each(['commit', 'rollback'] as const)(
    'after a prewrite without a response, the retry waits for a newer lock, and the %s of its holder decides the outcome',
    async (how) =>
      withTxn(async ({ setup, cluster, client, other }) => {
        cluster.addFault({ method: 'KvPrewrite', on: 'request', action: 'drop', times: 1 });
        const txn = await written(client, 'a1');
        const committing = txn.commit().catch((error: unknown) => error);
        const younger = await other.begin({ mode: 'pessimistic' });
        await younger.lockKeys(['a1']);
        await setup.until(() => writes({ setup, cluster, client, other }).length > 1);
        await setup.sleep(100);
        younger.put('a1', 'theirs');
        await younger[how]();
        const reported = await committing;
        if (how === 'commit') expect(reported).toBeInstanceOf(WriteConflictError);
        else expect(reported).toMatchObject({ commitTs: expect.any(BigInt) });
        expect(await values(client, 'a1')).toEqual([how === 'commit' ? 'theirs' : 'a11']);
      }, inOnePhase),
  );

  test('a caller can inspect the commit timestamp, and reject it', async () =>
    withTxn(
      async (on) => {
        const seen: bigint[] = [];
        const acceptCommitTs = (commitTs: bigint): boolean => seen.push(commitTs) > 1;
        expect(await failure((await written(on.client, 'a1')).commit({ acceptCommitTs }))).toMatchObject({
          code: 'KEY_COMMIT_TS_TOO_LARGE',
        });
        const { commitTs } = await (await written(on.client, 'a1')).commit({ acceptCommitTs });
        expect(seen[1]).toBe(commitTs);
      },
      { txn: { asyncCommit: true, onePhaseCommit: true } },
    ));

  test('the schema check runs before anything is written, and bounds the commit timestamp', async () =>
    withTxn(async ({ client, setup }) => {
      const checked: bigint[] = [];
      const { commitTs = 0n } = await (
        await written(client, 'a1')
      ).commit({ checkSchema: (timestamp) => void checked.push(timestamp) });
      const [{ maxCommitTs } = { maxCommitTs: 0n }] = setup.prewrites();
      const [at = 0n] = checked;
      expect([checked.length, maxCommitTs - at, commitTs <= maxCommitTs]).toEqual([1, 2000n << 18n, true]);
      const changed = new Error('the table has changed');
      const rejected = await written(client, 'a1');
      const checkSchema = (): Promise<void> => Promise.reject(changed);
      expect(await failure(rejected.commit({ checkSchema }))).toBe(changed);
      expect([rejected.state, setup.prewrites().length]).toEqual(['rolledBack', 1]);
    }, inOnePhase));

  test('a commit with causal consistency requests no timestamp', async () =>
    withTxn(async ({ client, other, setup }) => {
      const txn = await client.begin({ causalConsistency: true });
      txn.put('a1', '1');
      await (await written(other, 'b1')).commit();
      const { commitTs } = await txn.commit();
      expect(setup.prewrites().at(-1)?.minCommitTs).toBe(txn.startTs + 1n);
      expect(commitTs).toBe(txn.startTs + 1n);
    }, inOnePhase));

  test('a commit with causal consistency lands above a lock request that may still arrive', async () =>
    withTxn(async ({ client, setup, cluster }) => {
      const txn = await client.begin({ mode: 'pessimistic', causalConsistency: true });
      txn.put('a1', '1');
      const fault = cluster.addFault({ method: 'KvPessimisticLock', on: 'request', action: 'drop' });
      // The second call takes a new timestamp, because the first one failed.
      for (let call = 0; call < 2; call += 1) await failure(txn.lockKeys(['a1'], { timeoutMs: 100 }));
      fault.remove();
      const lost = setup.requests<kvrpcpb.PessimisticLockRequest>('KvPessimisticLock').at(-1);
      expect(lost?.forUpdateTs).toBeGreaterThan(txn.startTs);
      expect((await txn.commit()).commitTs).toBeGreaterThan(lost?.forUpdateTs ?? 0n);
    }, inOnePhase));
});
