import { StatusCode } from '@tikv-client/transport';

const prefix = 'etcdserver: ';

type WireError = readonly [code: StatusCode, text: string, prefix?: string];

/**
 * etcd's named errors, with the status and the text that clients match (etcd: `api/v3rpc/rpctypes/error.go`). A third
 * entry replaces the usual prefix of the text.
 */
const etcdErrors = {
  'empty-key': [StatusCode.INVALID_ARGUMENT, 'key is not provided'],
  'key-not-found': [StatusCode.INVALID_ARGUMENT, 'key not found'],
  'value-provided': [StatusCode.INVALID_ARGUMENT, 'value is provided'],
  'lease-provided': [StatusCode.INVALID_ARGUMENT, 'lease is provided'],
  'too-many-ops': [StatusCode.INVALID_ARGUMENT, 'too many operations in txn request'],
  'duplicate-key': [StatusCode.INVALID_ARGUMENT, 'duplicate key given in txn request'],
  'invalid-client-api-version': [StatusCode.INVALID_ARGUMENT, 'invalid client api version'],
  'invalid-sort-option': [StatusCode.INVALID_ARGUMENT, 'invalid sort option'],
  compacted: [StatusCode.OUT_OF_RANGE, 'mvcc: required revision has been compacted'],
  'future-revision': [StatusCode.OUT_OF_RANGE, 'mvcc: required revision is a future revision'],
  'no-space': [StatusCode.RESOURCE_EXHAUSTED, 'mvcc: database space exceeded'],

  'lease-not-found': [StatusCode.NOT_FOUND, 'requested lease not found'],
  'lease-exists': [StatusCode.FAILED_PRECONDITION, 'lease already exists'],
  'lease-ttl-too-large': [StatusCode.OUT_OF_RANGE, 'too large lease TTL'],

  'watch-canceled': [StatusCode.CANCELLED, 'watch canceled'],

  'member-exists': [StatusCode.FAILED_PRECONDITION, 'member ID already exist'],
  'peer-url-exists': [StatusCode.FAILED_PRECONDITION, 'Peer URLs already exists'],
  // For this and `too-many-requests`, etcd returns an error of its client package, which gRPC sends as UNKNOWN.
  'not-enough-started-members': [StatusCode.UNKNOWN, 're-configuration failed due to not enough started members'],
  'invalid-peer-urls': [StatusCode.INVALID_ARGUMENT, 'given member URLs are invalid'],
  'member-not-found': [StatusCode.NOT_FOUND, 'member not found'],
  'member-not-learner': [StatusCode.FAILED_PRECONDITION, 'can only promote a learner member'],
  'learner-not-ready': [
    StatusCode.FAILED_PRECONDITION,
    'can only promote a learner member which is in sync with leader',
  ],
  'too-many-learners': [StatusCode.FAILED_PRECONDITION, 'too many learner members in cluster'],

  'too-large': [StatusCode.INVALID_ARGUMENT, 'request is too large'],
  'too-many-requests': [StatusCode.UNKNOWN, 'too many requests'],

  'root-user-missing': [StatusCode.FAILED_PRECONDITION, 'root user does not exist'],
  'root-role-missing': [StatusCode.FAILED_PRECONDITION, 'root user does not have root role'],
  'user-exists': [StatusCode.FAILED_PRECONDITION, 'user name already exists'],
  'user-empty': [StatusCode.INVALID_ARGUMENT, 'user name is empty'],
  'user-not-found': [StatusCode.FAILED_PRECONDITION, 'user name not found'],
  'role-exists': [StatusCode.FAILED_PRECONDITION, 'role name already exists'],
  'role-not-found': [StatusCode.FAILED_PRECONDITION, 'role name not found'],
  'role-empty': [StatusCode.INVALID_ARGUMENT, 'role name is empty'],
  'auth-failed': [StatusCode.INVALID_ARGUMENT, 'authentication failed, invalid user ID or password'],
  'password-not-hashed': [
    StatusCode.UNKNOWN,
    'authentication failed, password was given for no password user',
    'auth: ',
  ],
  'permission-not-given': [StatusCode.INVALID_ARGUMENT, 'permission not given'],
  'permission-denied': [StatusCode.PERMISSION_DENIED, 'permission denied'],
  'role-not-granted': [StatusCode.FAILED_PRECONDITION, 'role is not granted to the user'],
  'permission-not-granted': [StatusCode.FAILED_PRECONDITION, 'permission is not granted to the role'],
  'auth-not-enabled': [StatusCode.FAILED_PRECONDITION, 'authentication is not enabled'],
  'invalid-auth-token': [StatusCode.UNAUTHENTICATED, 'invalid auth token'],
  'invalid-auth-management': [StatusCode.INVALID_ARGUMENT, 'invalid auth management'],
  'old-auth-revision': [StatusCode.INVALID_ARGUMENT, 'revision of auth store is old'],

  'no-leader': [StatusCode.UNAVAILABLE, 'no leader'],
  'not-leader': [StatusCode.FAILED_PRECONDITION, 'not leader'],
  'leader-changed': [StatusCode.UNAVAILABLE, 'leader changed'],
  stopped: [StatusCode.UNAVAILABLE, 'server stopped'],
  timeout: [StatusCode.UNAVAILABLE, 'request timed out'],
  // etcd passes on Go's context error, and gRPC converts it to this status.
  'timeout-not-proposed': [StatusCode.DEADLINE_EXCEEDED, 'context deadline exceeded', ''],
  'timeout-leader-lost': [StatusCode.UNAVAILABLE, 'request timed out, possibly due to previous leader failure'],
  'timeout-connection-lost': [StatusCode.UNAVAILABLE, 'request timed out, possibly due to connection lost'],
  'unhealthy-cluster': [StatusCode.UNAVAILABLE, 'unhealthy cluster'],
  corrupt: [StatusCode.DATA_LOSS, 'corrupt cluster'],
  'not-for-learners': [StatusCode.FAILED_PRECONDITION, 'rpc not supported for learner'],
  'bad-transferee': [StatusCode.FAILED_PRECONDITION, 'bad leader transferee'],
  'wrong-downgrade-version-format': [StatusCode.INVALID_ARGUMENT, 'wrong downgrade target version format'],
  'invalid-downgrade-target': [StatusCode.INVALID_ARGUMENT, 'invalid downgrade target version'],
  'downgrade-in-process': [StatusCode.FAILED_PRECONDITION, 'cluster has a downgrade job in progress'],
} as const satisfies Record<string, WireError>;

/** The name of one of etcd's errors. */
export type EtcdErrorReason = keyof typeof etcdErrors;

/**
 * An error with etcd's status and text. The subclass shows whether the request can still take effect. The gRPC status
 * does not, because etcd uses texts such as "request timed out" for both outcomes.
 */
export abstract class EtcdServerError extends Error {
  readonly reason: EtcdErrorReason;
  /** The status that a gRPC client receives. */
  readonly status: { readonly code: StatusCode; readonly message: string };

  constructor(reason: EtcdErrorReason) {
    const [code, text, ownPrefix = prefix]: WireError = etcdErrors[reason];
    super(ownPrefix + text);
    this.reason = reason;
    this.status = { code, message: this.message };
  }
}

/** The request was rejected. None of it has been applied, or ever will be. */
export class Refusal extends EtcdServerError {
  override readonly name = 'Refusal';
}

/** The member stopped waiting for a request that may have been applied, or may still be. */
export class UndeterminedOutcome extends EtcdServerError {
  override readonly name = 'UndeterminedOutcome';
}
