import { crc32 } from 'node:zlib';

/*
 * Each write to a log is one frame, and a frame is written only after the previous one is durable. After a power
 * failure, only the last frame can therefore be incomplete. Any other mismatch is corruption.
 *
 *   u32 marker | u32 length of the payload | u32 CRC of the payload | u32 CRC of these 12 bytes, the position and the salt | payload | end mark
 *
 * Numbers are little-endian. The position is the frame's place in its file, and the salt is a random number per log
 * segment. They keep a copy of a frame, which a client may have stored as a value, from being mistaken for a frame. The
 * end mark is never 0, because a torn write can leave zeros at the end of a file that already has its new length.
 */

export const frameHeaderBytes = 16;
const frameEndBytes = 1;
/** The bytes of a frame besides its payload. */
export const frameOverheadBytes = frameHeaderBytes + frameEndBytes;

const marker = 0x4c_52_45_54;
const endMark = 0xe5;
const sectorBytes = 512;
const crcPolynomial = 0xed_b8_83_20;

/** Writes a frame's header and end mark. The payload starts at `frameHeaderBytes`, and one byte follows it. */
export function sealFrame(frame: Uint8Array, position: number, salt: number): void {
  const view = new DataView(frame.buffer, frame.byteOffset, frame.byteLength);
  const length = frame.length - frameOverheadBytes;
  view.setUint32(0, marker, true);
  view.setUint32(4, length, true);
  view.setUint32(8, crc32(frame.subarray(frameHeaderBytes, frameHeaderBytes + length)), true);
  view.setUint32(12, headerCrc(frame, position, salt), true);
  frame[frame.length - 1] = endMark;
}

/** Returns the payload length from the `frameHeaderBytes` of `head`, or undefined if they are not a valid header. */
export function payloadLengthOf(head: Uint8Array, position: number, salt: number): number | undefined {
  if (head.length < frameHeaderBytes) return undefined;
  const view = viewOf(head);
  if (view.getUint32(0, true) !== marker || view.getUint32(12, true) !== headerCrc(head, position, salt))
    return undefined;
  return view.getUint32(4, true);
}

/** Returns a view of a whole frame's payload, or undefined if the frame is invalid. */
export function openFrame(frame: Uint8Array, position: number, salt: number): Uint8Array | undefined {
  if (payloadLengthOf(frame, position, salt) !== frame.length - frameOverheadBytes || frame.at(-1) !== endMark) {
    return undefined;
  }
  const payload = frame.subarray(frameHeaderBytes, -frameEndBytes);
  return crc32(payload) === viewOf(frame).getUint32(8, true) ? payload : undefined;
}

/** How a log file ends: cleanly, in a torn write, or in corruption. */
export type LogEnd = 'complete' | 'torn' | 'damaged';

export interface ScannedFrames {
  readonly payloads: readonly Uint8Array[];
  /** Where the last good frame ends. */
  readonly end: number;
  readonly how: LogEnd;
}

/** Reads the frames of a file from `start` on. `payloads` are views. */
export function scanFrames(bytes: Uint8Array, start: number, salt: number): ScannedFrames {
  const payloads: Uint8Array[] = [];
  let at = start;
  while (at < bytes.length) {
    const payload = frameAt(bytes, at, salt);
    if (payload === undefined) return { payloads, end: at, how: isTorn(bytes, at, salt) ? 'torn' : 'damaged' };
    payloads.push(payload);
    at += payload.length + frameOverheadBytes;
  }
  return { payloads, end: at, how: 'complete' };
}

function frameAt(bytes: Uint8Array, at: number, salt: number): Uint8Array | undefined {
  const length = payloadLengthOf(bytes.subarray(at, at + frameHeaderBytes), at, salt);
  return length === undefined ? undefined : openFrame(bytes.subarray(at, at + length + frameOverheadBytes), at, salt);
}

/**
 * Whether the bad frame at `at` is a write that a power failure interrupted. Such a frame is the last one, and lacks
 * its end or whole sectors. A complete frame with wrong bytes is corruption even if it is the last, because it may have
 * been acknowledged.
 */
function isTorn(bytes: Uint8Array, at: number, salt: number): boolean {
  const length = payloadLengthOf(bytes.subarray(at, at + frameHeaderBytes), at, salt);
  if (length !== undefined) {
    const end = at + length + frameOverheadBytes;
    if (end > bytes.length) return true;
    if (end < bytes.length) return false;
  } else if (nextFrameAfter(bytes, at, salt) !== undefined) {
    return false;
  }
  return bytes.length - at < frameHeaderBytes || bytes.at(-1) === 0 || hasEmptySector(bytes, at);
}

/** Returns the offset of the first valid frame after `at`. */
export function nextFrameAfter(bytes: Uint8Array, at: number, salt: number): number | undefined {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const start = Buffer.alloc(4);
  start.writeUInt32LE(marker);
  for (let found = buffer.indexOf(start, at + 1); found !== -1; found = buffer.indexOf(start, found + 1)) {
    if (frameAt(bytes, found, salt) !== undefined) return found;
  }
  return undefined;
}

/** Recovers the salt from the frame at `at`, by running its header's CRC backwards. Undefined if there is no frame. */
export function saltOf(bytes: Uint8Array, at: number): number | undefined {
  if (bytes.length < at + frameHeaderBytes) return undefined;
  let crc = ~(viewOf(bytes).getUint32(at + 12, true) ^ at);
  for (let byte = at + 11; byte >= at; byte--) {
    for (let bit = 0; bit < 8; bit++) crc = crc < 0 ? ((crc ^ crcPolynomial) << 1) | 1 : crc << 1;
    crc ^= bytes[byte]!;
  }
  const salt = ~crc >>> 0;
  return frameAt(bytes, at, salt) === undefined ? undefined : salt;
}

function hasEmptySector(bytes: Uint8Array, from: number): boolean {
  for (let sector = Math.floor(from / sectorBytes) * sectorBytes; sector < bytes.length; sector += sectorBytes) {
    if (bytes.subarray(Math.max(sector, from), sector + sectorBytes).every((byte) => byte === 0)) return true;
  }
  return false;
}

function headerCrc(frame: Uint8Array, position: number, salt: number): number {
  return (crc32(frame.subarray(0, 12), salt) ^ position) >>> 0;
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
