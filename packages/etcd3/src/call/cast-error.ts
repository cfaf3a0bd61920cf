import { matchAcrossCopies } from '@tikv-client/codec';
import {
  ClosedError,
  ConfigError,
  DeadlineExceededError,
  EtcdError as ClientEtcdError,
  InvalidArgumentError,
  TikvError,
} from '@tikv-client/etcd-client';
import * as errors from '../errors.js';

type ErrorClass = new (message: string, options?: ErrorOptions) => Error;

for (const [name, type] of Object.entries(errors)) {
  if (typeof type === 'function' && type.prototype instanceof Error) matchAcrossCopies(type, `etcd3/${name}`);
}

/** etcd's error messages that have a class. */
const byMessage: ReadonlyArray<readonly [text: string, type: ErrorClass]> = [
  ['role name already exists', errors.EtcdRoleExistsError],
  ['role name not found', errors.EtcdRoleNotFoundError],
  ['role is not granted to the user', errors.EtcdRoleNotGrantedError],
  ['user name already exists', errors.EtcdUserExistsError],
  ['user name not found', errors.EtcdUserNotFoundError],
  ['authentication failed', errors.EtcdAuthenticationFailedError],
  ['invalid auth token', errors.EtcdInvalidAuthTokenError],
  ['permission denied', errors.EtcdPermissionDeniedError],
  ['requested lease not found', errors.EtcdLeaseInvalidError],
];

const byCode: Readonly<Record<number, readonly [name: string, type: ErrorClass]>> = {
  1: ['CANCELLED', errors.GRPCCancelledError],
  2: ['UNKNOWN', errors.GRPCUnknownError],
  3: ['INVALID_ARGUMENT', errors.GRPCInvalidArgumentError],
  4: ['DEADLINE_EXCEEDED', errors.GRPCDeadlineExceededError],
  5: ['NOT_FOUND', errors.GRPCNotFoundError],
  6: ['ALREADY_EXISTS', errors.GRPCAlreadyExistsError],
  7: ['PERMISSION_DENIED', errors.EtcdPermissionDeniedError],
  8: ['RESOURCE_EXHAUSTED', errors.GRPCResourceExhastedError],
  9: ['FAILED_PRECONDITION', errors.GRPCFailedPreconditionError],
  10: ['ABORTED', errors.GRPCAbortedError],
  11: ['OUT_OF_RANGE', errors.GRPCOutOfRangeError],
  12: ['UNIMPLEMENTED', errors.GRPCNotImplementedError],
  13: ['INTERNAL', errors.GRPCInternalError],
  14: ['UNAVAILABLE', errors.GRPCUnavailableError],
  15: ['DATA_LOSS', errors.GRPCDataLossError],
  16: ['UNAUTHENTICATED', errors.GRPCUnauthenticatedError],
};
const status = { invalidArgument: 3, deadlineExceeded: 4, unavailable: 14 } as const;

function classOf(message: string, code?: number): ErrorClass | undefined {
  const known = byMessage.find(([text]) => message.includes(`etcdserver: ${text}`));
  return known?.[1] ?? (code === undefined ? undefined : byCode[code]?.[1]);
}

/** Returns an error of the class that belongs to one of etcd's messages, or else an `EtcdError`. */
export function castGrpcErrorMessage(message: string): Error {
  return new (classOf(message) ?? errors.EtcdError)(message);
}

/** Converts a plain `Error` with a gRPC status in `code` to the class of that status. Other errors are returned as they are. */
export function castGrpcError<T extends Error>(error: T): Error {
  if (error.constructor !== Error) return error;
  const code = 'code' in error && typeof error.code === 'number' ? error.code : undefined;
  const fallback = error.message.includes('etcdserver:') ? errors.EtcdError : errors.GRPCGenericError;
  return new (classOf(error.message, code) ?? fallback)(error.message, { cause: error });
}

/** Converts an error of `etcd-client` to `etcd3`'s class and message format, with the original as its `cause`. */
export function fromClientError(error: unknown, service: string): Error {
  if (!(error instanceof TikvError) || error instanceof ConfigError) return error as Error;
  if (error instanceof ClosedError) return new errors.ClientClosedError(service, { cause: error });
  const code = codeOf(error);
  const name = code === undefined ? undefined : byCode[code]?.[0];
  const text = error instanceof ClientEtcdError && error.text.startsWith('etcdserver: ') ? error.text : error.message;
  const message = name === undefined ? text : `${code} ${name}: ${text.replace(`${name}: `, '')}`;
  return new (classOf(text, code) ?? errors.EtcdError)(message, { cause: error });
}

function codeOf(error: unknown): number | undefined {
  if (error instanceof InvalidArgumentError) return status.invalidArgument;
  if (error instanceof ClientEtcdError)
    return error.grpcCode ?? (error.kind === 'unavailable' ? status.unavailable : undefined);
  if (error instanceof DeadlineExceededError) {
    // The client retries through an outage until the deadline. Programs expect the error of the outage.
    const isOutage = error.attempts.some(({ reason }) => (reason as ClientEtcdError).grpcCode === status.unavailable);
    return isOutage ? status.unavailable : status.deadlineExceeded;
  }
  return error instanceof Error ? codeOf(error.cause) : undefined;
}
