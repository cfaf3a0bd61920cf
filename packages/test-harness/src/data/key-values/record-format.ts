import type { Pair } from '@tikv-client/workloads';

/** No store accepts a larger record. */
export const maxRecordBytes = 16 * 2 ** 20;

/** Parses a stream of chunks into batches of records. Throws RecordError. */
export type RecordReader = (file: string, chunks: AsyncIterable<Uint8Array>) => AsyncIterable<readonly Pair[]>;
