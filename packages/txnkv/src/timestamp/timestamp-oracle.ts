import type { CallOptions } from '@tikv-client/runtime';

/** Provides timestamps to transactions. `PdClient` implements it. */
export interface TimestampOracle {
  /** Gets a timestamp above all that were issued before. */
  getTimestamp(options?: CallOptions & { readonly deadline?: number | undefined }): Promise<bigint>;
}
