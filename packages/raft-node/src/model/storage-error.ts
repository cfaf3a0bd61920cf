/** Why a data directory cannot be used. */
export type StorageErrorCode =
  /** Stored data is damaged or incomplete. `file` and `offset` locate the damage. */
  | 'corrupt'
  /** A later version wrote the data. */
  | 'newer-format'
  /** Another process has locked the directory. */
  | 'in-use'
  /** The directory belongs to another program or another member. */
  | 'foreign'
  /** A write or sync failed. What is on disk is unknown until it is read again. */
  | 'failed';

/** Thrown when a member's files cannot be read, written or trusted. */
export class StorageError extends Error {
  override readonly name = 'StorageError';
  /** Why the files cannot be used. */
  readonly code: StorageErrorCode;
  /** The affected file, relative to the data directory, or to the WAL directory if the log has one. */
  readonly file: string | undefined;
  /** The position in `file`, in bytes. */
  readonly offset: number | undefined;

  constructor(
    code: StorageErrorCode,
    message: string,
    where: { readonly file?: string; readonly offset?: number; readonly cause?: unknown } = {},
  ) {
    super(message, where.cause === undefined ? undefined : { cause: where.cause });
    this.code = code;
    this.file = where.file;
    this.offset = where.offset;
  }
}
