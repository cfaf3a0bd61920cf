/** Why a member did not do what it was asked. */
export type ReplicationErrorCode =
  /** No answer within the deadline. A proposal may still be applied. */
  | 'timeout'
  /** As `timeout`, and nothing was proposed: no leader took it in time, or it was a read whose caller gave it less time than members do. */
  | 'timeout-not-proposed'
  /** As `timeout`, and the leader was lost meanwhile. A proposal may still be applied. */
  | 'timeout-leader-lost'
  /** As `timeout`, and the leader or a majority was out of reach meanwhile. A proposal may still be applied. */
  | 'timeout-connection-lost'
  /** There is no leader now. */
  | 'no-leader'
  /** Another leader began before the read was confirmed. Of reads that asked for this alone. */
  | 'leader-changed'
  /** Only the leader can do this. */
  | 'not-leader'
  /** The proposal is larger than the limit; nothing was proposed. */
  | 'too-large'
  /** More is committed and not yet applied than the limit; nothing was proposed. */
  | 'too-many-requests'
  /** The member stops, or was removed. A proposal under way may still be applied. */
  | 'stopped'
  /** The disk failed: the member takes no more writes until it is started again. A proposal under way may still be applied. `cause` says what happened. */
  | 'storage-failed'
  /** No answer from the member that was asked. */
  | 'peer-unreachable'
  /** Not a list of `http://host:port`. */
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
  /** Leadership cannot go to this member. */
  | 'bad-transferee';

/** Thrown by every method of `Replicator`, with a `code` to tell cases apart. */
export class ReplicationError extends Error {
  override readonly name = 'ReplicationError';
  readonly code: ReplicationErrorCode;

  constructor(code: ReplicationErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}
