import { toMetadata } from './metadata.js';
import type { MetadataInit } from './metadata.js';
import { StatusCode } from './status.js';
import type { Status } from './status.js';

/** An error that carries a gRPC status. A handler throws one to fail its call with that status. */
export interface StatusFailure extends Error {
  /** The gRPC status of the call. */
  readonly status: Status;
}

/** An error with a gRPC status other than OK. A handler throws one to fail its call with that status. */
export class StatusError extends Error implements StatusFailure {
  /** The name of the error class. */
  override readonly name = 'StatusError';
  /** The gRPC status of the call. */
  readonly status: Status;

  constructor(code: StatusCode, message: string, metadata?: MetadataInit) {
    super(message);
    this.status = metadata === undefined ? { code, message } : { code, message, metadata: toMetadata(metadata) };
  }
}

/** Creates the error for a call that failed with `status`, preserving `unsent`. */
export function errorOfStatus(status: Status): StatusError {
  const error = new StatusError(status.code, status.message, status.metadata);
  return status.unsent === true ? Object.assign(error, { status }) : error;
}

/** Returns the status that a thrown value carries, or else UNKNOWN with its message. */
export function statusOfThrown(thrown: unknown): Status {
  if (isStatusFailure(thrown)) return thrown.status;
  return { code: StatusCode.UNKNOWN, message: thrown instanceof Error ? thrown.message : String(thrown) };
}

function isStatusFailure(thrown: unknown): thrown is StatusFailure {
  if (!(thrown instanceof Error) || !('status' in thrown)) return false;
  const status = thrown.status;
  return typeof status === 'object' && status !== null && 'code' in status && 'message' in status;
}
