import { commands, kvrpcpb } from '@tikv-client/kvproto';
import type { DeepPartial } from '@tikv-client/kvproto';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { TxnClient, textOf, utf8 } from './txn-client.js';
import type { Pending } from './txn-client.js';

type LockFields = DeepPartial<kvrpcpb.PessimisticLockRequest>;
type Reply = kvrpcpb.PessimisticLockResponse;

const later = { isFirstLock: false } as const;
const force = { wakeUpMode: kvrpcpb.PessimisticLockWakeUpMode.WakeUpModeForceLock } as const;

let txn: TxnClient;

beforeEach(async () => {
  txn = await TxnClient.start();
});

afterEach(() => txn.close());

const sharing = (keys: readonly string[], more: LockFields = {}): LockFields => ({
  mutations: keys.map((key) => ({ op: kvrpcpb.Op.SharedPessimisticLock, key: utf8(key) })),
  primaryLock: utf8('p'),
  ...more,
});

const share = (keys: readonly string[], startTs: bigint, more: LockFields = {}): Promise<Reply> =>
  txn.lock(keys, startTs, sharing(keys, more));

const sendShare = (keys: readonly string[], startTs: bigint, more: LockFields = {}): Pending<Reply> =>
  txn.sendLock(keys, startTs, sharing(keys, more));

const rollBack = async (key: string, startVersion: bigint): Promise<void> => {
  await txn.call(commands.KVPessimisticRollback, key, { keys: [utf8(key)], startVersion, forUpdateTs: startVersion });
  await txn.sim.clock.advance(1);
};

const outcomeOf = ({ errors: [error] }: Reply): string => {
  if (error === undefined) return 'has it';
  const { locked, deadlock, conflict, abort } = error;
  if (deadlock !== undefined) return `deadlock with ${deadlock.lockTs}`;
  if (conflict !== undefined) return `conflict with ${conflict.conflictTs}`;
  if (locked === undefined) return abort;
  const holders = locked.sharedLockInfos.length > 0 ? locked.sharedLockInfos : [locked];
  return `locked by ${holders.map(({ lockVersion }) => lockVersion).join(', ')}`;
};

const outcome = ({ value }: Pending<Reply>): string => (value === undefined ? 'waits' : outcomeOf(value));

/** The cluster's locks with their holders, marked `shared` or `memory` where that applies. */
const locks = (): string[] =>
  txn.sim.cluster
    .locks()
    .map(({ key, lock, isShared, isInMemory }) =>
      [textOf(key), lock.startTs, ...(isShared ? ['shared'] : []), ...(isInMemory ? ['memory'] : [])].join(' '),
    );

describe('shared locks (§1.6)', () => {
  test('are persisted, one per holder, and survive a restart', async () => {
    expect(outcomeOf(await share(['k'], 20n))).toBe('has it');
    expect(outcomeOf(await share(['k'], 10n))).toBe('has it');
    await txn.lock(['m'], 10n);
    expect(locks()).toEqual(['k 10 shared', 'k 20 shared', 'm 10 memory']);
    await txn.sim.run(txn.sim.cluster.restartStore(txn.sim.region('k').leaderStoreId ?? 0n));
    await txn.sim.clock.advance(1000);
    expect(locks()).toEqual(['k 10 shared', 'k 20 shared']);
  });

  test('appear in the MVCC view of a key and on the status port', async () => {
    await share(['k'], 20n);
    await share(['k'], 10n);
    await txn.lock(['k'], 30n);
    const { lock, sharedLocks } = txn.sim.cluster.mvcc('k');
    expect(lock).toBeUndefined();
    expect([sharedLocks?.shrinkOnly, sharedLocks?.locks.map(({ startTs }) => startTs)]).toEqual([true, [10n, 20n]]);
    const leader = txn.sim.region('k').leaderStoreId;
    const address = txn.sim.cluster.stores.find(({ id }) => id === leader)?.statusAddress ?? '';
    const response = await txn.sim.run(txn.sim.network.http(address, { url: '/debug/mvcc?key=k' }));
    expect(JSON.parse(typeof response?.body === 'string' ? response.body : '')).toMatchObject({
      keys: [{ lock: null, shared_locks: { shrink_only: true, locks: [{ startTs: '10' }, { startTs: '20' }] } }],
    });
  });

  test('an exclusive request is first rejected and closes the key to new holders, then waits for the last holder', async () => {
    await share(['k'], 10n);
    await share(['k'], 20n);
    const began = txn.sim.clock.now();
    expect(outcomeOf(await txn.lock(['k'], 30n, { waitTimeout: 0n }))).toBe('locked by 10, 20');
    expect(txn.sim.clock.now() - began).toBeLessThan(100);
    const exclusive = txn.sendLock(['k'], 30n);
    const newcomer = sendShare(['k'], 40n);
    await txn.sim.clock.advance(5);
    await rollBack('k', 10n);
    await txn.sim.clock.advance(50);
    expect([outcome(exclusive), outcome(newcomer)]).toEqual(['waits', 'waits']);
    await rollBack('k', 20n);
    expect([outcome(exclusive), outcome(newcomer)]).toEqual(['conflict with 20', 'waits']);
    await txn.sim.clock.advance(20);
    expect(outcome(newcomer)).toBe('conflict with 20');
  });

  test("the last holder's commit wakes waiters with its commit timestamp", async () => {
    await share(['k'], 10n);
    await txn.lock(['k'], 30n);
    const exclusive = txn.sendLock(['k'], 30n);
    const { DO_PESSIMISTIC_CHECK } = kvrpcpb.PrewriteRequest_PessimisticAction;
    await txn.prewrite({ k: '' }, 10n, {
      mutations: [{ op: kvrpcpb.Op.SharedLock, key: utf8('k') }],
      primaryLock: utf8('p'),
      forUpdateTs: 10n,
      pessimisticActions: [DO_PESSIMISTIC_CHECK],
    });
    await txn.commit(['k'], 10n, 35n);
    await txn.sim.clock.advance(1);
    expect(exclusive.value?.errors[0]?.conflict).toMatchObject({ conflictTs: 10n, conflictCommitTs: 35n });
  });

  test('consecutive shared waiters are woken together, and the others later', async () => {
    await txn.lock(['k'], 10n);
    const waiting = [sendShare(['k'], 20n), sendShare(['k'], 30n), txn.sendLock(['k'], 40n), sendShare(['k'], 50n)];
    await txn.sim.clock.advance(5);
    await rollBack('k', 10n);
    expect(waiting.map(outcome)).toEqual(['conflict with 10', 'conflict with 10', 'waits', 'waits']);
    await txn.sim.clock.advance(20);
    expect(waiting.map(outcome).slice(2)).toEqual(['conflict with 10', 'conflict with 10']);
  });

  test('a wait that times out reports all holders', async () => {
    await share(['k'], 10n);
    await share(['k'], 20n);
    await txn.lock(['k'], 30n);
    const exclusive = txn.sendLock(['k'], 30n, { waitTimeout: 100n });
    await txn.sim.clock.advance(110);
    expect(outcome(exclusive)).toBe('locked by 10, 20');
    expect(exclusive.value?.errors[0]?.locked?.lockVersion).toBe(0n);
  });

  test('GetLockWaitInfo reports one entry with wait_for_txn 0 for a waiter, however many holders there are', async () => {
    await share(['k'], 10n);
    await share(['k'], 20n);
    await txn.lock(['k'], 30n);
    txn.sendLock(['k'], 30n);
    await txn.sim.clock.advance(5);
    const { entries } = await txn.call(commands.GetLockWaitInfo, 'k', {});
    expect(entries.map((entry) => [entry.txn, entry.waitForTxn])).toEqual([[30n, 0n]]);
  });

  test('a resumed force-lock request that finds the key shared gets an error and leaves the key open to new holders', async () => {
    await txn.lock(['k'], 10n);
    const shared = sendShare(['k'], 20n);
    const forced = txn.sendLock(['k'], 30n, force);
    await txn.sim.clock.advance(5);
    await rollBack('k', 10n);
    expect([outcome(shared), outcome(forced)]).toEqual(['conflict with 10', 'waits']);
    await share(['k'], 20n, { forUpdateTs: 21n });
    await txn.sim.clock.advance(20);
    expect(outcome(forced)).toBe('locked by 20');
    expect(txn.sim.cluster.mvcc('k').sharedLocks?.shrinkOnly).toBe(false);
  });

  test('a force-lock request that waits for a shared key gets it once the last holder has left', async () => {
    await share(['k'], 10n);
    expect(outcomeOf(await txn.lock(['k'], 30n, { ...force, waitTimeout: 0n }))).toBe('locked by 10');
    const forced = txn.sendLock(['k'], 30n, force);
    await txn.sim.clock.advance(5);
    await rollBack('k', 10n);
    expect(outcome(forced)).toBe('has it');
    expect(locks()).toEqual(['k 30 memory']);
  });

  test('a region-wide resolve handles a key with more holders than fit into one step', async () => {
    const sharers = Array.from({ length: 300 }, (_, index) => BigInt(index + 10));
    for (const startTs of sharers) await share(['k'], startTs);
    await txn.call(commands.KvResolveLock, 'k', {
      txnInfos: sharers.slice(1).map((startTs) => ({ txn: startTs, status: 0n })),
    });
    expect(locks()).toEqual(['k 10 shared']);
  });

  test('a request for both kinds of lock persists all of them', async () => {
    await txn.lock(['j', 'k'], 10n, {
      mutations: [
        { op: kvrpcpb.Op.PessimisticLock, key: utf8('j') },
        { op: kvrpcpb.Op.SharedPessimisticLock, key: utf8('k') },
      ],
    });
    expect(locks()).toEqual(['j 10', 'k 10 shared']);
  });
});

describe('deadlocks over shared locks', () => {
  test('a waiter on a shared key waits for all its holders', async () => {
    await share(['k'], 10n);
    await share(['k'], 20n);
    await txn.lock(['c'], 30n);
    await txn.lock(['k'], 30n, later);
    const exclusive = txn.sendLock(['k'], 30n, later);
    await txn.sim.clock.advance(5);
    for (const startTs of [10n, 20n]) {
      expect(outcomeOf(await txn.lock(['c'], startTs, { ...later, waitTimeout: 0n }))).toBe('deadlock with 30');
    }
    expect(outcome(exclusive)).toBe('waits');
  });

  test('a request for the shared key can close the cycle, and then waits for none of the holders', async () => {
    await share(['k'], 10n);
    await share(['k'], 20n);
    await txn.lock(['c'], 30n);
    await txn.lock(['k'], 30n, later);
    const waiting = txn.sendLock(['c'], 20n, later);
    await txn.sim.clock.advance(5);
    expect(outcomeOf(await txn.lock(['k'], 30n, { ...later, waitTimeout: 0n }))).toBe('deadlock with 20');
    // No stale edge remains that would make this a cycle.
    expect(outcomeOf(await txn.lock(['c'], 10n, { ...later, waitTimeout: 50n }))).toBe('locked by 30');
    expect(outcome(waiting)).toBe('waits');
  });

  test('an upgrade to an exclusive lock waits for its own shared lock until it times out, and is not reported as a deadlock', async () => {
    await share(['k'], 10n);
    await txn.lock(['k'], 10n, later);
    expect(outcomeOf(await txn.lock(['k'], 10n, { ...later, waitTimeout: 50n }))).toBe('locked by 10');
  });
});
