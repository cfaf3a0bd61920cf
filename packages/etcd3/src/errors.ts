/** The property that marks an error after which a later call may succeed. */
export const RecoverableError: unique symbol = Symbol.for('@tikv-client/etcd3/RecoverableError');

/** Returns whether a later call may succeed. A write that failed with such an error may have been applied. */
export function isRecoverableError(error: Error): boolean {
  return RecoverableError in error;
}

/** A bug in the client. */
export class ClientRuntimeError extends Error {}

/** The error for a call on a closed client. */
export class ClientClosedError extends Error {
  constructor(service: string, options?: { cause?: unknown }) {
    super(`cannot call the ${service} service: the client was already closed`, options);
  }
}

/** The base class of the errors that represent a gRPC status. */
export class GRPCGenericError extends Error {}
/** A violation of the gRPC protocol. */
export class GRPCProtocolError extends GRPCGenericError {}
/** The gRPC status INVALID_ARGUMENT, or an argument that the client rejected. */
export class GRPCInvalidArgumentError extends GRPCGenericError {}
/** The gRPC status NOT_FOUND. */
export class GRPCNotFoundError extends GRPCGenericError {}
/** The gRPC status ALREADY_EXISTS. */
export class GRPCAlreadyExistsError extends GRPCGenericError {}
/** The gRPC status FAILED_PRECONDITION. */
export class GRPCFailedPreconditionError extends GRPCGenericError {}
/** The gRPC status UNIMPLEMENTED. */
export class GRPCNotImplementedError extends GRPCGenericError {}
/** The gRPC status OUT_OF_RANGE, as for a compacted or future revision. */
export class GRPCOutOfRangeError extends GRPCGenericError {}
/** The gRPC status DATA_LOSS. */
export class GRPCDataLossError extends GRPCGenericError {}
/** The gRPC status UNAUTHENTICATED. */
export class GRPCUnauthenticatedError extends GRPCGenericError {}

class GRPCRecoverableError extends GRPCGenericError {
  /** Marks the error for `isRecoverableError`. */
  [RecoverableError] = true;
}

/** The gRPC status INTERNAL. */
export class GRPCInternalError extends GRPCRecoverableError {}
/** The gRPC status CANCELLED. */
export class GRPCCancelledError extends GRPCRecoverableError {}
/** The gRPC status UNKNOWN. */
export class GRPCUnknownError extends GRPCRecoverableError {}
/** The gRPC status DEADLINE_EXCEEDED. */
export class GRPCDeadlineExceededError extends GRPCRecoverableError {}
/** The gRPC status RESOURCE_EXHAUSTED. The name is spelt as in `etcd3`. */
export class GRPCResourceExhastedError extends GRPCRecoverableError {}
/** The gRPC status ABORTED. */
export class GRPCAbortedError extends GRPCRecoverableError {}
/** The gRPC status UNAVAILABLE: no member could serve the call. */
export class GRPCUnavailableError extends GRPCRecoverableError {}

/** An error from etcd that has no class of its own, such as the cancellation of a watch. */
export class EtcdError extends Error {}

/** The error for a lease that has expired or was revoked. */
export class EtcdLeaseInvalidError extends Error {
  constructor(leaseID: string, options?: { cause?: unknown }) {
    super(`Lease ${leaseID} is expired or revoked`, options);
  }
}

/** The error for creating a role that exists. */
export class EtcdRoleExistsError extends Error {}
/** The error for creating a user that exists. */
export class EtcdUserExistsError extends Error {}
/** The error for revoking a role that the user does not have. */
export class EtcdRoleNotGrantedError extends Error {}
/** The error for a role that does not exist. */
export class EtcdRoleNotFoundError extends Error {}
/** The error for a user that does not exist. */
export class EtcdUserNotFoundError extends Error {}
/** The error for a lock that another client holds. */
export class EtcdLockFailedError extends Error {}
/** The error for a wrong user name or password. */
export class EtcdAuthenticationFailedError extends Error {}
/** The error for an auth token that etcd keeps rejecting. */
export class EtcdInvalidAuthTokenError extends Error {}
/** The error for a call that the user has no permission for. */
export class EtcdPermissionDeniedError extends Error {}
/** The error for a campaign that has resigned or lost its key. */
export class NotCampaigningError extends Error {}

/** A watch stream that the server has ended. This package reports every interruption as `GRPCUnavailableError`. */
export class EtcdWatchStreamEnded extends Error {
  constructor() {
    super('the server ended the watch stream');
  }
}

/** The error for a software transaction that conflicted in every attempt. */
export class STMConflictError extends Error {
  constructor(
    message = 'the software transaction conflicted with other writes in every attempt',
    options?: { cause?: unknown },
  ) {
    super(message, options);
  }
}
