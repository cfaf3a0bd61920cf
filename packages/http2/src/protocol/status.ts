import type { Metadata } from './metadata.js';

/** The gRPC status codes, by name. */
export const StatusCode = {
  OK: 0,
  CANCELLED: 1,
  UNKNOWN: 2,
  INVALID_ARGUMENT: 3,
  DEADLINE_EXCEEDED: 4,
  NOT_FOUND: 5,
  ALREADY_EXISTS: 6,
  PERMISSION_DENIED: 7,
  RESOURCE_EXHAUSTED: 8,
  FAILED_PRECONDITION: 9,
  ABORTED: 10,
  OUT_OF_RANGE: 11,
  UNIMPLEMENTED: 12,
  INTERNAL: 13,
  UNAVAILABLE: 14,
  DATA_LOSS: 15,
  UNAUTHENTICATED: 16,
} as const;
/** A gRPC status code. */
export type StatusCode = (typeof StatusCode)[keyof typeof StatusCode];

/** The final status of a gRPC call. */
export interface Status {
  /** The status code. */
  readonly code: StatusCode;
  /** The error message. It is usually empty for OK. */
  readonly message: string;
  /** The trailing metadata, if any. */
  readonly metadata?: Metadata | undefined;
  /**
   * Set if the server is known not to have processed the call, because the call never left this process or the server
   * refused its stream. A retry then cannot apply it twice. If absent, the server may have received the call.
   */
  readonly unsent?: true | undefined;
}

/** Converts a number from the wire to a status code. Numbers that gRPC does not define become UNKNOWN. */
export function statusCodeOf(value: number): StatusCode {
  return Number.isInteger(value) && value >= 0 && value <= 16 ? (value as StatusCode) : StatusCode.UNKNOWN;
}

const names = new Map<number, string>(Object.entries(StatusCode).map(([name, code]) => [code, name]));

/**
 * Formats a failed status for an error message. A local failure to connect has no code prefix, so that it does not look
 * like a server's response.
 */
export function describeStatus({ code, message, unsent }: Status): string {
  return code === StatusCode.UNAVAILABLE && unsent === true ? message : `${statusName(code)}: ${message}`;
}

/** Returns the name of a code, such as `UNAVAILABLE` for 14. */
function statusName(code: StatusCode): string {
  return names.get(code) ?? String(code);
}
