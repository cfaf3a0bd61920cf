import { TikvError } from '@tikv-client/errors';
import type { TikvErrorOptions } from '@tikv-client/errors';

/** What etcd refuses, by the kinds that a program may want to tell apart. */
export type EtcdErrorKind =
  | 'compacted'
  | 'futureRevision'
  | 'clusterChanged'
  | 'noSpace'
  | 'requestTooLarge'
  | 'tooManyOperations'
  | 'duplicateKey'
  | 'leaseNotFound'
  | 'leaseExists'
  | 'leaseTtlTooLarge'
  | 'leaseLost'
  | 'lockLost'
  | 'keyWithoutLease'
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

export interface EtcdErrorFields {
  readonly kind: EtcdErrorKind;
  /** The server's words, or ours where no server spoke. */
  readonly message: string;
  /** Member that said so, or that could not be asked. */
  readonly endpoint?: string | undefined;
  /** Oldest revision that can still be read; set with `compacted` by watches. */
  readonly compactRevision?: bigint | undefined;
}

/** etcd refused a request, or a lease or lock is gone. Thrown by every call of `EtcdClient`; `kind` says why. */
export class EtcdError extends TikvError {
  static readonly codes = ['ETCD'] as const;
  static {
    this.prototype.name = 'EtcdError';
  }
  declare readonly code: 'ETCD';
  readonly kind: EtcdErrorKind;
  /** The message without the member. */
  readonly text: string;
  readonly endpoint: string | undefined;
  readonly compactRevision: bigint | undefined;

  constructor(fields: EtcdErrorFields, options?: TikvErrorOptions) {
    super('ETCD', `${fields.message}${fields.endpoint === undefined ? '' : ` (${fields.endpoint})`}`, options);
    this.kind = fields.kind;
    this.text = fields.message;
    this.endpoint = fields.endpoint;
    this.compactRevision = fields.compactRevision;
  }
}

/** etcd's texts without `etcdserver: ` (etcd: `api/v3rpc/rpctypes/error.go`). What is not here is `other`. */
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

/** The kind of a text that a server sent. */
export function kindOfText(text: string): EtcdErrorKind {
  return kinds.find(([known]) => text.includes(known))?.[1] ?? 'other';
}
