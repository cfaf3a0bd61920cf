/** Why a store in TiKV cannot be served. */
export type EtcdStoreErrorCode =
  /** Its last rows are missing, because a restore is still running or was interrupted. */
  | 'incomplete'
  /** It does not exist, and `mustExist` forbids creating it. */
  | 'missing'
  /** A newer release wrote it. */
  | 'newer-format'
  /** Its prefix holds other data. */
  | 'not-a-store'
  /** It was deleted or restored from a backup while the front end was running. */
  | 'replaced';

/** The error for a store that cannot be served. Nothing in TiKV has been changed. */
export class EtcdStoreError extends Error {
  override readonly name = 'EtcdStoreError';
  /** Why the store cannot be served. */
  readonly code: EtcdStoreErrorCode;

  constructor(code: EtcdStoreErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}

/** Returns the error for a store that does not exist and must not be created. */
export function missing({ name }: { readonly name: string }): EtcdStoreError {
  const problem = `the store ${JSON.stringify(name)} does not exist, and this front end may not create it`;
  return new EtcdStoreError('missing', `${problem}; check its name, the cluster and the keyspace, or restore it`);
}

/** Returns the error for a store whose restore has not finished. */
export function incomplete(
  { name }: { readonly name: string },
  remedy = 'finish `tikv restore` with --resume',
): EtcdStoreError {
  const problem = `the store ${JSON.stringify(name)} is incomplete, because its restore is running or was interrupted`;
  return new EtcdStoreError('incomplete', `${problem}; wait for it, or ${remedy}`);
}
