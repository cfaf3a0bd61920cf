import { toMetadata } from './metadata.js';
import type { MetadataInit } from './metadata.js';
import { StatusCode } from './status.js';
import type { Status } from './status.js';

/** Thrown (or returned through `ServerStream.end`) by a handler to end its call with a status. */
export interface StatusFailure extends Error {
  readonly status: Status;
}

/** A handler throws it to end its call with a status other than OK. */
export class StatusError extends Error implements StatusFailure {
  override readonly name = 'StatusError';
  readonly status: Status;

  constructor(code: StatusCode, message: string, metadata?: MetadataInit) {
    super(message);
    this.status = metadata === undefined ? { code, message } : { code, message, metadata: toMetadata(metadata) };
  }
}

/** The error for a call that ended with this status; it keeps whether anything was sent. */
export function errorOfStatus(status: Status): StatusError {
  const error = new StatusError(status.code, status.message, status.metadata);
  return status.unsent === true ? Object.assign(error, { status }) : error;
}

/** The status that a thrown value stands for: its own, or UNKNOWN with its message. */
export function statusOfThrown(thrown: unknown): Status {
  if (isStatusFailure(thrown)) return thrown.status;
  return { code: StatusCode.UNKNOWN, message: thrown instanceof Error ? thrown.message : String(thrown) };
}

function isStatusFailure(thrown: unknown): thrown is StatusFailure {
  if (!(thrown instanceof Error) || !('status' in thrown)) return false;
  const status = thrown.status;
  return typeof status === 'object' && status !== null && 'code' in status && 'message' in status;
}
