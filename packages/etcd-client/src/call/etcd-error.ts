import { TikvError } from '@tikv-client/errors';
import type { TikvErrorOptions } from '@tikv-client/errors';

/** The cause of an `EtcdError`, for programs that handle some causes specially. */
export type EtcdErrorKind =
  | 'compacted'
  | 'futureRevision'
  | 'clusterChanged'
  | 'noSpace'
  | 'requestTooLarge'
  | 'tooManyOperations'
  | 'duplicateKey'
  | 'conflict'
  | 'leaseNotFound'
  | 'leaseExists'
  | 'leaseTtlTooLarge'
  | 'leaseLost'
  | 'lockLost'
  | 'keyWithoutLease'
  | 'mirrorTooLarge'
  | 'permissionDenied'
  | 'authenticationFailed'
  | 'unauthenticated'
  | 'authNotEnabled'
  | 'userExists'
  | 'userNotFound'
  | 'roleExists'
  | 'roleNotFound'
  | 'memberNotFound'
  | 'learnerNotReady'
  | 'unhealthyCluster'
  | 'noLeader'
  | 'tooManyRequests'
  | 'unavailable'
  | 'unimplemented'
  | 'malformedAnswer'
  | 'other';

/** The fields from which an `EtcdError` is constructed. */
export interface EtcdErrorFields {
  /** The cause of the error. */
  readonly kind: EtcdErrorKind;
  /** The server's error message, or the client's if the server sent none. */
  readonly message: string;
  /** The member that returned the error or could not be reached, if any. */
  readonly endpoint?: string | undefined;
  /** The oldest revision that is still available. Watches set it for the kind `compacted`. */
  readonly compactRevision?: bigint | undefined;
  /** The gRPC status code of the failed call, if there was one. */
  readonly grpcCode?: number | undefined;
}

/** The error for a request that etcd rejected, or for a lost lease or lock. `kind` identifies the cause. */
export class EtcdError extends TikvError {
  /** The values that `code` can have. */
  static readonly codes = ['ETCD'] as const;
  static {
    this.prototype.name = 'EtcdError';
  }
  /** The error code, which is always `ETCD`. */
  declare readonly code: 'ETCD';
  /** The cause of the error. */
  readonly kind: EtcdErrorKind;
  /** The message without the member's address. */
  readonly text: string;
  /** The member that returned the error or could not be reached, if any. */
  readonly endpoint: string | undefined;
  /** The oldest revision that is still available. Watches set it for the kind `compacted`. */
  readonly compactRevision: bigint | undefined;
  readonly #grpcCode: number | undefined;

  constructor(fields: EtcdErrorFields, options?: TikvErrorOptions) {
    super('ETCD', `${fields.message}${fields.endpoint === undefined ? '' : ` (${fields.endpoint})`}`, options);
    this.kind = fields.kind;
    this.text = fields.message;
    this.endpoint = fields.endpoint;
    this.compactRevision = fields.compactRevision;
    this.#grpcCode = fields.grpcCode;
  }

  /**
   * The gRPC status code of the failed call, such as 7 for `PERMISSION_DENIED`. It is `undefined` for an error that is
   * not a status, such as a lost lease or a watch that the server cancelled.
   */
  get grpcCode(): number | undefined {
    return this.#grpcCode;
  }
}

/**
 * etcd's error messages without `etcdserver: ` (etcd: `api/v3rpc/rpctypes/error.go`). Any other message has the kind
 * `other`.
 */
const kinds: ReadonlyArray<readonly [text: string, kind: EtcdErrorKind]> = [
  ['mvcc: required revision has been compacted', 'compacted'],
  ['mvcc: required revision is a future revision', 'futureRevision'],
  ['mvcc: database space exceeded', 'noSpace'],
  ['request is too large', 'requestTooLarge'],
  ['too many operations in txn request', 'tooManyOperations'],
  ['duplicate key given in txn request', 'duplicateKey'],
  ['requested lease not found', 'leaseNotFound'],
  ['lease already exists', 'leaseExists'],
  ['too large lease TTL', 'leaseTtlTooLarge'],
  ['permission denied', 'permissionDenied'],
  ['authentication failed', 'authenticationFailed'],
  ['user name is empty', 'unauthenticated'],
  ['invalid auth token', 'unauthenticated'],
  ['authentication is not enabled', 'authNotEnabled'],
  ['user name already exists', 'userExists'],
  ['user name not found', 'userNotFound'],
  ['role name already exists', 'roleExists'],
  ['role name not found', 'roleNotFound'],
  ['member not found', 'memberNotFound'],
  ['can only promote a learner member which is in sync', 'learnerNotReady'],
  ['unhealthy cluster', 'unhealthyCluster'],
  ['no leader', 'noLeader'],
  ['too many requests', 'tooManyRequests'],
];

/** Returns the error kind for a server's error message. */
export function kindOfText(text: string): EtcdErrorKind {
  return kinds.find(([known]) => text.includes(known))?.[1] ?? 'other';
}
