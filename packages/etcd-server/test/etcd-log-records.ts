import { BinaryWriter } from '@tikv-client/wire';

/** Builds an etcd WAL record with an entry at this index. */
export function entryRecord(index: bigint): Buffer {
  return frame(
    2,
    new BinaryWriter().uint32(16).uint64(2n).uint32(24).uint64(index).uint32(34).bytes(Buffer.from('put')),
  );
}

/** Builds a hard-state record with this commit index. */
export function stateRecord(committed: bigint): Buffer {
  return frame(3, new BinaryWriter().uint32(8).uint64(2n).uint32(24).uint64(committed));
}

/** Frames a record: its length, then its bytes padded to a multiple of 8. The length's top byte encodes the padding. */
function frame(kind: number, content: BinaryWriter): Buffer {
  const record = new BinaryWriter().uint32(8).uint32(kind).uint32(16).uint32(99).uint32(26).bytes(content.finish());
  const bytes = Buffer.from(record.finish());
  const padding = (8 - (bytes.length % 8)) % 8;
  const head = Buffer.alloc(8);
  head.writeUIntLE(bytes.length, 0, 6);
  head[7] = padding === 0 ? 0 : 0x80 | padding;
  return Buffer.concat([head, bytes, Buffer.alloc(padding)]);
}
