import { DamagedDataError } from '@tikv-client/engine';

/**
 * RocksDB's messages for a damaged table. The binding drops the kind of a status, and its code is `EIO` for any failed
 * read. Each block has a checksum, so the content of a block cannot be wrong in another way.
 */
const damage = /^(block checksum mismatch|truncated block read|Bad table magic number|Sst file size mismatch)/;

/** Rethrows an error of the binding, as a `DamagedDataError` if it proves damage. */
export function throwEngineError(error: unknown): never {
  const { message } = error as Error;
  throw damage.test(message) ? new DamagedDataError(message, { cause: error }) : error;
}
