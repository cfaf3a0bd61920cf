import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { anonymous, StoreDriver } from '../../../test/store-driver.js';
import type { Command } from '../command.js';

const key = Buffer.from('a');
const put: Command = { kind: 'put', request: rpc.PutRequest.fromPartial({ key }), caller: anonymous };
const remove: Command = {
  kind: 'deleteRange',
  request: rpc.DeleteRangeRequest.fromPartial({ key }),
  caller: anonymous,
};
const compact = (revision: bigint): Command => ({
  kind: 'compact',
  request: { revision, physical: false },
  caller: anonymous,
});

test('members that compact at a revision without keys have equal hashes, even if one applies several compactions in a batch', async () => {
  const commands = [put, compact(2n), remove, compact(3n), put, compact(4n)];
  const steady = await StoreDriver.open();
  for (const command of commands) {
    await steady.applyAll([command]);
    await steady.store.compacted();
  }
  const late = await StoreDriver.open();
  await late.applyAll(commands);
  expect(await late.store.hashKeys(3n)).toEqual(await steady.store.hashKeys(3n));
});

test('a hash reflects the last completed compaction, not a pending one', async () => {
  const history = [put, put, remove, compact(2n)];
  const busy = await StoreDriver.open();
  await busy.applyAll(history);
  const hash = busy.store.hashKeys(0n);
  await busy.applyAll([compact(4n)]);
  const idle = await StoreDriver.open();
  await idle.applyAll(history);
  expect(await hash).toEqual(await idle.store.hashKeys(0n));
});
