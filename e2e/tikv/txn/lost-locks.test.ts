import type { RpcCall, RpcInterceptor, TikvClient, Transaction } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { failure, put, values, withTxn } from './txn-setup.js';

/** Removes all pessimistic locks, as a crash of their store does, and commits a new value. */
async function loseLockAndWrite(other: TikvClient): Promise<void> {
  await other.txn.resolveLocks({}, await other.pd.getTimestamp());
  await put(other, { k: 'theirs' });
}

/** Keeps the first lock request, to deliver it once more. */
function firstLockRequest(fate: 'delivered' | 'failed') {
  let first: RpcCall | undefined;
  let isDue = false;
  const interceptor: RpcInterceptor = {
    name: 'duplicate',
    async intercept(call, next) {
      if (first === undefined && call.command.name === 'KvPessimisticLock') {
        first = call;
        if (fate === 'failed') throw new Error('held up in the network');
      }
      if (isDue && first !== undefined) {
        isDue = false;
        await next(first);
      }
      return next(call);
    },
  };
  return { interceptor, deliverBeforeNextRequest: () => (isDue = true) };
}

describe('a lock that was lost while another transaction wrote its key', () => {
  test.each([true, false])('is not taken again by a later read, with fairLocking %s', async (fairLocking) =>
    withTxn(
      async ({ client, other }) => {
        const txn = await client.begin({ mode: 'pessimistic' });
        await txn.lockKeys(['k']);
        await loseLockAndWrite(other);
        expect((await failure(txn.getForUpdate('k'))).code).toBe('KEY_WRITE_CONFLICT');
        txn.put('k', 'ours');
        await failure(txn.commit());
        expect(await values(other, 'k')).toEqual(['theirs']);
      },
      { txn: { fairLocking } },
    ),
  );

  test.each([
    ['delivered', async (txn: Transaction) => txn.lockKeys(['k'])],
    ['failed', async (txn: Transaction) => failure(txn.lockKeys(['k']))],
  ] as const)(
    'is not restored by a late copy of a fair lock request (original: %s) that preceded a batchGetForUpdate',
    async (fate, lockFairly) =>
      withTxn(async ({ client, other }) => {
        const late = firstLockRequest(fate);
        const txn = await client.begin({ mode: 'pessimistic', interceptors: [late.interceptor] });
        await lockFairly(txn);
        await txn.batchGetForUpdate(['k', 'z']);
        await loseLockAndWrite(other);
        late.deliverBeforeNextRequest();
        txn.put('k', 'ours');
        expect((await failure(txn.commit())).message).toContain('PessimisticLockNotFound');
        expect(await values(other, 'k')).toEqual(['theirs']);
      }),
  );
});
