import { encodeBytes } from '@tikv-client/codec';
import { commands, kvrpcpb } from '@tikv-client/kvproto';
import { afterEach, expect, test } from 'vitest';
import { TxnClient, utf8 } from './txn-client.js';
import type { EmbeddedClusterOptions } from '../../src/index.js';

const { Op } = kvrpcpb;
const key = utf8('a');
const force = { wakeUpMode: kvrpcpb.PessimisticLockWakeUpMode.WakeUpModeForceLock };
/** The shortest records that TiKV parses: a type, for a lock an empty primary key, and a start timestamp. */
const lockRecord = Uint8Array.of(0x50, 0, 5);
const writeRecord = Uint8Array.of(0x50, 5);

let txn: TxnClient;
afterEach(() => txn.close());

/** Leaves a pessimistic lock of transaction 10 on a key that the transaction has committed. */
async function lockOverCommit(more = {}): Promise<void> {
  await txn.put({ a: '1' }, 10n, 20n);
  expect((await txn.lock(['a'], 10n, { forUpdateTs: 30n, ...more })).errors).toEqual([]);
}

const rawPut = (cf: string, at: Uint8Array, value: Uint8Array): Promise<kvrpcpb.RawPutResponse> =>
  txn.call(commands.RawPut, 'a', { cf, key: at, value });

type Row = [title: string, command: string, cause: string, send: () => Promise<unknown>, EmbeddedClusterOptions?];

const noKeys = 'write lock is expected';

const rows: Row[] = [
  ...(['6.5', '7.1', '7.5'] as const).map((version): Row => [
    `a pessimistic rollback without keys on ${version}`,
    'KVPessimisticRollback',
    noKeys,
    () => txn.call(commands.KVPessimisticRollback, 'a', { startVersion: 10n, forUpdateTs: 10n }),
    { version },
  ]),
  ['an empty prewrite', 'KvPrewrite', noKeys, () => txn.call(commands.KvPrewrite, 'a', { startVersion: 10n })],
  ['an empty flush', 'KvFlush', noKeys, () => txn.call(commands.KvFlush, 'a', { startTs: 10n, generation: 1n })],
  ['an empty lock request', 'KvPessimisticLock', noKeys, () => txn.call(commands.KvPessimisticLock, 'a', {})],
  ['an empty commit', 'KvCommit', noKeys, () => txn.call(commands.KvCommit, 'a', { commitVersion: 20n })],
  ['an empty rollback', 'KvBatchRollback', noKeys, () => txn.call(commands.KvBatchRollback, 'a', {})],
  [
    'an empty secondary check',
    'KvCheckSecondaryLocks',
    noKeys,
    () => txn.call(commands.KvCheckSecondaryLocks, 'a', {}),
  ],
  ['an empty atomic batch put', 'RawBatchPut', noKeys, () => txn.call(commands.RawBatchPut, 'a', { forCas: true })],
  [
    'an empty atomic batch delete',
    'RawBatchDelete',
    noKeys,
    () => txn.call(commands.RawBatchDelete, 'a', { forCas: true }),
  ],
  ['a delete in lock', 'RawDelete', 'memcomparable', () => txn.call(commands.RawDelete, 'a', { key, cf: 'lock' })],
  [
    'an atomic batch delete in lock',
    'RawBatchDelete',
    'memcomparable',
    () => txn.call(commands.RawBatchDelete, 'a', { keys: [key], cf: 'lock', forCas: true }),
  ],
  ['a put of a lock record', 'RawPut', 'memcomparable', () => rawPut('lock', key, lockRecord)],
  ['a put of a write record', 'RawPut', 'memcomparable', () => rawPut('write', utf8('a12345678'), writeRecord)],
  [
    'a swap to a lock record',
    'RawCompareAndSwap',
    'memcomparable',
    () => txn.call(commands.RawCompareAndSwap, 'a', { key, cf: 'lock', value: lockRecord, previousNotExist: true }),
  ],
  [
    'puts in write that differ in the last 8 bytes',
    'RawBatchPut',
    'same row',
    () => {
      const pairs = ['a00000001', 'a00000002'].map((one) => ({ key: utf8(one), value: key }));
      return txn.call(commands.RawBatchPut, 'a', { pairs, cf: 'write' });
    },
  ],
  ['a TTL read without TTL', 'RawGetKeyTTL', 'non-ttl store', () => txn.call(commands.RawGetKeyTTL, 'a', { key })],
  [
    'a shared lock before 8.5',
    'KvPessimisticLock',
    'TiKV 8.1.2 has no shared locks',
    () => txn.lock(['a'], 10n, { mutations: [{ op: Op.SharedPessimisticLock, key }] }),
    { version: '8.1' },
  ],
  ['a put as a lock', 'KvPessimisticLock', 'mismatch Op', () => txn.lock(['a'], 10n, { mutations: [{ key }] })],
  [
    'a rollback as a mutation',
    'KvPrewrite',
    'mismatch Op',
    () => txn.prewrite({ a: '' }, 10n, { mutations: [{ op: Op.Rollback, key }] }),
  ],
  [
    'one key twice',
    'KvFlush',
    'same key',
    () => txn.call(commands.KvFlush, 'a', { mutations: [{ key }, { key }], startTs: 10n, generation: 1n }),
  ],
  [
    'keys without a transaction',
    'KvResolveLock',
    'start',
    () => txn.call(commands.KvResolveLock, 'a', { keys: [key] }),
  ],
  [
    'a buffer read of a pessimistic lock',
    'KvBufferBatchGet',
    'lock of type pessimistic',
    () => txn.lock(['a'], 10n).then(() => txn.call(commands.KvBufferBatchGet, 'a', { keys: [key], version: 10n })),
  ],
  [
    'a rollback of a lock over its commit',
    'KvBatchRollback',
    'txn record found but not expected',
    () => lockOverCommit().then(() => txn.call(commands.KvBatchRollback, 'a', { keys: [key], startVersion: 10n })),
  ],
  [
    'the expiry of a lock over its commit',
    'KvCheckTxnStatus',
    'txn record found but not expected',
    async () => {
      await lockOverCommit();
      return txn.call(commands.KvCheckTxnStatus, 'a', {
        primaryKey: key,
        lockTs: 10n,
        currentTs: await txn.issuedTs(),
      });
    },
  ],
  [
    'a check of a secondary lock over its commit',
    'KvCheckSecondaryLocks',
    'txn record found but not expected',
    () =>
      lockOverCommit().then(() => txn.call(commands.KvCheckSecondaryLocks, 'a', { keys: [key], startVersion: 10n })),
  ],
  [
    'a rollback of a shared primary',
    'KvBatchRollback',
    'its own primary',
    async () => {
      await txn.lock(['a'], 10n, { mutations: [{ op: Op.SharedPessimisticLock, key }] });
      return txn.call(commands.KvBatchRollback, 'a', { keys: [key], startVersion: 10n });
    },
  ],
  [
    'a scan with a huge limit',
    'KvScan',
    'memory allocation',
    () => txn.call(commands.KvScan, 'a', { limit: 2 ** 32 - 1, version: 5n }),
  ],
  [
    'a lock scan with a huge limit',
    'KvScanLock',
    'memory allocation',
    () => txn.prewrite({ a: '1' }, 10n).then(() => txn.call(commands.KvScanLock, 'a', { limit: 2 ** 32 - 1 })),
  ],
  [
    'a priority above 16',
    'KvGet',
    'override_priority 17',
    () =>
      txn.get('a', 5n, {
        resourceControlContext: kvrpcpb.ResourceControlContext.fromPartial({ overridePriority: 17n }),
      }),
  ],
  ['an import', 'KvImport', 'not implemented', () => txn.sim.call(commands.KvImport, 1n, {})],
];

test.each(rows)('%s fails with its cause and is recorded as a panic', async (_title, command, cause, send, ...more) => {
  txn = await TxnClient.start({ stores: 1, ...more[0] });
  const response = await send();
  const [violation, ...others] = txn.sim.cluster.violations();
  expect([violation?.kind, violation?.command, others]).toEqual(['panic', command, []]);
  expect(violation?.message).toContain(cause);
  const { error, errors } = response as { error?: string | kvrpcpb.KeyError; errors?: kvrpcpb.KeyError[] };
  expect(typeof error === 'string' ? error : (error ?? errors?.[0])?.abort).toContain(violation?.message);
  expect(await txn.read('z', 5n)).toBeUndefined();
});

test('a completed transaction without an outcome is recorded as a panic', async () => {
  txn = await TxnClient.start({ stores: 1 });
  await txn.sim.call(commands.BroadcastTxnStatus, 1n, { txnStatus: [{ startTs: 10n, isCompleted: true }] });
  expect(txn.sim.cluster.violations()).toMatchObject([{ kind: 'panic', command: 'BroadcastTxnStatus' }]);
});

test('requests that TiKV survives are served', async () => {
  txn = await TxnClient.start({ stores: 1 });
  const responses = [
    await rawPut('lock', utf8('b'), utf8('no record')),
    await rawPut('lock', utf8('b'), lockRecord.subarray(0, 2)),
    await rawPut('write', utf8('short'), writeRecord),
    await rawPut('default', utf8('b12345678'), writeRecord),
    await txn.call(commands.RawDelete, 'a', { key, cf: 'write' }),
    await txn.call(commands.RawDelete, 'a', { key: encodeBytes(key), cf: 'lock' }),
    await txn.call(commands.RawDeleteRange, 'a', { startKey: key, endKey: utf8('c'), cf: 'lock' }),
  ];
  expect(responses.map(({ error }) => error).join('')).toBe('');
  // A force-lock request after its transaction's commit marks its lock as conflicting. TiKV tolerates such a lock.
  await lockOverCommit({ ...force, forUpdateTs: 10n });
  expect((await txn.call(commands.KvCheckSecondaryLocks, 'a', { keys: [key], startVersion: 10n })).commitTs).toBe(20n);
  expect(txn.sim.cluster.violations()).toEqual([]);
});
