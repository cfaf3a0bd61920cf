import { DeadlineExceededError } from '@tikv-client/errors';
import { kvrpcpb } from '@tikv-client/kvproto';
import { afterEach, describe, expect, test } from 'vitest';
import type { Answer, Seen } from './scripted-stores.js';
import { ScriptedStores, lockInfo, text, utf8 } from './scripted-stores.js';

const { Action, Op } = kvrpcpb;
const maxTs = 2n ** 64n - 1n;

type Check = (request: kvrpcpb.CheckTxnStatusRequest, times: number) => object;

function stores(check: Check, other: (seen: Seen) => Answer = () => ({}), splits = ['m']): ScriptedStores {
  let times = 0;
  return new ScriptedStores(splits, (seen) => {
    if (seen.command !== 'KvCheckTxnStatus') return other(seen);
    times += 1;
    return check(seen.request as unknown as kvrpcpb.CheckTxnStatusRequest, times);
  });
}

let made: ScriptedStores | undefined;
afterEach(async () => {
  await made?.background.close();
  made = undefined;
});

async function write(on: ScriptedStores, locks: kvrpcpb.LockInfo[], more: object = {}): Promise<{ ttlMs: number }> {
  made = on;
  return on.run(on.components.resolver.resolveForWrite(locks, 0n, { ...on.context(), ...more }));
}

function requests(on: ScriptedStores, command: string): Seen['request'][] {
  return on.seen.filter((one) => one.command === command).map(({ request }) => request);
}

const keysOf = (request: Seen['request'] | undefined): (string | undefined)[] =>
  (request?.keys as Uint8Array[] | undefined)?.map((key) => text(key)) ?? [];

describe('writers', () => {
  test('live locks: returns the shortest remaining TTL, and cleans up nothing', async () => {
    const on = stores(({ lockTs }) => ({ lockTtl: lockTs % 2n === 0n ? 5000n : 2000n }));
    const start = on.ago(1000) & ~1n;
    const result = await write(on, [
      lockInfo({ at: 'a', lockVersion: start }),
      lockInfo({ at: 'b', lockVersion: start + 1n }),
    ]);
    expect(result.ttlMs).toBeGreaterThan(990);
    expect(result.ttlMs).toBeLessThanOrEqual(1001);
    expect(on.commands()).toEqual(['KvCheckTxnStatus', 'KvCheckTxnStatus']);
  });

  test('client-go: integration_tests/lock_test.go TestBatchLiteResolveLocksByRegion: an expired transaction is checked once, and its keys are resolved together per region', async () => {
    const on = stores(() => ({ action: Action.TTLExpireRollback }));
    const startTs = on.ago(10_000);
    const at = ['a', 'b', 'x', 'p'].map((key) => lockInfo({ at: key, of: 'p', lockVersion: startTs }));
    expect(await write(on, at)).toEqual({ ttlMs: 0 });
    expect(on.commands()).toEqual(['KvCheckTxnStatus', 'KvResolveLock', 'KvResolveLock']);
    expect(requests(on, 'KvResolveLock').map(keysOf)).toEqual([
      ['a', 'b'],
      ['x', 'p'],
    ]);
    expect(on.seen[1]?.request).toMatchObject({ startVersion: startTs, commitVersion: 0n });
    expect(on.components.resolver.knownStatus(startTs)).toEqual({ kind: 'rolledBack' });
    expect(on.components.resolver.resolving()).toEqual([]);
  });

  test('a primary that was the only lock needs no separate clean-up', async () => {
    const on = stores(() => ({ action: Action.TTLExpireRollback }));
    await write(on, [lockInfo({ at: 'p', lockVersion: on.ago(10_000) })]);
    expect(on.commands()).toEqual(['KvCheckTxnStatus']);
  });

  test('a large transaction: one pass per region, not repeated in one call', async () => {
    const on = stores(() => ({ commitVersion: 77n }));
    const startTs = on.ago(10_000);
    const locks = ['a', 'b', 'x'].map((at) => lockInfo({ at, of: 'q', lockVersion: startTs, txnSize: 1000n }));
    await write(on, locks);
    expect(requests(on, 'KvResolveLock').map((request) => [request.commitVersion, keysOf(request)])).toEqual([
      [77n, []],
      [77n, []],
    ]);
  });

  test('client-go: internal/client/client_test.go TestCollapseResolveLock: calls that meet the same dead transaction share one pass over the region; keys are resolved for each', async () => {
    const on = stores(() => ({ commitVersion: 77n }));
    const startTs = on.ago(10_000);
    const call = async (txnSize: bigint): Promise<unknown> => {
      const locks = ['a', 'b', 'c'].map((at) => lockInfo({ at, of: 'q', lockVersion: startTs, txnSize }));
      return on.components.resolver.resolveForWrite(locks, 0n, on.context());
    };
    made = on;
    await on.run(Promise.all([call(1000n), call(1000n), call(1000n)]));
    expect(requests(on, 'KvResolveLock').map(keysOf)).toEqual([[]]);
    on.seen.length = 0;
    await on.run(Promise.all([call(1n), call(1n)]));
    expect(requests(on, 'KvResolveLock').map(keysOf)).toEqual([
      ['a', 'b', 'c'],
      ['a', 'b', 'c'],
    ]);
  });

  test('when a shared pass fails, a waiter runs the next, and none waits beyond its deadline', async () => {
    let passes = 0;
    const on = stores(
      () => ({ commitVersion: 77n }),
      ({ command }) => (command === 'KvResolveLock' && ++passes === 1 ? new Error('too late') : {}),
    );
    const lock = lockInfo({ at: 'a', of: 'q', lockVersion: on.ago(10_000), txnSize: 1000n });
    const call = async (more: object = {}): Promise<unknown> =>
      on.components.resolver.resolveForWrite([lock], 0n, { ...on.context(), ...more });
    made = on;
    const statuses = async (calls: Promise<unknown>[]): Promise<string[]> =>
      (await on.run(Promise.allSettled(calls))).map(({ status }) => status);
    expect(await statuses([call(), call(), call()])).toEqual(['rejected', 'fulfilled', 'fulfilled']);
    expect(passes).toBe(2);
    const slow = call();
    // The status is cached by now, so the call waits only for the shared pass, which takes one millisecond.
    await expect(on.run(call({ deadline: on.clock.monotonic() + 0.5 }))).rejects.toThrow(DeadlineExceededError);
    await on.run(slow);
    expect(passes).toBe(3);
  });

  test('client-go: integration_tests/lock_test.go TestNewLockZeroTTL: a TTL of 0 forces unconditional resolution', async () => {
    const on = stores((_, times) =>
      times === 1 ? { error: { txnNotFound: {} } } : { action: Action.LockNotExistRollback },
    );
    const startTs = on.now();
    await write(on, [lockInfo({ at: 'a', of: 'p', lockVersion: startTs, lockTtl: 0n })]);
    expect(requests(on, 'KvCheckTxnStatus')).toMatchObject([
      { currentTs: maxTs, rollbackIfNotExist: false, verifyIsPrimary: true },
      { currentTs: maxTs, rollbackIfNotExist: true },
    ]);
    expect(on.commands().at(-1)).toBe('KvResolveLock');
  });

  test('client-go: integration_tests/lock_test.go TestCheckTxnStatusNoWait: an absent primary is waited for while the lock is live, and rolled back once it has expired', async () => {
    const young = stores(({ rollbackIfNotExist }, times) =>
      times < 4 || rollbackIfNotExist ? { error: { txnNotFound: {} } } : { lockTtl: 3000n },
    );
    const { ttlMs } = await write(young, [lockInfo({ at: 'a', of: 'p', lockVersion: young.now() })]);
    expect(ttlMs).toBeGreaterThan(2000);
    expect(requests(young, 'KvCheckTxnStatus').map(({ rollbackIfNotExist }) => rollbackIfNotExist)).toEqual([
      false,
      false,
      false,
      false,
    ]);
    const old = stores(({ rollbackIfNotExist }) =>
      rollbackIfNotExist ? { action: Action.LockNotExistRollback } : { error: { txnNotFound: {} } },
    );
    expect(await write(old, [lockInfo({ at: 'a', of: 'p', lockVersion: old.ago(10_000) })])).toEqual({ ttlMs: 0 });
    expect(old.commands()).toEqual(['KvCheckTxnStatus', 'KvCheckTxnStatus', 'KvResolveLock']);
  });

  test('an absent primary of a young pessimistic lock: the lock counts as alive', async () => {
    const on = stores(() => ({ error: { txnNotFound: {} } }));
    const lock = lockInfo({ at: 'a', of: 'p', lockVersion: on.now(), lockType: Op.PessimisticLock });
    expect((await write(on, [lock])).ttlMs).toBeGreaterThan(2000);
    expect(requests(on, 'KvCheckTxnStatus')).toMatchObject([{ resolvingPessimisticLock: true }]);
  });

  test('pessimistic locks are rolled back by key or in the whole region, and a primary by the status check', async () => {
    const on = stores(() => ({ action: Action.TTLExpirePessimisticRollback }));
    const startTs = on.ago(10_000);
    const lockType = Op.PessimisticLock;
    const locks = ['a', 'b', 'p'].map((at) =>
      lockInfo({ at, of: 'p', lockVersion: startTs, lockType, lockForUpdateTs: at === 'a' ? 9n : 0n }),
    );
    await write(on, locks);
    expect(requests(on, 'KVPessimisticRollback')).toMatchObject([
      { startVersion: startTs, forUpdateTs: 9n, keys: [utf8('a')] },
      { forUpdateTs: maxTs, keys: [utf8('b')] },
    ]);
    on.seen.length = 0;
    await write(on, locks, { pessimisticRegionResolve: true });
    expect(requests(on, 'KVPessimisticRollback')).toMatchObject([
      { keys: [utf8('a')], forUpdateTs: 9n },
      { keys: [], forUpdateTs: 9n },
      { keys: [utf8('b')], forUpdateTs: maxTs },
      { keys: [utf8('p')], forUpdateTs: maxTs },
      { keys: [], forUpdateTs: maxTs },
    ]);
  });

  test.each([
    ['names a key that is not the primary', { error: { primaryMismatch: { lockInfo: {} } } }],
    ['names a key without lock and record', { action: Action.LockNotExistDoNothing }],
  ])(
    'a pessimistic lock that %s is removed alone, as its transaction may have another primary',
    async (_name, answer) => {
      const on = stores(() => answer);
      const startTs = on.ago(10_000);
      const left = lockInfo({
        at: 'a',
        of: 'p',
        lockVersion: startTs,
        lockType: Op.PessimisticLock,
        lockForUpdateTs: 9n,
      });
      await write(on, [left], { pessimisticRegionResolve: true });
      expect(requests(on, 'KVPessimisticRollback')).toMatchObject([{ keys: [utf8('a')], forUpdateTs: 9n }]);
    },
  );

  test('client-go: integration_tests/lock_test.go TestCheckTxnStatusSentToSecondary: a pessimistic lock with a wrong primary is rolled back; a prewrite lock with one is an error', async () => {
    const on = stores(() => ({ error: { primaryMismatch: { lockInfo: {} } } }));
    const startTs = on.ago(10_000);
    await write(on, [lockInfo({ at: 'a', of: 'p', lockVersion: startTs, lockType: Op.PessimisticLock })]);
    expect(on.commands()).toEqual(['KvCheckTxnStatus', 'KVPessimisticRollback']);
    await expect(write(on, [lockInfo({ at: 'a', of: 'p', lockVersion: startTs })])).rejects.toMatchObject({
      code: 'SERVER',
    });
  });

  test('client-go: integration_tests/shared_lock_test.go TestResolveSharedLock: a shared lock is resolved as the list of its holders', async () => {
    const on = stores(({ lockTs }) => (lockTs === 1n ? { commitVersion: 5n } : { lockTtl: 3000n }));
    const inner = [1n, on.now()].map((lockVersion) => ({
      lockVersion,
      primaryLock: utf8('p'),
      lockType: Op.Lock,
      lockTtl: 3000n,
    }));
    const sharedLockInfos = inner.map((one) => kvrpcpb.LockInfo.fromPartial(one));
    const { ttlMs } = await write(on, [lockInfo({ at: 'a', lockType: Op.SharedLock, sharedLockInfos })]);
    expect(ttlMs).toBeGreaterThan(2000);
    expect(requests(on, 'KvResolveLock')).toMatchObject([{ startVersion: 1n, keys: [utf8('a')] }]);
  });

  test('a shared lock without holders is rejected', async () => {
    const on = stores(() => ({ commitVersion: 5n }));
    const shell = lockInfo({ at: 'a', lockType: Op.SharedLock });
    await expect(write(on, [shell])).rejects.toMatchObject({ code: 'SERVER' });
    expect(on.seen).toEqual([]);
  });

  test('sends to the regions of the primary and the locks, not to the region of the caller', async () => {
    const on = stores(() => ({ action: Action.TTLExpireRollback }));
    const startTs = on.ago(10_000);
    await write(on, [lockInfo({ at: 'a', of: 'b', lockVersion: startTs })], { region: on.regions[1] });
    expect(on.seen.map(({ command, region }) => [command, region])).toEqual([
      ['KvCheckTxnStatus', 1n],
      ['KvResolveLock', 1n],
    ]);
  });

  test('an abort ends the call with its reason', async () => {
    const on = stores(() => ({ error: { txnNotFound: {} } }));
    const abort = new AbortController();
    on.clock.setTimer(20, () => abort.abort(new Error('enough')));
    const work = write(on, [lockInfo({ at: 'a', of: 'p', lockVersion: on.now() })], { signal: abort.signal });
    await expect(work).rejects.toThrow('enough');
  });
});

describe('async commit', () => {
  const primary = (startTs: bigint, more: object = {}): object => ({
    lockTtl: 3000n,
    lockInfo: {
      key: utf8('p'),
      primaryLock: utf8('p'),
      lockVersion: startTs,
      useAsyncCommit: true,
      minCommitTs: 10n,
      secondaries: [utf8('a'), utf8('x')],
      ...more,
    },
  });
  const secondary = (key: string, startTs: bigint, minCommitTs: bigint, useAsyncCommit = true): object => ({
    locks: [{ key: utf8(key), lockVersion: startTs, useAsyncCommit, minCommitTs }],
  });

  test('client-go: integration_tests/async_commit_test.go TestCheckSecondaries: secondaries decide, then all keys are resolved', async () => {
    let startTs = 0n;
    const on = stores(
      () => primary(startTs),
      ({ command, request }) => {
        if (command !== 'KvCheckSecondaryLocks') return {};
        const key = keysOf(request)[0] ?? '';
        return secondary(key, startTs, key === 'a' ? 20n : 15n);
      },
    );
    startTs = on.ago(10_000);
    const locks = ['a', 'x'].map((at) => lockInfo({ at, of: 'p', lockVersion: startTs, useAsyncCommit: true }));
    expect(await write(on, locks)).toEqual({ ttlMs: 0 });
    expect(on.commands()).toEqual([
      'KvCheckTxnStatus',
      'KvCheckSecondaryLocks',
      'KvCheckSecondaryLocks',
      'KvResolveLock',
      'KvResolveLock',
    ]);
    expect(requests(on, 'KvResolveLock').map((request) => [request.commitVersion, keysOf(request)])).toEqual([
      [20n, ['a']],
      [20n, ['x', 'p']],
    ]);
    expect(on.components.resolver.knownStatus(startTs)).toEqual({ kind: 'committed', commitTs: 20n });
  });

  test('client-go: txnkv/txnlock/lock_resolver_test.go TestLockResolverCache: the outcome from the secondaries is cached, and they are not checked again', async () => {
    let startTs = 0n;
    const on = stores(
      () => primary(startTs),
      ({ command, request }) =>
        command === 'KvCheckSecondaryLocks' ? secondary(keysOf(request)[0] ?? '', startTs, 20n) : {},
    );
    startTs = on.ago(10_000);
    const at = (key: string): kvrpcpb.LockInfo =>
      lockInfo({ at: key, of: 'p', lockVersion: startTs, useAsyncCommit: true });
    await write(on, [at('a')]);
    expect(on.commands()).toContain('KvCheckSecondaryLocks');
    on.seen.length = 0;
    expect(await write(on, [at('b')])).toEqual({ ttlMs: 0 });
    expect(on.commands()).toEqual(['KvResolveLock']);
    expect(requests(on, 'KvResolveLock')).toMatchObject([{ commitVersion: 20n, keys: [utf8('b')] }]);
  });

  test('an unexpired lock is waited for, and its secondaries are not checked', async () => {
    const on = stores(({ lockTs }) => primary(lockTs));
    const lock = lockInfo({ at: 'a', of: 'p', lockVersion: on.now(), useAsyncCommit: true });
    expect((await write(on, [lock])).ttlMs).toBeGreaterThan(2000);
    expect(on.commands()).toEqual(['KvCheckTxnStatus']);
  });

  test('client-go: integration_tests/lock_test.go TestCheckLocksFallenBackFromAsyncCommit: the primary is checked again, as a 2PC lock', async () => {
    const on = stores(
      ({ forceSyncCommit, lockTs }) => (forceSyncCommit ? { action: Action.TTLExpireRollback } : primary(lockTs)),
      ({ command, request }) =>
        command === 'KvCheckSecondaryLocks'
          ? secondary(keysOf(request)[0] ?? '', request.startVersion as bigint, 0n, false)
          : {},
    );
    const startTs = on.ago(10_000);
    expect(await write(on, [lockInfo({ at: 'a', of: 'p', lockVersion: startTs, useAsyncCommit: true })])).toEqual({
      ttlMs: 0,
    });
    expect(requests(on, 'KvCheckTxnStatus').map(({ forceSyncCommit }) => forceSyncCommit)).toEqual([false, true]);
    expect(on.components.resolver.knownStatus(startTs)).toEqual({ kind: 'rolledBack' });
    expect(requests(on, 'KvResolveLock')).toMatchObject([{ commitVersion: 0n, keys: [utf8('a')] }]);
  });

  test('the status of a transaction is rolled back if a secondary is missing', async () => {
    const on = stores(
      ({ lockTs }) => primary(lockTs),
      ({ command }) => (command === 'KvResolveLock' ? {} : { commitTs: 0n }),
    );
    made = on;
    const status = await on.run(on.components.resolver.getTxnStatus(utf8('p'), on.ago(10_000), 0n, on.context()));
    expect(status).toEqual({ kind: 'rolledBack' });
    expect(requests(on, 'KvCheckTxnStatus')).toMatchObject([{ rollbackIfNotExist: true }]);
  });
});

describe('readers', () => {
  test('client-go: integration_tests/lock_test.go TestResolveLocksForRead: learn which locks to ignore and which to read as committed, and leave the clean-up to the background', async () => {
    const outcomes: Record<string, object> = {
      '1': { commitVersion: 50n },
      '2': { commitVersion: 51n },
      '3': { action: Action.TTLExpireRollback },
      '4': { lockTtl: 3000n, action: Action.MinCommitTSPushed },
    };
    const on = stores(({ lockTs }) => outcomes[String(lockTs)] ?? {});
    made = on;
    const locks = [1n, 2n, 3n, 4n].map((lockVersion) => lockInfo({ at: `a${lockVersion}`, of: 'p', lockVersion }));
    const found = await on.run(on.components.resolver.resolveForRead(locks, 50n, on.context()));
    expect(found).toEqual({ ttlMs: 0, resolved: [2n, 3n, 4n], committed: [1n] });
    expect(on.commands()).not.toContain('KvResolveLock');
    await on.run(on.background.idle());
    expect(requests(on, 'KvResolveLock').map((request) => [request.startVersion, keysOf(request)])).toEqual([
      [1n, ['a1']],
      [2n, ['a2']],
      [3n, ['a3']],
    ]);
    expect(requests(on, 'KvCheckTxnStatus').every(({ callerStartTs }) => callerStartTs === 50n)).toBe(true);
  });

  test('client-go: integration_tests/lock_test.go TestBatchLiteResolveLocksForReadIgnoresInlineCleanupError: a failed clean-up does not fail the read, in the background or inline', async () => {
    const on = stores(
      () => ({ commitVersion: 50n }),
      () => ({ error: { abort: 'no' } }),
    );
    made = on;
    const locks = [lockInfo({ at: 'a', of: 'p', lockVersion: 1n })];
    expect(await on.run(on.components.resolver.resolveForRead(locks, 50n, on.context()))).toMatchObject({
      committed: [1n],
    });
    await on.run(on.background.idle());
    await on.background.close();
    expect(await on.run(on.components.resolver.resolveForRead(locks, 50n, on.context()))).toMatchObject({
      committed: [1n],
    });
    expect(requests(on, 'KvResolveLock')).toHaveLength(2);
  });

  test('close cancels a clean-up in progress', async () => {
    const on = stores(
      () => ({ commitVersion: 50n }),
      () => 'regroup',
    );
    made = on;
    const locks = [lockInfo({ at: 'a', of: 'p', lockVersion: 1n })];
    await on.run(on.components.resolver.resolveForRead(locks, 50n, on.context()));
    expect(on.background.size).toBe(1);
    await on.run(on.background.close());
    expect(on.background.size).toBe(0);
  });
});
