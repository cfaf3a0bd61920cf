import { StatusCode, describeStatus } from '@tikv-client/http2';
import type { Status } from '@tikv-client/http2';
import { EtcdError, kindOfText } from './etcd-error.js';

/**
 * What a failed attempt means. `refuse`: it was not carried out, and no repetition helps. `again`: it was not carried out, so any member
 * may be asked again. `unknown`: it may have been carried out. `fault`: that too, and a repetition would end alike. `authenticate`: it
 * was not carried out, for want of a good token.
 */
export interface Verdict {
  readonly kind: 'refuse' | 'again' | 'unknown' | 'fault' | 'authenticate';
  readonly reason: EtcdError;
  /** With `authenticate`: the token was good until somebody changed users or roles, which can happen to the next one too. */
  readonly isOvertaken?: boolean;
  /** With `again`: the member is a learner, so only another member can serve the request. */
  readonly isLearner?: boolean;
}

/** Refusals for the moment, given before anything is proposed to the cluster. */
const notNow = ['no leader', 'not capable', 'too many requests', 'raft proposal dropped'];
/** The second is heard by clients that came before authentication was switched on. */
const badToken = ['invalid auth token', 'user name is empty'];
/** Somebody has changed users or roles meanwhile. */
const oldRights = 'revision of auth store is old';
/** Words of gRPC for Go, for a request that no service got to see. */
const requestTooLong = 'grpc: received message larger than max';

/** Judges a status that is not OK. `hasUser`: this client can get itself a token. */
export function judgeStatus(status: Status, endpoint: string, hasUser: boolean): Verdict {
  const { code, message, unsent } = status;
  const text = message.startsWith('etcdserver: ') ? message : describeStatus(status);
  const reason = (fallback: EtcdError['kind']): EtcdError => {
    const kind = kindOfText(message);
    return new EtcdError({ kind: kind === 'other' ? fallback : kind, message: text, endpoint }, { trace: false });
  };
  if (badToken.some((words) => message.includes(words))) {
    return { kind: hasUser ? 'authenticate' : 'refuse', reason: reason('other') };
  }
  // Who is known by a certificate has no token to renew.
  if (message.includes(oldRights)) {
    return { kind: hasUser ? 'authenticate' : 'again', reason: reason('other'), isOvertaken: true };
  }
  if (notNow.some((words) => message.includes(words))) return { kind: 'again', reason: reason('unavailable') };
  // The code is UNAVAILABLE up to etcd 3.5, and FAILED_PRECONDITION from 3.6.
  if (message.includes('not supported for learner'))
    return { kind: 'again', reason: reason('unavailable'), isLearner: true };
  if (unsent === true) return { kind: 'again', reason: reason('unavailable') };
  switch (code) {
    case StatusCode.UNAVAILABLE:
      // A change of members that is refused for now is the caller's to repeat.
      if (message.includes('unhealthy cluster')) return { kind: 'refuse', reason: reason('unhealthyCluster') };
      return { kind: 'unknown', reason: reason('unavailable') };
    case StatusCode.DEADLINE_EXCEEDED:
    case StatusCode.CANCELLED:
    case StatusCode.INTERNAL:
    case StatusCode.ABORTED:
      return { kind: 'unknown', reason: reason('unavailable') };
    case StatusCode.UNIMPLEMENTED:
      return { kind: 'refuse', reason: reason('unimplemented') };
    case StatusCode.RESOURCE_EXHAUSTED:
      if (message.startsWith(requestTooLong)) return { kind: 'refuse', reason: reason('requestTooLarge') };
      return { kind: refusalOrFault(message), reason: reason('other') };
    case StatusCode.UNKNOWN:
    case StatusCode.DATA_LOSS:
      return { kind: refusalOrFault(message), reason: reason('other') };
    default:
      return { kind: 'refuse', reason: reason('other') };
  }
}

/** What etcd refuses it says in its own words. Others tell of an answer that is too long for this client, or of a member that breaks. */
function refusalOrFault(message: string): 'refuse' | 'fault' {
  return message.startsWith('etcdserver: ') || kindOfText(message) !== 'other' ? 'refuse' : 'fault';
}
