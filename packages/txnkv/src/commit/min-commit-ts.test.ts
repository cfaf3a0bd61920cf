import { SimulatedClock } from '@tikv-client/runtime';
import { describe, expect, test } from 'vitest';
import type { CommitMode } from '../request/prewrite.js';
import { prewriteRequest } from '../request/prewrite.js';
import { defaultTxnSettings } from '../request/txn-settings.js';
import { MemBuffer } from '../state/membuffer/mem-buffer.js';
import { TransactionCore } from '../state/transaction-core.js';

describe('client-go: integration_tests/prewrite_test.go', () => {
  test('TestSetMinCommitTSInAsyncCommit: min_commit_ts is above start_ts and for_update_ts, and at least the minCommitTs of the commit mode', () => {
    const startTs = 1000n << 18n;
    const core = new TransactionCore({
      startTs,
      mode: 'pessimistic',
      buffer: new MemBuffer(defaultTxnSettings),
      assertionLevel: 0,
      hooks: {},
      policy: { asyncCommit: true, onePhaseCommit: true, causalConsistency: false, checkInPrewrite: false },
      clock: new SimulatedClock(),
      ageMs: 0,
    });
    const least = (mode: CommitMode): bigint => {
      const batch = { mutations: [], locked: [], lockTimes: [], secondaries: [], txnSize: 1n, lockTtlMs: 1n };
      return prewriteRequest(core, { ...batch, mode }).minCommitTs;
    };
    const async = (minCommitTs: bigint): CommitMode => ({
      kind: 'async',
      minCommitTs,
      maxCommitTs: 0n,
      asyncNext: true,
    });
    expect([least({ kind: '2pc' }), least(async(0n))]).toEqual([startTs + 1n, startTs + 1n]);
    core.forUpdateTs = startTs + (5n << 18n);
    expect(least(async(startTs + 1n))).toBe(core.forUpdateTs + 1n);
    expect(least(async(startTs + (10n << 18n)))).toBe(startTs + (10n << 18n));
  });
});
