import { ReplicationError } from '@tikv-client/raft-node';
import { StatusCode, StatusError } from '@tikv-client/transport';
import { Refusal } from '../store/refusal.js';

/** What a caller is told when a member could not do what its services asked of it. */
export function toEtcdError(error: unknown): unknown {
  if (!(error instanceof ReplicationError)) return error;
  if (error.code === 'storage-failed') return new StatusError(StatusCode.UNAVAILABLE, `etcdserver: ${error.message}`);
  return new Refusal(error.code === 'peer-unreachable' ? 'timeout' : error.code);
}
