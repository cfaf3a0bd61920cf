import { expect, test } from 'vitest';
import { corruptMembers, everyMember } from './compare-hashes.js';

const of = (member: bigint, hash: number, compactRevision = 5) => ({ member, hash, revision: 9, compactRevision });

test.each([
  ['members that agree', [of(1n, 7), of(2n, 7), of(3n, 7)], 3, []],
  ['one member with another hash', [of(1n, 7), of(2n, 7), of(3n, 8)], 3, [3n]],
  ['the checking member with another hash', [of(1n, 8), of(2n, 7), of(3n, 7)], 3, [1n]],
  ['two that differ while the third is down', [of(1n, 7), of(2n, 8)], 3, [everyMember]],
  ['three different hashes', [of(1n, 7), of(2n, 8), of(3n, 9)], 3, [everyMember]],
  ['one that is compacted to another revision', [of(1n, 7), of(2n, 8, 6), of(3n, 7)], 3, []],
  ['a single member', [of(1n, 7)], 1, []],
])('%s', (_, [own, ...others], memberCount, corrupt) => {
  expect(corruptMembers(own!, others, memberCount)).toEqual(corrupt);
});
