/** Why a call to a member failed. `ReplicationError.outcome` shows whether the call can still take effect. */
export type ReplicationErrorCode =
  /** The deadline passed. */
  | 'timeout'
  /** The deadline passed before a leader took the proposal, or a read reached a deadline that its caller had shortened. */
  | 'timeout-not-proposed'
  /** The leader changed during the call, and the call timed out or could not be repeated. */
  | 'timeout-leader-lost'
  /** The deadline passed, and the leader or a quorum was unreachable during the call. */
  | 'timeout-connection-lost'
  /** There is no leader. */
  | 'no-leader'
  /** The leader changed before a read with `endsWithLeader` was confirmed. */
  | 'leader-changed'
  /** Only the leader can do this. */
  | 'not-leader'
  /** The proposal is larger than `maxProposalBytes`. */
  | 'too-large'
  /** Too many proposals or committed entries are waiting to be applied. */
  | 'too-many-requests'
  /** The member was closed or removed. */
  | 'stopped'
  /** The disk failed, and the member takes no writes until it is restarted. `cause` has the original error. */
  | 'storage-failed'
  /** A call to another member failed. */
  | 'peer-unreachable'
  /** There are no peer URLs, or one is neither `http(s)://host:port` nor `unix(s)://path`. */
  | 'invalid-peer-urls'
  | 'member-not-found'
  | 'member-exists'
  | 'peer-url-exists'
  | 'member-not-learner'
  /** The learner is too far behind to be promoted. */
  | 'learner-not-ready'
  | 'too-many-learners'
  /** Too few members have started for the change to be safe. */
  | 'not-enough-started-members'
  /** Too few members are connected for the change to be safe. */
  | 'unhealthy-cluster'
  /** The target of a leadership transfer is not a voting member. */
  | 'bad-transferee';

/**
 * The effect of a failed call. After `not-applied`, the call has had no effect and never will, so retrying is safe.
 * After `undetermined`, it may have been applied, or may still be.
 */
export type ReplicationOutcome = 'not-applied' | 'undetermined';

/** The codes whose outcome is undetermined, unless the error is created with an explicit `outcome`. */
const undeterminedCodes: ReadonlySet<ReplicationErrorCode> = new Set([
  'timeout',
  'timeout-leader-lost',
  'timeout-connection-lost',
  'stopped',
  'storage-failed',
  'peer-unreachable',
]);

/** The error with which a `Replicator` call fails, unless its signal aborts it. */
export class ReplicationError extends Error {
  override readonly name = 'ReplicationError';
  /** Why the call failed. */
  readonly code: ReplicationErrorCode;
  /** Whether the call can still take effect. One code can have either outcome, depending on how far the call got. */
  readonly outcome: ReplicationOutcome;

  /** Without `options.outcome`, the outcome is the worst one that `code` allows. */
  constructor(
    code: ReplicationErrorCode,
    message: string,
    options?: ErrorOptions & { readonly outcome?: ReplicationOutcome | undefined },
  ) {
    super(message, options);
    this.code = code;
    this.outcome = options?.outcome ?? (undeterminedCodes.has(code) ? 'undetermined' : 'not-applied');
  }
}
