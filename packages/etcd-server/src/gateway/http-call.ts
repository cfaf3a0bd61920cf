import { StatusCode, StatusError } from '@tikv-client/transport';
import type { HttpRequest, ServerCall, Status } from '@tikv-client/transport';

export const json = { 'content-type': 'application/json' };
export const fromGrpc = { ...json, 'grpc-metadata-content-type': 'application/grpc' };

/** grpc-gateway's status mapping. All other codes map to 500. */
const httpStatuses: Readonly<Record<number, number>> = {
  [StatusCode.CANCELLED]: 499,
  [StatusCode.INVALID_ARGUMENT]: 400,
  [StatusCode.DEADLINE_EXCEEDED]: 504,
  [StatusCode.NOT_FOUND]: 404,
  [StatusCode.ALREADY_EXISTS]: 409,
  [StatusCode.PERMISSION_DENIED]: 403,
  [StatusCode.RESOURCE_EXHAUSTED]: 429,
  [StatusCode.FAILED_PRECONDITION]: 400,
  [StatusCode.ABORTED]: 409,
  [StatusCode.OUT_OF_RANGE]: 400,
  [StatusCode.UNIMPLEMENTED]: 501,
  [StatusCode.UNAVAILABLE]: 503,
  [StatusCode.UNAUTHENTICATED]: 401,
};

/** Maps a gRPC status code to an HTTP status. */
export function httpStatus(code: number): number {
  return httpStatuses[code] ?? 500;
}

/**
 * The prefix of headers that grpc-gateway forwards as metadata. Some clients send their token as `Grpc-Metadata-Token`.
 */
const metadataPrefix = 'grpc-metadata-';

/**
 * Converts an HTTP request to a gRPC call. The `authorization` header carries the token.
 * @throws StatusError for invalid binary metadata
 */
export function callOf(path: string, { headers, signal }: Pick<HttpRequest, 'headers' | 'signal'>): ServerCall {
  const metadata = Object.entries(headers).flatMap(([name, value = '']): [string, string | Uint8Array][] => {
    if (name === 'authorization') return [[name, value]];
    if (!name.startsWith(metadataPrefix)) return [];
    return [[name.slice(metadataPrefix.length), name.endsWith('-bin') ? binaryOf(name, value) : value]];
  });
  return {
    path,
    metadata,
    peer: 'http',
    deadline: Infinity,
    signal,
    sendMetadata: () => undefined,
    setTrailers: () => undefined,
  };
}

function binaryOf(name: string, value: string): Uint8Array {
  const text = value.replace(/={1,2}$/, '');
  const wrong = text.search(/[^A-Za-z0-9+/]/);
  if (wrong < 0 && text.length % 4 !== 1) return Buffer.from(text, 'base64');
  const header = name.replaceAll(/(?<=^|-)[a-z]/g, (letter) => letter.toUpperCase());
  const reason = `illegal base64 data at input byte ${wrong < 0 ? text.length : wrong}`;
  throw new StatusError(StatusCode.INVALID_ARGUMENT, `invalid binary header ${header}: ${reason}`);
}

/** Converts a service's error to a status. */
export function statusOf(error: unknown): Pick<Status, 'code' | 'message'> {
  if (error instanceof Error && 'status' in error) return error.status as Status;
  return { code: StatusCode.UNKNOWN, message: error instanceof Error ? error.message : String(error) };
}
