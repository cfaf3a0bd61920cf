import { expect, test } from 'vitest';
import { compareFrontEnds } from './front-end-differences.js';

const compare = (theirs: string, ours: string): ReturnType<typeof compareFrontEnds> =>
  compareFrontEnds(new Map([['scenario', theirs]]), new Map([['scenario', ours]]));
const noHashes = '! Unimplemented: etcd-tikv does not serve hashes';

test('a listed difference passes and is counted', () => {
  const { verdicts, notes } = compare('> Maintenance.HashKV\n{hash:*}', `> Maintenance.HashKV\n${noHashes}`);
  expect(verdicts).toMatchObject([{ outcome: 'passed' }]);
  expect(notes).toEqual([
    'etcd-tikv equals etcd in 0 of 1 scenarios',
    'etcd-tikv differs in 1 responses: hashes are not served',
  ]);
});

test.each([
  ['another error', '> Maintenance.HashKV\n{hash:*}', '> Maintenance.HashKV\n! Internal'],
  ['the same error for another request', '> KV.Range\n{}', `> KV.Range\n${noHashes}`],
  [
    'a later request',
    '> Maintenance.Hash\n{}\n> KV.Range\n{count:1}',
    `> Maintenance.Hash\n${noHashes}\n> KV.Range\n{}`,
  ],
  ['a missing request', '> KV.Put\n{}\n> KV.Range\n{}', '> KV.Put\n{}'],
  ['a missing member', '> Cluster.MemberList\n{name:"m0"} {name:"m1"}', '> Cluster.MemberList\n{name:"m0"}'],
  [
    'another status field',
    '> Maintenance.Status\n{a:1 dbSizeQuota:2147483648}',
    '> Maintenance.Status\n{a:2 dbSizeQuota:-1}',
  ],
])('a listed difference does not excuse %s', (_, theirs, ours) => {
  expect(compare(theirs, ours).verdicts).toMatchObject([{ outcome: 'failed' }]);
});
