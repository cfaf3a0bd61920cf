import { kvrpcpb } from '@tikv-client/kvproto';
import { UndeterminedError } from 'tikv-client';
import type { RpcCall } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { failure, put, text, values, withTxn } from './txn-setup.js';
import type { TxnSetup } from './txn-setup.js';

type DeposalError = 'regionNotFound' | 'staleCommand';

/** Deposes the leader that commits the first request of `command`. `onRetry` runs before each later request. */
function depose(
  setup: TxnSetup,
  command: string,
  error: DeposalError,
  onRetry?: () => Promise<void> | undefined,
): void {
  let first: RpcCall | undefined;
  setup.hold = (call) => {
    if (call.command.name !== command) return undefined;
    if (first !== undefined) return onRetry?.();
    first = call;
    setup.cluster.deposeAfterCommit(call.target.storeId, error);
    return undefined;
  };
}

function setAllBusy({ cluster }: TxnSetup, busy: boolean): undefined {
  for (const { id } of cluster.stores) cluster.setStoreBusy(id, busy);
}

const protocols = [
  { mode: '2pc', command: 'KvCommit', options: {} },
  { mode: '1pc', command: 'KvPrewrite', options: { onePhaseCommit: true } },
  { mode: 'async', command: 'KvPrewrite', options: { asyncCommit: true } },
] as const;

describe.each(['regionNotFound', 'staleCommand'] as const)('a committed write that fails with %s', (error) => {
  test.each(protocols)('$mode: the retry finds the commit', ({ mode, command, options }) =>
    withTxn(async ({ setup, client, other }) => {
      const txn = await client.begin(options);
      txn.put('a1', 'v');
      depose(setup, command, error);
      expect(await txn.commit()).toMatchObject({ mode });
      expect(setup.requests(command).length).toBeGreaterThan(1);
      expect(await values(other, 'a1')).toEqual(['v']);
    }),
  );

  test.each(protocols)('$mode: rejections of all retries leave the outcome undetermined', ({ command, options }) =>
    withTxn(async ({ setup, client, other }) => {
      const txn = await client.begin(options);
      txn.put('a1', 'v');
      depose(setup, command, error, () => setAllBusy(setup, true));
      expect(await failure(txn.commit({ timeoutMs: 1500 }))).toBeInstanceOf(UndeterminedError);
      setup.hold = undefined;
      setAllBusy(setup, false);
      expect(await txn.outcome()).toMatchObject({ kind: 'committed' });
      expect(await values(other, 'a1')).toEqual(['v']);
    }),
  );

  test('an increment counts once and is undetermined', () =>
    withTxn(
      async ({ setup, client }) => {
        depose(setup, 'RawCompareAndSwap', error);
        expect(await failure(client.raw.increment('count', 1n))).toBeInstanceOf(UndeterminedError);
        expect(text(await client.raw.get('count'))).toBe('1');
      },
      { raw: { atomic: true } },
    ));
});

describe('a key error for the retry of a one-phase commit that succeeded', () => {
  test('does not prove a rollback when its key was only checked', () =>
    withTxn(async ({ setup, client, other }) => {
      const txn = await client.begin({ onePhaseCommit: true });
      txn.insert('a1', 'gone again');
      txn.delete('a1');
      txn.put('a2', 'v');
      depose(setup, 'KvPrewrite', 'staleCommand', () => {
        setup.hold = undefined;
        return put(other, { a1: 'theirs' });
      });
      const error = await failure(txn.commit());
      expect(error).toMatchObject({ name: 'UndeterminedError', cause: { name: 'WriteConflictError' } });
      expect(await txn.outcome()).toMatchObject({ kind: 'committed' });
    }));

  test('does not prove a rollback when the storage engine failed', () =>
    withTxn(async ({ setup, client }) => {
      const txn = await client.begin({ onePhaseCommit: true });
      txn.put('a1', 'v');
      const ioError = kvrpcpb.PrewriteResponse.fromPartial({ errors: [{ abort: 'Error(Engine(IoError))' }] });
      depose(setup, 'KvPrewrite', 'staleCommand', () => void (setup.respond = () => ioError));
      expect(await failure(txn.commit())).toBeInstanceOf(UndeterminedError);
      setup.respond = undefined;
      expect(await txn.outcome()).toMatchObject({ kind: 'committed' });
    }));
});
