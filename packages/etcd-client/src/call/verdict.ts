import { StatusCode, describeStatus } from '@tikv-client/http2';
import type { Status } from '@tikv-client/http2';
import { EtcdError, kindOfText } from './etcd-error.js';
import { isInterruption, isRejection, isTransient } from './etcd-messages.js';

/**
 * The classification of a failed attempt.
 *
 * - `refuse`: it was not executed, and is not retried automatically.
 * - `again`: it was not executed, and can be retried on any member.
 * - `unknown`: it may have been executed.
 * - `fault`: it may have been executed, and a retry would fail in the same way.
 * - `authenticate`: it was not executed, because it lacked a valid token.
 */
export interface Verdict {
  readonly kind: 'refuse' | 'again' | 'unknown' | 'fault' | 'authenticate';
  readonly reason: EtcdError;
  /** With `authenticate` or `again`: users or roles changed while the request was in flight. That can recur on a retry. */
  readonly isOvertaken?: boolean;
  /** With `again`: the member is a learner, so only another member can serve the request. */
  readonly isLearner?: boolean;
  /** With `unknown`: the client cancelled the call, because it has found a better connection to the same address. */
  readonly isMoved?: boolean;
}

/** The status of a call that should be repeated on the new connection to its address. */
export const movedStatus: Status = {
  code: StatusCode.UNAVAILABLE,
  message: 'the member failed a health check, and the client has moved to a new connection',
};

/** Raft did not accept the proposal. */
const proposalDropped = 'raft proposal dropped';
/** Errors of a member that is stopping, and of a proxy that has given up, which have no prefix. */
const bareInterruption = /^(?:raft: stopped|context (?:canceled|deadline exceeded))$/;
/**
 * Errors for a missing or invalid token. A client that connected before authentication was enabled gets "user name is
 * empty".
 */
const badToken = ['invalid auth token', 'user name is empty'];
/** Users or roles have changed since the request was authorised. */
const staleAuthRevision = 'revision of auth store is old';
/** grpc-go's error for a request that it rejected before any service saw it. */
const requestTooLong = 'grpc: received message larger than max';

/**
 * Classifies a status that is not OK. `hasUser` is whether this client can fetch a token.
 *
 * A request counts as not executed only with proof: it was not sent, or the message or the code is that of a rejection.
 */
export function judgeStatus(status: Status, endpoint: string, hasUser: boolean): Verdict {
  const { code, message, unsent } = status;
  const text = message.startsWith('etcdserver: ') ? message : describeStatus(status);
  const reason = (fallback: EtcdError['kind']): EtcdError => {
    const kind = kindOfText(message);
    const fields = { kind: kind === 'other' ? fallback : kind, message: text, endpoint, grpcCode: code };
    return new EtcdError(fields, { trace: false });
  };
  if (status === movedStatus) return { kind: 'unknown', reason: reason('unavailable'), isMoved: true };
  if (badToken.some((words) => message.includes(words))) {
    return { kind: hasUser ? 'authenticate' : 'refuse', reason: reason('other') };
  }
  // A client that authenticates with a certificate has no token to renew.
  if (message.includes(staleAuthRevision)) {
    return { kind: hasUser ? 'authenticate' : 'again', reason: reason('other'), isOvertaken: true };
  }
  if (isTransient(message) || message === proposalDropped) return { kind: 'again', reason: reason('unavailable') };
  // The code is UNAVAILABLE up to etcd 3.5, and FAILED_PRECONDITION from 3.6.
  if (message.includes('not supported for learner'))
    return { kind: 'again', reason: reason('unavailable'), isLearner: true };
  if (unsent === true) return { kind: 'again', reason: reason('unavailable') };
  if (isInterruption(message) || bareInterruption.test(message))
    return { kind: 'unknown', reason: reason('unavailable') };
  if (isRejection(message)) return { kind: 'refuse', reason: reason('other') };
  switch (code) {
    case StatusCode.UNAVAILABLE:
    case StatusCode.DEADLINE_EXCEEDED:
    case StatusCode.CANCELLED:
    case StatusCode.INTERNAL:
    case StatusCode.ABORTED:
      return { kind: 'unknown', reason: reason('unavailable') };
    case StatusCode.UNIMPLEMENTED:
      return { kind: 'refuse', reason: reason('unimplemented') };
    case StatusCode.INVALID_ARGUMENT:
    case StatusCode.NOT_FOUND:
    case StatusCode.ALREADY_EXISTS:
    case StatusCode.PERMISSION_DENIED:
    case StatusCode.FAILED_PRECONDITION:
    case StatusCode.OUT_OF_RANGE:
    case StatusCode.UNAUTHENTICATED:
      return { kind: 'refuse', reason: reason('other') };
    default:
      if (message.startsWith(requestTooLong)) return { kind: 'refuse', reason: reason('requestTooLarge') };
      return { kind: 'fault', reason: reason('other') };
  }
}
