import { TikvError } from '@tikv-client/errors';
import type { TikvErrorCode } from '@tikv-client/errors';
import { EtcdError } from '@tikv-client/etcd-client';
import type { EtcdErrorKind } from '@tikv-client/etcd-client';
import { fieldsOf } from '../story/show.js';

/** The faults that have struck so far: none, only other processes or the cluster, or the process itself. */
export type Exposure = 'none' | 'indirect' | 'direct';

/** A call can time out because of any fault, for example behind the locks of a crashed process. */
const afterAnyFault = new Set<TikvErrorCode | EtcdErrorKind>([
  'DEADLINE_EXCEEDED',
  'RETRIES_EXHAUSTED',
  'UNDETERMINED',
  'KEY_LOCKED',
  'KEY_TXN_ABORTED',
  'noLeader',
  'unavailable',
]);

/** Only a process that was itself away loses its connections, leases and transactions. */
const afterOwnFault = new Set<TikvErrorCode | EtcdErrorKind>([
  'PD',
  'RPC',
  'KEY_WRITE_CONFLICT',
  'KEY_READ_CONFLICT',
  'KEY_RETRYABLE',
  'KEY_TXN_NOT_FOUND',
  'KEY_COMMIT_TS_TOO_LARGE',
  'leaseLost',
  'leaseNotFound',
  'lockLost',
]);

const maxDepth = 8;

/** Returns whether `error` is a client's error that the faults explain. */
export function isExplained(error: unknown, exposure: Exposure): boolean {
  if (exposure === 'none' || !(error instanceof TikvError)) return false;
  const code = error instanceof EtcdError ? error.kind : error.code;
  return afterAnyFault.has(code) || (exposure === 'direct' && afterOwnFault.has(code));
}

/** Returns whether `error` matches, or wraps only errors that do. A failed cleanup thus cannot hide an assertion. */
export function stemsFrom(error: unknown, matches: (error: unknown) => boolean, depth = 0): boolean {
  if (matches(error)) return true;
  if (error === undefined || depth === maxDepth) return false;
  const inner = wrappedErrors(fieldsOf(error));
  return inner.length > 0 && inner.every((one) => stemsFrom(one, matches, depth + 1));
}

function wrappedErrors(error: Readonly<Record<string, unknown>>): readonly unknown[] {
  if (error['name'] === 'AssertionError') return [];
  if ('suppressed' in error) return [error['error'], error['suppressed']];
  return Array.isArray(error['errors']) ? error['errors'] : [error['cause']];
}
