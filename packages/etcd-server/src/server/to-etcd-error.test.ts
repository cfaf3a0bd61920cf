import { ReplicationError } from '@tikv-client/replication';
import { StatusCode } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { Refusal, UndeterminedOutcome } from '../store/etcd-errors.js';
import { withPlainErrors } from './lock-service.js';
import { toEtcdError } from './to-etcd-error.js';

test.each([
  ['timeout', 'request timed out'],
  ['timeout-leader-lost', 'request timed out, possibly due to previous leader failure'],
  ['timeout-connection-lost', 'request timed out, possibly due to connection lost'],
  ['peer-unreachable', 'request timed out'],
  ['stopped', 'server stopped'],
] as const)('%s becomes a Refusal only if nothing was applied, and has the same status either way', (code, text) => {
  const undetermined = toEtcdError(new ReplicationError(code, 'failed'));
  const notApplied = toEtcdError(new ReplicationError(code, 'failed', { outcome: 'not-applied' }));
  expect(undetermined).toBeInstanceOf(UndeterminedOutcome);
  expect(undetermined).not.toBeInstanceOf(Refusal);
  expect(notApplied).toBeInstanceOf(Refusal);
  const status = { code: StatusCode.UNAVAILABLE, message: `etcdserver: ${text}` };
  expect([undetermined, notApplied]).toMatchObject([{ status }, { status }]);
});

test('the error of a request that was never proposed becomes a Refusal', () => {
  expect(toEtcdError(new ReplicationError('no-leader', 'failed'))).toBeInstanceOf(Refusal);
  expect(toEtcdError(new ReplicationError('timeout-not-proposed', 'failed'))).toBeInstanceOf(Refusal);
});

test('the lock service reports an undetermined outcome with the status code UNKNOWN, as etcd does', async () => {
  await expect(withPlainErrors(Promise.reject(new UndeterminedOutcome('timeout')))).rejects.toMatchObject({
    status: { code: StatusCode.UNKNOWN, message: 'etcdserver: request timed out' },
  });
});
