import { ErrorCode } from '../frames/connection-error.js';
import { StatusCode } from '../protocol/status.js';

/** Percent-encodes a `grpc-message`: `%` and every UTF-8 byte that is not printable ASCII become `%XX`. */
export function encodeStatusText(text: string): string {
  if (/^[ -$&-~]*$/.test(text)) return text;
  let encoded = '';
  for (const byte of Buffer.from(text)) {
    const isPlain = byte >= 0x20 && byte <= 0x7e && byte !== 0x25;
    encoded += isPlain ? String.fromCharCode(byte) : `%${byte.toString(16).toUpperCase().padStart(2, '0')}`;
  }
  return encoded;
}

/** Decodes a `grpc-message`. Invalid escapes are left unchanged. */
export function decodeStatusText(text: string): string {
  if (!text.includes('%')) return text;
  const octets = text.replaceAll(/%([0-9a-fA-F]{2})/g, (_escape, hex: string) =>
    String.fromCharCode(parseInt(hex, 16)),
  );
  return Buffer.from(octets, 'latin1').toString();
}

/** Maps the HTTP status of a non-gRPC response to a status code (gRPC, "HTTP to gRPC Status Code Mapping"). */
export function statusOfHttp(status: number): StatusCode {
  switch (status) {
    case 400:
      return StatusCode.INTERNAL;
    case 401:
      return StatusCode.UNAUTHENTICATED;
    case 403:
      return StatusCode.PERMISSION_DENIED;
    case 404:
      return StatusCode.UNIMPLEMENTED;
    case 429:
    case 502:
    case 503:
    case 504:
      return StatusCode.UNAVAILABLE;
    default:
      return StatusCode.UNKNOWN;
  }
}

/** The status for a call whose stream was reset with an HTTP/2 error code (gRPC over HTTP/2, "Errors"). */
export function statusOfReset(code: number): StatusCode {
  switch (code) {
    case ErrorCode.REFUSED_STREAM:
      return StatusCode.UNAVAILABLE;
    case ErrorCode.CANCEL:
      return StatusCode.CANCELLED;
    case ErrorCode.ENHANCE_YOUR_CALM:
      return StatusCode.RESOURCE_EXHAUSTED;
    case ErrorCode.INADEQUATE_SECURITY:
      return StatusCode.PERMISSION_DENIED;
    default:
      return StatusCode.INTERNAL;
  }
}
