import type { Entry, HardState } from '@tikv-client/raft';
import { frameHeaderBytes, frameOverheadBytes, sealFrame } from './frame.js';

/** The index and term of an entry, such as the last one in a snapshot. */
export interface LogPosition {
  readonly index: bigint;
  readonly term: bigint;
}

/**
 * One update of the write-ahead log. If `installed` is set, a snapshot at that position first replaces the log. Then
 * `entries` are appended.
 */
export interface LogBatch {
  readonly installed?: LogPosition | undefined;
  /** These overwrite the log from the index of the first one. */
  readonly entries: readonly Entry[];
  readonly hardState?: HardState | undefined;
}

/** The header of a segment (one file of the write-ahead log), stored in its first checksummed frame. */
export interface SegmentHead {
  readonly format: number;
  readonly sequence: bigint;
  /** The checksum salt for the segment's other frames. */
  readonly salt: number;
}

/* A payload is a sequence of records, each starting with its kind. */
const kinds = { head: 0, installed: 1, entries: 2, hardState: 3 } as const;

const positionBytes = 17;
const entriesHeadBytes = 13;
const entryHeadBytes = 13;
const hardStateBytes = 25;

export function encodeSegmentHead(head: SegmentHead): Uint8Array {
  const frame = new Uint8Array(frameOverheadBytes + 17);
  const view = new DataView(frame.buffer);
  view.setUint8(frameHeaderBytes, kinds.head);
  view.setUint32(frameHeaderBytes + 1, head.format, true);
  view.setUint32(frameHeaderBytes + 5, head.salt, true);
  view.setBigUint64(frameHeaderBytes + 9, head.sequence, true);
  sealFrame(frame, 0, 0);
  return frame;
}

/** Returns undefined if the payload is not a segment head. */
export function decodeSegmentHead(payload: Uint8Array): SegmentHead | undefined {
  if (payload[0] !== kinds.head || payload.length < 17) return undefined;
  const view = new DataView(payload.buffer, payload.byteOffset, payload.byteLength);
  return { format: view.getUint32(1, true), salt: view.getUint32(5, true), sequence: view.getBigUint64(9, true) };
}

/** Encodes batches as one frame, which `sealFrame` has yet to complete. */
export function encodeBatches(batches: readonly LogBatch[]): Uint8Array {
  let size = frameOverheadBytes;
  for (const { installed, entries, hardState } of batches) {
    if (installed !== undefined) size += positionBytes;
    if (hardState !== undefined) size += hardStateBytes;
    if (entries.length > 0) size += entriesHeadBytes;
    for (const { data } of entries) size += entryHeadBytes + data.length;
  }
  const frame = Buffer.allocUnsafe(size);
  const view = new DataView(frame.buffer, frame.byteOffset, frame.byteLength);
  let at = frameHeaderBytes;
  for (const { installed, entries, hardState } of batches) {
    if (installed !== undefined) {
      view.setUint8(at, kinds.installed);
      view.setBigUint64(at + 1, installed.index, true);
      view.setBigUint64(at + 9, installed.term, true);
      at += positionBytes;
    }
    const [first] = entries;
    if (first !== undefined) {
      view.setUint8(at, kinds.entries);
      view.setBigUint64(at + 1, first.index, true);
      view.setUint32(at + 9, entries.length, true);
      at += entriesHeadBytes;
      for (const { type, term, data } of entries) {
        view.setUint8(at, type);
        view.setBigUint64(at + 1, term, true);
        view.setUint32(at + 9, data.length, true);
        frame.set(data, at + entryHeadBytes);
        at += entryHeadBytes + data.length;
      }
    }
    if (hardState !== undefined) {
      view.setUint8(at, kinds.hardState);
      view.setBigUint64(at + 1, hardState.term, true);
      view.setBigUint64(at + 9, hardState.vote, true);
      view.setBigUint64(at + 17, hardState.commit, true);
      at += hardStateBytes;
    }
  }
  return frame;
}

/** Decodes each record of a payload as a batch. Returns undefined if it is malformed. Entry data are views. */
export function decodeBatches(payload: Uint8Array): LogBatch[] | undefined {
  const view = new DataView(payload.buffer, payload.byteOffset, payload.byteLength);
  const batches: LogBatch[] = [];
  let at = 0;
  try {
    while (at < payload.length) {
      const kind = view.getUint8(at);
      if (kind === kinds.installed) {
        const installed = { index: view.getBigUint64(at + 1, true), term: view.getBigUint64(at + 9, true) };
        batches.push({ installed, entries: [] });
        at += positionBytes;
      } else if (kind === kinds.hardState) {
        const [term, vote] = [view.getBigUint64(at + 1, true), view.getBigUint64(at + 9, true)];
        batches.push({ entries: [], hardState: { term, vote, commit: view.getBigUint64(at + 17, true) } });
        at += hardStateBytes;
      } else if (kind === kinds.entries) {
        const entries: Entry[] = [];
        let index = view.getBigUint64(at + 1, true);
        const count = view.getUint32(at + 9, true);
        at += entriesHeadBytes;
        while (entries.length < count) {
          const start = at + entryHeadBytes;
          const end = start + view.getUint32(at + 9, true);
          if (end > payload.length) return undefined;
          const [type, term] = [view.getUint8(at), view.getBigUint64(at + 1, true)];
          if (type > 2) return undefined;
          entries.push({ type: type as Entry['type'], term, index: index++, data: payload.subarray(start, end) });
          at = end;
        }
        batches.push({ entries });
      } else {
        return undefined;
      }
    }
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
  return batches;
}
