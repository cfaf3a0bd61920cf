import type { RpcError } from '@tikv-client/rpc';

/** gRPC status codes that decide how a failed attempt is handled. */
const cancelled = 1;
const invalidArgument = 3;
const deadlineExceeded = 4;
const permissionDenied = 7;
const unimplemented = 12;
const unauthenticated = 16;

/** How to handle an attempt that failed without a response (client-go: locate, onSendFail). */
export interface SendVerdict {
  /** `undetermined` and `fail` end the call, `retry` probes the store and tries again. */
  readonly action: 'undetermined' | 'fail' | 'retry';
  /**
   * Whether to close the connection pool that the attempt used, before retrying. `unconnected` closes it only if none
   * of its connections is established.
   */
  readonly closePool: 'yes' | 'unconnected' | 'no';
  /** Whether the attempt timed out without a response. */
  readonly timedOut: boolean;
}

export interface SendFacts {
  /** Whether the request is idempotent. */
  readonly repeatable: boolean;
  /** Whether the store has responded to any request sent after this attempt. */
  readonly storeResponds: boolean;
  /** How long the attempt waited, ms. */
  readonly waitedMs: number;
  /** Whether the caller's own timeout has expired, not only the attempt's. */
  readonly callerGaveUp: boolean;
}

/**
 * If the caller's timeout expires sooner than this, that does not show that the connection is dead. An established
 * connection then stays open, because calls with longer timeouts may still be using it.
 */
const minSilenceMs = 1000;

export function sendVerdict(error: Pick<RpcError, 'status' | 'sent'>, facts: SendFacts): SendVerdict {
  const timedOut = error.status === deadlineExceeded;
  if (!facts.repeatable && error.sent) return { action: 'undetermined', closePool: 'no', timedOut };
  switch (error.status) {
    // The store would reject every retry too.
    case invalidArgument:
    case permissionDenied:
    case unimplemented:
    case unauthenticated:
      return { action: 'fail', closePool: 'no', timedOut };
    // The caller did not cancel the request, so the connection did.
    case cancelled:
      return { action: 'retry', closePool: 'yes', timedOut };
    // Close the connection only if later requests got no response either. One slow request is not enough.
    case deadlineExceeded: {
      const silent = error.sent && !facts.storeResponds;
      const hurried = facts.callerGaveUp && facts.waitedMs < minSilenceMs;
      return { action: 'retry', closePool: silent ? (hurried ? 'unconnected' : 'yes') : 'no', timedOut };
    }
    default:
      return { action: 'retry', closePool: 'no', timedOut };
  }
}
