import { cdcpb } from '@tikv-client/kvproto';
import { expect, test } from 'vitest';
import { errorVerdict, retryDelayMs } from './error-verdict.js';

test.each(['notLeader', 'epochNotMatch', 'regionNotFound', 'serverIsBusy', 'congested', 'duplicateRequest'])(
  '%s is retried',
  (name) => {
    expect(errorVerdict(cdcpb.Error.fromPartial({ [name]: {} }), 'store:1')).toBe(name);
  },
);

test('an unknown error, as from a newer store, is retried', () => {
  expect(errorVerdict(cdcpb.Error.fromPartial({}), 'store:1')).toBe('regionNotFound');
});

test.each([
  [{ clusterIdMismatch: { current: 1n, request: 2n } }, { code: 'CLUSTER_MISMATCH', expected: 2n, actual: 1n }],
  [{ compatibility: { requiredVersion: '6.2.0' } }, { code: 'SERVER', address: 'store:1' }],
])('%o ends the feed', (error, expected) => {
  expect(errorVerdict(cdcpb.Error.fromPartial(error), 'store:1')).toMatchObject(expected);
});

test.each([
  ['notLeader', 1, 0, 5],
  ['notLeader', 3, 1, 40],
  ['streamEnded', 5000, 1, 2000],
  ['congested', 1, 0, 500],
  ['serverIsBusy', 9, 1, 10_000],
] as const)('%s, failure %d, jitter %d: waits %d ms', (reason, failures, jitter, ms) => {
  expect(retryDelayMs(reason, failures, jitter)).toBe(ms);
});
