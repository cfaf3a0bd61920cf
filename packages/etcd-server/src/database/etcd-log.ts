import { BinaryReader, noBytes, numberFields } from '@tikv-client/wire';

/** Kinds of records: an entry, and how far the log was committed. */
const entryRecord = 2n;
const stateRecord = 3n;
const frameHeadBytes = 8;

/** How far a log goes, as indexes of entries; 0 where its file does not say. */
export interface LogEnd {
  /** An etcd that is killed may not have written that more was. */
  readonly committed: bigint;
  readonly newest: bigint;
}

/** What the newest file of etcd's log (`member/wal/`) says of its end. Each file begins with how far the ones before were committed. */
export function endOfLog(log: Buffer): LogEnd {
  let [committed, newest] = [0n, 0n];
  for (let at = 0; at + frameHeadBytes <= log.length;) {
    const length = log.readUIntLE(at, 6);
    // The rest of the file was only reserved.
    if (length === 0) break;
    // The last byte says whether there is a filling, and how long it is.
    const last = log[at + 7]!;
    const start = at + frameHeadBytes;
    at = start + length + (last >= 0x80 ? last & 7 : 0);
    // What was being written when it ended was not confirmed to anybody.
    if (at > log.length) break;
    const { kind, content } = recordOf(log.subarray(start, start + length));
    // The third field of either is an index.
    if (kind === entryRecord) newest = numberFields(content, 3)[2]!;
    else if (kind === stateRecord) committed = numberFields(content, 3)[2]!;
  }
  return { committed, newest };
}

/** A record has kind, checksum and content as its fields. */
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
