import type { Pair } from '@tikv-client/workloads';

/** The maximum size of one record in a key-value file. TiKV and etcd reject larger ones by default. */
export const maxRecordBytes = 16 * 2 ** 20;

/** Parses a stream of chunks into batches of records. Throws RecordError. */
export type RecordReader = (file: string, chunks: AsyncIterable<Uint8Array>) => AsyncIterable<readonly Pair[]>;
