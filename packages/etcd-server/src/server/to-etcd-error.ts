import { ReplicationError } from '@tikv-client/replication';
import { StatusCode, StatusError } from '@tikv-client/transport';
import { Refusal, UndeterminedOutcome } from '../store/etcd-errors.js';

/** Converts a backend's error to the one that etcd's clients expect. Other errors are returned unchanged. */
export function toEtcdError(error: unknown): unknown {
  if (!(error instanceof ReplicationError)) return error;
  if (error.code === 'storage-failed') return new StatusError(StatusCode.UNAVAILABLE, `etcdserver: ${error.message}`);
  const reason = error.code === 'peer-unreachable' ? 'timeout' : error.code;
  return error.outcome === 'undetermined' ? new UndeterminedOutcome(reason) : new Refusal(reason);
}
