/**
 * The error of an engine that has proof that its stored data is damaged, such as a wrong checksum. A retry cannot
 * succeed. An engine throws other errors for failures that may pass, such as a full disk or too many open files.
 */
export class DamagedDataError extends Error {
  override readonly name = 'DamagedDataError';
  /** The system's code for an input or output error. */
  readonly code = 'EIO';

  /** Like `instanceof`, but also recognizes an error from another copy of this package, such as a bundled one. */
  static is(error: unknown): error is DamagedDataError {
    return (error as Partial<Error> | undefined)?.name === 'DamagedDataError';
  }
}
