import { BinaryReader, noBytes, numberFields } from '@tikv-client/wire';

/** The WAL record types of an entry and of the hard state, which has the commit index. */
const entryRecord = 2n;
const stateRecord = 3n;
const frameHeadBytes = 8;

/** The last indexes in a WAL file. Each is 0 if the file does not record it. */
export interface LogEnd {
  /** A lower bound, because a killed etcd may not have written its latest commit index. */
  readonly committed: bigint;
  readonly newest: bigint;
}

/**
 * Reads the last indexes from etcd's newest WAL file (`member/wal/`). Each file starts with the commit index so far.
 */
export function endOfLog(log: Buffer): LogEnd {
  let [committed, newest] = [0n, 0n];
  for (let at = 0; at + frameHeadBytes <= log.length;) {
    const length = log.readUIntLE(at, 6);
    // The rest of the file is preallocated space.
    if (length === 0) break;
    // The last byte of the frame header encodes the length of the padding, if there is any.
    const last = log[at + 7]!;
    const start = at + frameHeadBytes;
    at = start + length + (last >= 0x80 ? last & 7 : 0);
    // A torn final record was never acknowledged.
    if (at > log.length) break;
    const { kind, content } = recordOf(log.subarray(start, start + length));
    // The index is field 3 in both messages.
    if (kind === entryRecord) newest = numberFields(content, 3)[2]!;
    else if (kind === stateRecord) committed = numberFields(content, 3)[2]!;
  }
  return { committed, newest };
}

/** A record's fields are its type, checksum and data. */
function recordOf(record: Uint8Array): { readonly kind: bigint; readonly content: Uint8Array } {
  const reader = new BinaryReader(record);
  const end = reader.open();
  let kind = 0n;
  let content = noBytes;
  while (reader.pos < end) {
    const tag = reader.uint32();
    if (tag === 8) kind = reader.int64();
    else if (tag === 26) content = reader.bytes();
    else reader.skip(tag);
  }
  return { kind, content };
}
