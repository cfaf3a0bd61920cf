import { expect, test } from 'vitest';
import { World } from '../../test/world.js';
import type { Transaction } from 'tikv-client';
import type { TikvAccess } from '../read/tikv-access.js';
import { BatchTransactions } from './batch-transactions.js';

test('a transaction that was opened ahead is used if it is new enough, and is otherwise rolled back', () =>
  World.run(async (world) => {
    const { txn } = await world.tikv();
    const opened: Transaction[] = [];
    const tikv: TikvAccess = {
      snapshot: (options) => txn.snapshot(options),
      async begin(options) {
        opened.push(await txn.begin(options));
        return opened.at(-1)!;
      },
    };
    const stopping = new AbortController();
    const transactions = new BatchTransactions(tikv, stopping.signal);
    const prepare = async (): Promise<bigint> => {
      transactions.prepare(0n);
      await world.clock.sleep(100);
      return opened.at(-1)!.startTs;
    };
    const take = async (minTs: bigint): Promise<unknown> => {
      const taken = await transactions.take(minTs);
      await taken.txn.rollback();
      return [opened.indexOf(taken.txn), taken.isEarly];
    };
    await prepare();
    expect(await take(await prepare())).toEqual([0, true]);
    expect(await take((await prepare()) + 1n)).toEqual([2, false]);
    await prepare();
    stopping.abort();
    await prepare();
    expect(opened.map(({ state }) => state === 'active')).toEqual([false, false, false, false]);
  }));
