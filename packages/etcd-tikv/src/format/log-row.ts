import { keyToString, readRecordHead } from '@tikv-client/etcd-server/internal/state';
import type { Change, KeyString } from '@tikv-client/etcd-server/internal/state';
import { BinaryReader, BinaryWriter } from '@tikv-client/wire';
import { logName } from './layout.js';

/**
 * The state before a batch of commands was committed. A TiKV snapshot at `baseTs` is exactly the store at
 * `baseRevision`.
 */
export interface BatchBase {
  readonly baseTs: bigint;
  readonly baseRevision: number;
}

/** A row of the store's change log: consecutive changes of one batch. */
export interface LogRow extends BatchBase {
  readonly changes: readonly Change[];
}

/** The part of a `LogRow` that is stored. The other fields of a change are read from its record. */
interface StoredLogRow extends BatchBase {
  readonly changes: readonly Pick<Change, 'main' | 'record' | 'sub'>[];
}

/** The limit on the total size of a row's records. A single larger change gets a row to itself. */
const maxRowBytes = 64 * 1024;

/** Encodes the changes of a batch as rows, each named after its last change. */
export function* encodeLogRows(batch: StoredLogRow): Generator<readonly [name: KeyString, value: Uint8Array]> {
  const { changes } = batch;
  for (let start = 0; start < changes.length;) {
    let end = start + 1;
    let bytes = changes[start]!.record.length;
    while (end < changes.length && (bytes += changes[end]!.record.length) <= maxRowBytes) end += 1;
    const { main, sub } = changes[end - 1]!;
    yield [logName(main, sub), encodeLogRow({ ...batch, changes: changes.slice(start, end) })];
    start = end;
  }
}

export function encodeLogRow({ baseTs, baseRevision, changes }: StoredLogRow): Uint8Array {
  const writer = new BinaryWriter().fixed64(baseTs).uint64(BigInt(baseRevision));
  for (const { main, sub, record } of changes)
    writer
      .uint32(main - baseRevision)
      .uint32(sub)
      .bytes(record);
  return writer.finish();
}

/** Decodes a row. Its records are views of `bytes`. */
export function decodeLogRow(bytes: Uint8Array): LogRow {
  const reader = new BinaryReader(bytes);
  const baseTs = reader.fixed64();
  const baseRevision = Number(reader.uint64());
  const changes: Change[] = [];
  while (reader.pos < reader.len) {
    const main = baseRevision + reader.uint32();
    const sub = reader.uint32();
    const record = reader.bytes();
    const { key, created } = readRecordHead(record);
    changes.push({ key: keyToString(key), main, sub, deleted: created === 0, created, record });
  }
  return { baseTs, baseRevision, changes };
}
