/** An error with TiDB's number and message. */
export class ServerError extends Error {
  override readonly name = 'ServerError';
  readonly errno: number;

  constructor(errno: number, message: string) {
    super(message);
    this.errno = errno;
  }
}

/**
 * The error for a feature that the mock lacks. Its message names the mock, so that it cannot be mistaken for a response
 * of TiDB.
 */
export function unsupported(what: string): ServerError {
  return new ServerError(1105, `the TiDB import mock does not support ${what}`);
}

/** The error for an invalid or inaccessible source path. */
export function invalidSource(why: string): ServerError {
  return new ServerError(8158, `The URI of data source is invalid. Reason: ${why}. Please provide a valid URI`);
}
