import { commands } from '@tikv-client/kvproto';
import { expect, test } from 'vitest';
import { TxnClient, utf8 } from './txn-client.js';

test('a commit that is being replicated writes its key again after UnsafeDestroyRange', async () => {
  const txn = await TxnClient.start({ replicationDelay: { minMs: 20, maxMs: 20 } });
  const { sim } = txn;
  await sim.clock.advance(200);
  await txn.prewrite({ b: '1' }, 10n);
  const committing = txn.send(commands.KvCommit, 'b', { keys: [utf8('b')], startVersion: 10n, commitVersion: 20n });
  await sim.clock.advance(5);
  for (const { id } of sim.cluster.stores) {
    await sim.call(commands.UnsafeDestroyRange, id, { startKey: utf8('a'), endKey: utf8('c') });
  }
  expect(sim.cluster.mvcc('b')).toMatchObject({ lock: undefined, writes: [] });
  await sim.run(committing);
  expect(await txn.read('b', 30n)).toBe('1');
  await txn.close();
});
