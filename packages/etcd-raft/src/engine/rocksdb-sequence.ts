/*
 * RocksDB numbers its writes, but does not check that its log files continue its tables. If the MANIFEST was cut short,
 * or the older of two logs is gone, it opens with later writes and without earlier ones. This file finds such a gap.
 * Checksums are left to RocksDB.
 *
 * Both kinds of file hold records, in fragments that do not cross a block:
 *
 *   u32 checksum | u16 length | u8 type | data
 */

const blockBytes = 32 * 1024;
const headerBytes = 7;
const types = { whole: 1, last: 4 } as const;
/** A record of a log starts with the u64 sequence number of its first write, and the u32 number of writes. */
const batchHeaderBytes = 12;
/** The tags of a MANIFEST record's fields, up to the last sequence number. Each is followed by a number or a string. */
const tags = { logNumber: 2, lastSequence: 4, numbers: [2, 3, 9, 10, 203], strings: [1, 8193] };

/** Returns the sequence number of the last write in a MANIFEST's tables, and the lowest number of a log in use. */
export function flushedPart(manifest: Buffer): { readonly sequence: number; readonly firstLog: number } {
  let [sequence, firstLog] = [0, 0];
  for (const { record } of recordsOf(manifest)) {
    let at = 0;
    const varint = (): number => {
      for (let value = 0, weight = 1; ; weight *= 128) {
        const byte = record[at++] ?? 0;
        value += (byte & 127) * weight;
        if (byte < 128) return value;
      }
    };
    while (at < record.length) {
      const [tag, value] = [varint(), varint()];
      if (tag === tags.lastSequence) sequence = Math.max(sequence, value);
      if (tag === tags.logNumber) firstLog = Math.max(firstLog, value);
      if (tags.strings.includes(tag)) at += value;
      else if (!tags.numbers.includes(tag)) break;
    }
  }
  return { sequence, firstLog };
}

/** Returns the length of a log up to its first gap after the write `sequence`, and the last write before that gap. */
export function continuousPart(log: Buffer, sequence: number): { readonly length: number; readonly sequence: number } {
  let part = { length: 0, sequence };
  for (const { record, end } of recordsOf(log)) {
    const first = record.length < batchHeaderBytes ? Infinity : Number(record.readBigUInt64LE(0));
    if (first > part.sequence + 1) break;
    part = { length: end, sequence: Math.max(part.sequence, first + record.readUInt32LE(8) - 1) };
  }
  return part;
}

function* recordsOf(file: Buffer): Generator<{ readonly record: Buffer; readonly end: number }> {
  const fragments: Buffer[] = [];
  for (let at = 0; at + headerBytes <= file.length;) {
    const [end, type] = [at + headerBytes + file.readUInt16LE(at + 4), file[at + 6]!];
    if (end > file.length || type < types.whole || type > types.last) return;
    fragments.push(file.subarray(at + headerBytes, end));
    if (type === types.whole || type === types.last) yield { record: Buffer.concat(fragments.splice(0)), end };
    const rest = blockBytes - (end % blockBytes);
    at = rest < headerBytes ? end + rest : end;
  }
}
