import { InvalidArgumentError } from '@tikv-client/errors';

/** The kind of write that a call makes to single keys. Reads and range deletions are safe in every column family. */
export type RawWrite = 'put' | 'delete';

/**
 * The column families in which each kind of write can crash a store. TiKV's `resolved_ts` component decodes these
 * writes as transaction records when they are applied, and panics on raw keys and values. It ignores deletes in
 * `write`.
 */
const fatalFamilies: Readonly<Record<RawWrite, readonly string[]>> = { put: ['lock', 'write'], delete: ['lock'] };

/** Validates the column family of a call. Throws `InvalidArgumentError` for a write that could crash a store. */
export function toColumnFamily(family: unknown, write: RawWrite | undefined): string {
  if (typeof family !== 'string') throw new InvalidArgumentError('columnFamily', 'a string', typeof family);
  if (write !== undefined && fatalFamilies[write].includes(family)) {
    const reason = `TiKV keeps transaction records in '${family}', and a raw ${write} there can crash the store`;
    const limit = `'default' or omitted (${reason}; deleteRange removes existing data safely)`;
    throw new InvalidArgumentError('columnFamily', limit, `'${family}'`);
  }
  return family;
}
