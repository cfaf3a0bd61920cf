import { Refusal } from '@tikv-client/etcd-server/internal';
import { ReplicationError } from '@tikv-client/replication';
import { StatusCode, StatusError } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { decodeError, encodeError } from './wire-errors.js';

test.each([
  new Refusal('timeout'),
  new StatusError(StatusCode.INVALID_ARGUMENT, 'too large'),
  new ReplicationError('timeout', 'late', { outcome: 'not-applied' }),
])("the sequencer's error reaches a follower unchanged: %s", (error) => {
  expect(decodeError(encodeError(error))).toStrictEqual(error);
});

test('any other error keeps its message', () => {
  expect(decodeError(encodeError(new Error('bug')))).toStrictEqual(new StatusError(StatusCode.UNKNOWN, 'bug'));
});
