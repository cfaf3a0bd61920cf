import { concatBytes, encodeBytes, encodeUint, intersectRanges } from '@tikv-client/codec';
import type { CallOptions, TikvClient } from 'tikv-client';
import { CommandError } from '../command-error.js';
import { rangeOfPrefix } from '../format/range.js';
import type { Range } from '../format/range.js';

/** TiDB's metadata starts with `m`, and its rows and indexes with `t` and a table id. */
const tidbRanges = [Buffer.from('m'), Buffer.from('t\x80', 'latin1')].map(rangeOfPrefix);
/** TiDB's counter of table ids. It is stored as a string, type `s`, in the metadata. */
const nextGlobalIdKey = concatBytes(Buffer.from('m'), encodeBytes(Buffer.from('NextGlobalID')), encodeUint(0x73n));

/** Rejects a transactional write to TiDB's keys, in a cluster or keyspace where TiDB has stored its metadata. */
export async function checkOutsideTidb(client: TikvClient, range: Range, call: CallOptions): Promise<void> {
  const overlaps = ({ start, end }: Range): boolean =>
    intersectRanges({ startKey: start, endKey: end }, { startKey: range.start, endKey: range.end }) !== undefined;
  if (!tidbRanges.some(overlaps)) return;
  if ((await (await client.snapshot(call)).get(nextGlobalIdKey, call)) === undefined) return;
  throw new CommandError(
    'unsafe',
    'TiDB stores its data here, and this write touches its keys (those that start with m or t\\x80). Choose other keys, or add --force to write anyway',
  );
}
