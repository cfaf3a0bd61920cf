import { kvrpcpb } from '@tikv-client/kvproto';
import { describe, expect, test } from 'vitest';
import { allowedProtocols } from './commit-mode.js';

const mutation = (key: Uint8Array, op: kvrpcpb.Op = kvrpcpb.Op.Put): kvrpcpb.Mutation => ({
  op,
  key,
  value: new Uint8Array(1),
  assertion: 0,
});
const keys = (count: number, length: number): kvrpcpb.Mutation[] =>
  Array.from({ length: count }, () => mutation(new Uint8Array(length)));
const all = { asyncCommit: true, onePhaseCommit: true };
const nothingAsked = { acceptCommitTs: undefined };

describe('commit protocols', () => {
  test.each([
    ['256 short keys', keys(256, 16), { async: true, onePhase: true }],
    ['257 keys', keys(257, 1), { async: false, onePhase: true }],
    ['4 KiB of keys', keys(2, 2048), { async: true, onePhase: true }],
    ['more than 4 KiB of keys', keys(2, 2049), { async: false, onePhase: true }],
    [
      'a check beside a write',
      [...keys(1, 1), mutation(new Uint8Array(1), kvrpcpb.Op.CheckNotExists)],
      { async: false, onePhase: true },
    ],
    ['a shared lock', [mutation(new Uint8Array(1), kvrpcpb.Op.SharedLock)], { async: false, onePhase: false }],
  ])('%s', (_name, mutations, protocols) => {
    expect(allowedProtocols({ mutations, primary: 0 }, all, nothingAsked)).toEqual(protocols);
  });

  test('the caller can disable either protocol, and acceptCommitTs disables both', () => {
    const plan = { mutations: keys(1, 1), primary: 0 };
    const neither = { async: false, onePhase: false };
    expect(allowedProtocols(plan, { asyncCommit: false, onePhaseCommit: false }, nothingAsked)).toEqual(neither);
    expect(allowedProtocols(plan, { ...all, asyncCommit: false }, nothingAsked)).toEqual({
      async: false,
      onePhase: true,
    });
    expect(allowedProtocols(plan, { ...all, onePhaseCommit: false }, nothingAsked)).toEqual({
      async: true,
      onePhase: false,
    });
    expect(allowedProtocols(plan, all, { acceptCommitTs: () => true })).toEqual(neither);
    expect(allowedProtocols({ ...plan, primary: -1 }, all, nothingAsked)).toEqual(neither);
  });
});
