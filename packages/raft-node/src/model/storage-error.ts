/** Why a data directory cannot be used. */
export type StorageErrorCode =
  /** Bytes are other than were written. `file` and `offset` say where. */
  | 'corrupt'
  /** A later version has written it. */
  | 'newer-format'
  /** Another process has it. */
  | 'in-use'
  /** It belongs to another program, or to another member. */
  | 'foreign'
  /** A write or a sync failed earlier: nobody knows what is on disk until it is read again. */
  | 'failed';

/** Thrown when a member's files cannot be read, or not be trusted. Nothing has been changed. */
export class StorageError extends Error {
  override readonly name = 'StorageError';
  readonly code: StorageErrorCode;
  /** Relative to the data directory. */
  readonly file: string | undefined;
  /** In bytes. */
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
