import { expect, test } from 'vitest';
import { flags as raftFlags } from '../../../packages/etcd-raft/src/cli/flags.js';
import { flagTable } from '../../../packages/etcd-tikv/src/cli/flags.js';

test('etcd-tikv accepts every flag of etcd-raft, with the same syntax', () => {
  const kinds = Object.entries(raftFlags).map(([name, { kind }]) => [name, { kind }]);
  expect(flagTable.flags).toMatchObject(Object.fromEntries(kinds));
});
