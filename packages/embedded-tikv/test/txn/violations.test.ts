import { commands, kvrpcpb } from '@tikv-client/kvproto';
import type { DeepPartial, errorpb } from '@tikv-client/kvproto';
import { afterEach, describe, expect, test } from 'vitest';
import { TxnClient, utf8 } from './txn-client.js';
import type { EmbeddedClusterOptions } from '../../src/index.js';

let txn: TxnClient;
afterEach(() => txn.close());

async function start(options: EmbeddedClusterOptions = {}): Promise<void> {
  txn = await TxnClient.start(options);
}

const key = utf8('a');
const newest = (1n << 64n) - 1n;
const insert = [{ op: kvrpcpb.Op.Insert, key, value: utf8('v') }];

type Send = (ts: bigint) => Promise<{ readonly regionError: errorpb.Error | undefined }>;

const withAllowance: [string, Send][] = [
  ['KvGet', (version) => txn.get('a', version)],
  ['KvBatchGet', (version) => txn.call(commands.KvBatchGet, 'a', { keys: [key], version })],
  ['KvBufferBatchGet', (version) => txn.call(commands.KvBufferBatchGet, 'a', { keys: [key], version })],
  ['KvScan', (version) => txn.call(commands.KvScan, 'a', { startKey: key, limit: 1, version })],
  ['KvPessimisticLock', (forUpdateTs) => txn.lock(['a'], 5n, { forUpdateTs, returnValues: true })],
  ['KvPrewrite', (ts) => txn.prewrite({ a: '' }, ts, { mutations: insert })],
  [
    'KvFlush',
    (startTs) => txn.call(commands.KvFlush, 'a', { mutations: insert, primaryKey: key, startTs, generation: 1n }),
  ],
];

const checkStatus = (more: DeepPartial<kvrpcpb.CheckTxnStatusRequest>): Promise<kvrpcpb.CheckTxnStatusResponse> =>
  txn.call(commands.KvCheckTxnStatus, 'a', { primaryKey: key, lockTs: 5n, ...more });

const exact: [string, Send][] = [
  ['KvCheckTxnStatus', (lockTs) => checkStatus({ lockTs })],
  ['KvCheckTxnStatus', (callerStartTs) => checkStatus({ callerStartTs })],
  ['KvCheckTxnStatus', (currentTs) => checkStatus({ currentTs })],
  ['KvCheckSecondaryLocks', (ts) => txn.call(commands.KvCheckSecondaryLocks, 'a', { keys: [key], startVersion: ts })],
  ['KvCleanup', (startVersion) => txn.call(commands.KvCleanup, 'a', { key, startVersion })],
  ['KvScanLock', (maxVersion) => txn.call(commands.KvScanLock, 'a', { maxVersion })],
];

const recorded = (): string[] => txn.sim.cluster.violations().map(({ kind, command }) => `${kind} ${command}`);

/** The commit timestamp of a one-phase commit, which lies just above `max_ts`. */
async function onePhaseCommitTs(): Promise<bigint> {
  return (await txn.prewrite({ other: '1' }, 6n, { tryOnePc: true })).onePcCommitTs;
}

describe('a timestamp that PD has not issued', () => {
  test.each(withAllowance)('is accepted within 60 s by %s, raises max_ts and is recorded', async (command, send) => {
    await start();
    const ts = txn.ts(30_000);
    expect((await send(ts)).regionError).toBeUndefined();
    expect(recorded()).toEqual([`timestampAhead ${command}`]);
    expect(await onePhaseCommitTs()).toBe(ts + 1n);
  });

  test.each(withAllowance)('is a panic beyond 60 s in %s', async (command, send) => {
    await start({ version: 'main' });
    const { regionError } = await send(txn.ts(90_000));
    expect(regionError?.message).toMatch(`${command} would panic a real TiKV: invalid max_ts update`);
    expect(recorded()).toEqual([`timestampAhead ${command}`, `panic ${command}`]);
    expect(await onePhaseCommitTs()).toBeLessThan(txn.ts(1));
  });

  test.each(exact)('is a panic in %s, which has no 60 s allowance (%#)', async (command, send) => {
    await start({ version: 'main' });
    expect((await send(txn.ts(1))).regionError?.message).toMatch('would panic a real TiKV: invalid max_ts update');
    expect(recorded()).toEqual([`timestampAhead ${command}`, `panic ${command}`]);
  });

  test('gets the 60 s allowance even in KvCheckTxnStatus when TiDB sends it', async () => {
    await start();
    const context = { requestOrigin: kvrpcpb.RequestOrigin.RequestOriginTiDB };
    expect((await checkStatus({ currentTs: txn.ts(30_000), context })).regionError).toBeUndefined();
    expect((await checkStatus({ currentTs: txn.ts(90_000), context })).regionError).toBeDefined();
  });

  test('is an error on 8.5', async () => {
    await start({ version: '8.5' });
    const { regionError } = await checkStatus({ currentTs: txn.ts(1) });
    expect(regionError?.message).toMatch(/^invalid max_ts update: \d+ exceeds the limit \d+$/);
    expect(recorded()).toEqual(['timestampAhead KvCheckTxnStatus']);
  });

  test.each(['6.5', '7.1', '7.5', '8.1'] as const)('is accepted and recorded on %s', async (version) => {
    await start({ version });
    const currentTs = txn.ts(3_600_000);
    expect((await checkStatus({ currentTs })).regionError).toBeUndefined();
    expect(recorded()).toEqual(['timestampAhead KvCheckTxnStatus']);
    expect(await onePhaseCommitTs()).toBe(currentTs + 1n);
  });

  test('is accepted and recorded while the store cannot confirm it with PD', async () => {
    await start();
    txn.sim.cluster.setPdLeaderless(true);
    expect((await checkStatus({ currentTs: txn.ts(1) })).regionError).toBeUndefined();
    expect(recorded()).toEqual(['timestampAhead KvCheckTxnStatus']);
  });

  test('is recorded even if it is a commit timestamp that a store has computed', async () => {
    await start({ stores: 1 });
    const commitTs = await onePhaseCommitTs();
    await txn.get('a', commitTs - 1n);
    expect(recorded()).toEqual([]);
    await txn.get('a', commitTs);
    expect(recorded()).toEqual(['timestampAhead KvGet']);
  });

  test('is not a violation in a field that does not raise max_ts, or as 2^64 - 1', async () => {
    await start();
    const ts = txn.ts(3_600_000);
    await txn.get('a', newest);
    await txn.get('a', ts, { staleRead: true });
    await checkStatus({ callerStartTs: newest, currentTs: newest });
    await txn.lock(['b'], 5n, { forUpdateTs: ts });
    await txn.put({ c: '1' }, 7n, ts);
    expect(recorded()).toEqual([]);
    expect(await onePhaseCommitTs()).toBeLessThan(txn.ts(1));
  });
});

test('the cluster keeps the first 100 violations of each kind until clearViolations()', async () => {
  await start({ stores: 1 });
  for (let i = 0; i < 101; i += 1) await txn.get('a', txn.ts(30_000));
  await txn.sim.call(commands.UnsafeDestroyRange, 1n, { startKey: key });
  expect(recorded()).toHaveLength(101);
  expect(txn.sim.cluster.violations().at(-1)).toEqual({
    kind: 'panic',
    storeId: 1n,
    command: 'UnsafeDestroyRange',
    message: 'UnsafeDestroyRange would panic a real TiKV: a range to destroy needs a start and an end',
  });
  txn.sim.cluster.clearViolations();
  await txn.get('a', txn.ts(30_000));
  expect(recorded()).toEqual(['timestampAhead KvGet']);
});
