import { ConnectionError, ErrorCode } from '../frames/connection-error.js';

/** Returns the end of a padded frame's payload. The payload begins one byte after `start`. */
export function withoutPadding(bytes: Buffer, start: number, end: number): number {
  const padding = start < end ? (bytes[start] as number) : 0;
  if (start + 1 + padding > end)
    throw new ConnectionError(ErrorCode.PROTOCOL_ERROR, 'padding exceeds the frame length');
  return end - padding;
}
