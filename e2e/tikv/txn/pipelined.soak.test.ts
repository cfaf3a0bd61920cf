import type { kvrpcpb } from '@tikv-client/kvproto';
import type { BeginPipelinedOptions, CallOptions, PipelinedTransaction, TikvClient } from 'tikv-client';
import { KeyExistsError, WriteConflictError } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { failure, put, text, values, withTxn } from './txn-setup.js';
import type { TxnSetup } from './txn-setup.js';

/** Ten keys of any size trigger a flush, and about thirty fill the buffer. */
const small = { flushKeys: 10, flushBytes: 1, maxBufferedBytes: 10_000 };

const flushes = (setup: TxnSetup): kvrpcpb.FlushRequest[] => setup.requests<kvrpcpb.FlushRequest>('KvFlush');

async function fill(txn: PipelinedTransaction, from: number, to: number, value = 'v'): Promise<void> {
  for (let at = from; at < to; at += 1) await txn.put(nameOf(at), `${value}${at}`);
}

/** In one of three regions. */
function nameOf(at: number): string {
  return `${'abc'.charAt(at % 3)}${String(at).padStart(4, '0')}`;
}

async function quiet(client: TikvClient): Promise<void> {
  await client.txn.backgroundIdle();
}

describe('client-go: integration_tests/pipelined_memdb_test.go', () => {
  test('TestPipelinedAndFlush, TestPipelinedCommit: writes are flushed in generations, and become visible atomically', async () =>
    withTxn(async ({ setup, client, other, cluster }) => {
      const broadcasts = cluster.addFault({ method: 'BroadcastTxnStatus', on: 'request', action: 'delay', delayMs: 1 });
      const txn = await client.beginPipelined(small);
      await fill(txn, 0, 295);
      expect(txn.flushes).toBeGreaterThan(1);
      await setup.until(() => setup.locks().length > 0);
      expect(await values(other, nameOf(0))).toEqual([undefined]);
      const { commitTs } = await txn.commit();
      const generations = new Set(flushes(setup).map(({ generation }) => generation));
      expect([...generations]).toEqual(Array.from({ length: txn.flushes }, (_, at) => BigInt(at + 1)));
      const [first] = flushes(setup);
      // The primary is flushed alone, before any lock that names it.
      expect([first?.mutations.length, text(first?.primaryKey)]).toEqual([1, text(txn.primaryKey)]);
      const snapshot = await other.snapshot({ timestamp: commitTs });
      expect(await snapshot.scan({ start: 'a', end: 'd' }, { limit: 1000 })).toHaveLength(295);
      await quiet(client);
      await quiet(other);
      expect(cluster.locks()).toEqual([]);
      // Two broadcasts per store: that it has committed, and that none of its locks is left.
      expect(broadcasts.taken).toBe(2 * cluster.stores.length);
    }));

  test('TestPipelinedFlushTrigger, TestPipelinedAdjustFlushCondition: a flush starts when both flushKeys and flushBytes are reached, or at maxBufferedBytes', async () =>
    withTxn(async ({ client }) => {
      const flushesAfter = async (keys: number, options: BeginPipelinedOptions): Promise<number> => {
        const txn = await client.beginPipelined(options);
        await fill(txn, 0, keys);
        const { flushes: count } = txn;
        await txn.rollback();
        return count;
      };
      const many = 2 ** 30;
      expect(await flushesAfter(9, { flushKeys: 10, flushBytes: 1, maxBufferedBytes: many })).toBe(0);
      expect(await flushesAfter(10, { flushKeys: 10, flushBytes: 1, maxBufferedBytes: many })).toBe(1);
      expect(await flushesAfter(10, { flushKeys: 10, flushBytes: many, maxBufferedBytes: many })).toBe(0);
      expect(await flushesAfter(1, { flushKeys: 10, flushBytes: many, maxBufferedBytes: 1 })).toBe(1);
    }));

  test('TestPipelinedFlushSkip: writes that accumulate during a flush go with the next one', async () =>
    withTxn(async ({ setup, client, cluster }) => {
      const slow = cluster.addFault({ method: 'KvFlush', on: 'request', action: 'delay', delayMs: 50 });
      const txn = await client.beginPipelined({ flushKeys: 10, flushBytes: 1, maxBufferedBytes: 2 ** 30 });
      await fill(txn, 0, 30);
      expect(txn.flushes).toBe(1);
      await setup.until(() => txn.flushes === 2 && txn.bufferedBytes === 0);
      expect(slow.taken).toBeGreaterThan(1);
      await txn.rollback();
    }));

  test('TestPipelinedMemDBBufferGet, TestPipelinedPrefetch: a transaction reads its own writes, whether buffered, in flight or flushed', async () =>
    withTxn(async ({ setup, client }) => {
      await put(client, { a0000: 'before', c9999: 'stored', b0001: 'before' });
      const txn = await client.beginPipelined(small);
      await fill(txn, 0, 30);
      await txn.delete(nameOf(1));
      await fill(txn, 30, 41, 'w');
      await txn.put(nameOf(2), 'last');
      await setup.until(() => txn.bufferedBytes < 200);
      const wanted = [nameOf(0), nameOf(1), nameOf(2), nameOf(40), 'c9999', 'd'];
      const expected = ['v0', undefined, 'last', 'w40', 'stored', undefined];
      expect((await txn.batchGet(wanted)).map(text)).toEqual(expected);
      expect(setup.requests('KvBufferBatchGet').length).toBeGreaterThan(0);
      expect(text(await txn.get(nameOf(5)))).toBe('v5');
      await txn.commit();
      expect(await values(client, ...wanted)).toEqual(expected);
    }));

  test('TestPipelinedFlushSize: a transaction reports the size of all its writes, flushed or not', async () =>
    withTxn(async ({ setup, client }) => {
      const txn = await client.beginPipelined(small);
      await fill(txn, 0, 10);
      expect(txn.written).toEqual({ keys: 10, bytes: 70 });
      await setup.until(() => txn.bufferedBytes === 0);
      await txn.put(nameOf(1), 'other');
      await txn.delete(nameOf(20));
      expect(txn.written).toEqual({ keys: 12, bytes: 85 });
      await txn.rollback();
    }));

  test('TestMemBufferBatchGetCache: a flushed value that was read and then overwritten returns the new value', async () =>
    withTxn(async ({ setup, client }) => {
      const txn = await client.beginPipelined(small);
      await fill(txn, 0, 10);
      await setup.until(() => txn.bufferedBytes === 0);
      expect((await txn.batchGet([nameOf(1), nameOf(2), 'z'])).map(text)).toEqual(['v1', 'v2', undefined]);
      await txn.put(nameOf(1), 'new');
      await txn.delete(nameOf(2));
      expect((await txn.batchGet([nameOf(1), nameOf(2)])).map(text)).toEqual(['new', undefined]);
      await fill(txn, 20, 28);
      await setup.until(() => txn.bufferedBytes === 0);
      expect((await txn.batchGet([nameOf(1), nameOf(2)])).map(text)).toEqual(['new', undefined]);
      await txn.rollback();
    }));

  test('TestResolveLockRace: readers that find the locks of a committing transaction see all of its writes or none', async () =>
    withTxn(async ({ client, other }) => {
      const txn = await client.beginPipelined(small);
      await fill(txn, 0, 120);
      const keys = Array.from({ length: 120 }, (_, at) => nameOf(at));
      const committing = txn.commit();
      const read = async (): Promise<number> => {
        const found = await (await other.snapshot()).batchGet(keys);
        return found.filter((value) => value !== undefined).length;
      };
      for (let round = 0; round < 5; round += 1) {
        for (const count of await Promise.all(Array.from({ length: 8 }, read))) expect([0, 120]).toContain(count);
      }
      await committing;
      expect(await read()).toBe(120);
    }));

  test('TestPipelinedFlushBlock: writes wait when too much has accumulated during a flush', async () =>
    withTxn(async ({ setup, client, cluster }) => {
      const txn = await client.beginPipelined(small);
      const fault = cluster.addFault({ method: 'KvFlush', on: 'request', action: 'delay', delayMs: 500 });
      await fill(txn, 0, 10);
      let written = 10;
      const writer = (async () => {
        for (; written < 400; written += 1) await txn.put(nameOf(written), 'x'.repeat(50));
      })();
      await setup.sleep(100);
      expect(written).toBeLessThan(40);
      expect(txn.bufferedBytes).toBeLessThan(2500);
      fault.remove();
      await writer;
      await txn.commit();
      expect(await values(client, nameOf(399))).toEqual(['x'.repeat(50)]);
    }));

  test('TestPipelinedRollback: a rollback discards all writes, flushed or not', async () =>
    withTxn(async ({ setup, client, cluster }) => {
      const txn = await client.beginPipelined(small);
      await fill(txn, 0, 35);
      await setup.until(() => setup.locks().length >= 10);
      await txn.rollback();
      await quiet(client);
      expect([txn.state, cluster.locks()]).toEqual(['rolledBack', []]);
      expect((await failure(txn.put('a', '1'))).code).toBe('INVALID_ARGUMENT');
      expect(await values(client, nameOf(0), nameOf(34))).toEqual([undefined, undefined]);
      expect(client.txn.debugSnapshot()).toMatchObject({ heartbeats: 0, openTransactions: 0 });
    }));

  test('TestPipelinedDMLFailedByPKRollback: the commit fails after a resolver has rolled the transaction back', async () =>
    withTxn(async ({ setup, client, other, cluster }) => {
      const txn = await client.beginPipelined(small);
      await fill(txn, 0, 20);
      await setup.until(() => setup.locks().length >= 10);
      await other.txn.resolveLocks({ start: 'a', end: 'd' }, await other.pd.getTimestamp());
      expect(await failure(txn.commit())).toBeInstanceOf(Error);
      expect(txn.state).toBe('rolledBack');
      await quiet(client);
      expect(cluster.locks()).toEqual([]);
      expect(await values(other, nameOf(0), nameOf(19))).toEqual([undefined, undefined]);
    }));
});

describe('pipelined transactions', () => {
  test('client-go: txnkv/transaction/2pc_test.go > TestMinCommitTsManager: it keeps raising its min_commit_ts while it runs, and commits above it', async () =>
    withTxn(
      async ({ setup, client, other }) => {
        const txn = await client.beginPipelined(small);
        await fill(txn, 0, 20);
        await setup.until(() => setup.requests('KvTxnHeartBeat').length >= 3);
        const promised = setup.requests<kvrpcpb.TxnHeartBeatRequest>('KvTxnHeartBeat').map((beat) => beat.minCommitTs);
        expect(promised).toEqual(promised.toSorted((a, b) => Number(a - b)));
        expect(promised[0]).toBeGreaterThan(txn.startTs);
        expect(await values(other, nameOf(0))).toEqual([undefined]);
        const { commitTs = 0n } = await txn.commit();
        expect(commitTs).toBeGreaterThan(promised.at(-1) ?? 0n);
      },
      { txn: { managedLockTtlMs: 1000 } },
    ));

  test('one that another client has rolled back finds out by its heartbeat, and writes no more', async () =>
    withTxn(
      async ({ setup, client, other, cluster }) => {
        const txn = await client.beginPipelined(small);
        await fill(txn, 0, 20);
        await setup.until(() => setup.locks().length >= 10 && txn.bufferedBytes < 200);
        await other.txn.resolveLocks({ start: 'a', end: 'd' }, await other.pd.getTimestamp());
        await setup.until(() => txn.state === 'rolledBack');
        expect((await failure(txn.put('a', '1'))).code).toBe('KEY_TXN_NOT_FOUND');
        await quiet(client);
        expect(cluster.locks()).toEqual([]);
      },
      { txn: { managedLockTtlMs: 1000 } },
    ));

  test('an insert of an existing key is reported by a later write, and fails the transaction', async () =>
    withTxn(async ({ setup, client }) => {
      await put(client, { [nameOf(3)]: 'there' });
      const txn = await client.beginPipelined(small);
      await txn.insert('a', '1');
      expect(await failure(txn.insert('a', '2'))).toBeInstanceOf(KeyExistsError);
      for (let at = 0; at < 10; at += 1) await txn.insert(nameOf(at), 'mine');
      await setup.until(() => txn.state !== 'active');
      expect(await failure(txn.put('z', '1'))).toBeInstanceOf(KeyExistsError);
      expect(await failure(txn.commit())).toBeInstanceOf(KeyExistsError);
      await quiet(client);
      expect(setup.locks()).toEqual([]);
      const again = await client.beginPipelined(small);
      await fill(again, 10, 30);
      await setup.until(() => again.bufferedBytes < 50);
      // Its own key, flushed long ago.
      await again.insert(nameOf(10), 'twice');
      expect(await failure(again.commit())).toBeInstanceOf(KeyExistsError);
    }));

  test.each(['abort', 'timeout', 'rollback', 'close'] as const)(
    'a flush that reaches its store after the %s leaves no lock',
    async (end) =>
      withTxn(async ({ setup, client, cluster }) => {
        const txn = await client.beginPipelined(small);
        await fill(txn, 0, 10);
        await setup.until(() => txn.bufferedBytes === 0);
        const late = cluster.addFault({ method: 'KvFlush', on: 'request', action: 'delay', delayMs: 700 });
        await fill(txn, 10, 20);
        await setup.until(() => late.taken === 3);
        if (end === 'rollback') await txn.rollback();
        else if (end === 'close') await client.close();
        else {
          const stop = new AbortController();
          const failed = failure(txn.commit({ timeoutMs: 100, signal: stop.signal }));
          if (end === 'abort') stop.abort();
          await failed;
        }
        await setup.sleep(1000);
        expect([txn.state, setup.locks()]).toEqual(['rolledBack', []]);
      }),
  );

  test('a conflict with a faster transaction fails it', async () =>
    withTxn(async ({ client, other }) => {
      const txn = await client.beginPipelined();
      await txn.put('a1', 'mine');
      await put(other, { a1: 'theirs' });
      expect(await failure(txn.commit())).toBeInstanceOf(WriteConflictError);
      expect(await values(other, 'a1')).toEqual(['theirs']);
      expect(await txn.outcome()).toEqual({ kind: 'rolledBack' });
    }));

  test('many consecutive writes yield to the event loop', async () =>
    withTxn(async ({ setup, client }) => {
      const txn = await client.beginPipelined();
      let turns = 0;
      const turn = (): void => {
        turns += 1;
        if (txn.state === 'active') setup.sim.clock.nextTurn(turn);
      };
      setup.sim.clock.nextTurn(turn);
      await fill(txn, 0, 2560);
      expect(turns).toBeGreaterThanOrEqual(9);
      await txn.rollback();
    }));

  test('a commit can wait for a timestamp, and reject one', async () =>
    withTxn(async ({ client, cluster }) => {
      const waiting = await client.beginPipelined(small);
      const later = waiting.startTs + (100n << 18n);
      await fill(waiting, 0, 30);
      const { commitTs = 0n } = await waiting.commit({ waitUntilTs: later });
      expect(commitTs).toBeGreaterThan(later);
      const refusing = await client.beginPipelined(small);
      await fill(refusing, 30, 60);
      const rejected = await failure(refusing.commit({ acceptCommitTs: (ts) => ts < later }));
      expect(rejected.name).toBe('CommitTsTooLargeError');
      await quiet(client);
      expect(cluster.locks()).toEqual([]);
      expect(await refusing.outcome()).toEqual({ kind: 'rolledBack' });
    }));

  test('one that has written nothing commits nothing', async () =>
    withTxn(async ({ setup, client }) => {
      const txn = await client.beginPipelined();
      expect(await txn.commit()).toEqual({ commitTs: undefined });
      expect(setup.sent).toHaveLength(0);
    }));

  test.each(['put', 'insert', 'delete'] as const)(
    'the wait of %s for buffer space ends at its timeout or abort, and the write is kept',
    async (method) =>
      withTxn(
        async ({ setup, client, cluster }) => {
          const keys = ['b-aborted', 'b-late', 'b-unlimited'];
          if (method === 'delete') await put(client, Object.fromEntries(keys.map((key) => [key, 'old'])));
          const txn = await client.beginPipelined({ ...small, maxBufferedBytes: 1 });
          const write = (key: string, options?: CallOptions): Promise<void> =>
            method === 'delete' ? txn.delete(key, options) : txn[method](key, 'new', options);
          cluster.addFault({ method: 'KvFlush', on: 'request', action: 'delay', delayMs: 900, times: 1 });
          await txn.put('a', 'first');

          const caller = new AbortController();
          const aborted = failure(write('b-aborted', { signal: caller.signal }));
          const reason = new Error('enough');
          caller.abort(reason);
          expect(await aborted).toBe(reason);
          const { clock } = setup.sim;
          const before = clock.monotonic();
          expect(await failure(write('b-late', { timeoutMs: 100 }))).toMatchObject({ code: 'DEADLINE_EXCEEDED' });
          expect(await failure(write('b-unlimited'))).toMatchObject({ code: 'DEADLINE_EXCEEDED' });
          expect(clock.monotonic() - before).toBeCloseTo(100 + 500);

          await txn.commit({ timeoutMs: 5000 });
          expect(await values(client, ...keys)).toEqual(keys.map(() => (method === 'delete' ? undefined : 'new')));
        },
        { timeoutMs: 500 },
      ),
  );

  test('a write with an aborted signal or invalid options is not made', async () =>
    withTxn(async ({ client }) => {
      const txn = await client.beginPipelined();
      const reason = new Error('enough');
      expect(await failure(txn.put('a', 'v', { signal: AbortSignal.abort(reason) }))).toBe(reason);
      expect((await failure(txn.put('a', 'v', { timeoutMs: 0 }))).message).toContain('timeoutMs');
      expect((await failure(txn.put('a', 'v', { ttl: 1 } as object))).message).toContain('options.ttl');
      expect([txn.state, txn.written.keys]).toEqual(['active', 0]);
    }));

  test('the wait for its post-commit work ends at its timeout or abort, and the work continues', async () =>
    withTxn(async ({ setup, client, cluster }) => {
      cluster.addFault({ method: 'KvResolveLock', on: 'request', action: 'delay', delayMs: 2000 });
      const txn = await client.beginPipelined(small);
      await fill(txn, 0, 30);
      await txn.commit();
      expect(await failure(client.txn.backgroundIdle({ timeoutMs: 100 }))).toMatchObject({ code: 'DEADLINE_EXCEEDED' });
      const caller = new AbortController();
      const aborted = failure(client.txn.backgroundIdle({ signal: caller.signal }));
      caller.abort();
      expect(await aborted).toBe(caller.signal.reason);
      await quiet(client);
      expect(setup.locks()).toEqual([]);
    }));

  test('incompatible options are rejected by name', async () =>
    withTxn(async ({ client }) => {
      for (const name of ['mode', 'asyncCommit', 'onePhaseCommit', 'startTs', 'assertionLevel']) {
        const options = { [name]: 'pessimistic' } as object;
        expect((await failure(client.beginPipelined(options))).message).toContain(`options.${name}`);
      }
      expect((await failure(client.beginPipelined({ throttleRatio: 1 }))).message).toContain('options.throttleRatio');
      expect((await failure(client.beginPipelined({ flushKeys: 0 }))).message).toContain('options.flushKeys');
    }));
});
