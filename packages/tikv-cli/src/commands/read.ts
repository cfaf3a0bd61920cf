import { TxnAbortedByGcError } from 'tikv-client';
import type { RawClient, Snapshot } from 'tikv-client';
import { CommandError } from '../command-error.js';
import type { Context } from '../context/context.js';
import { StdoutClosedError } from '../context/printer.js';
import { SnapshotHold } from '../context/snapshot-hold.js';
import { joinFields } from '../format/long-text.js';
import { allKeys, parseRange } from '../format/range.js';
import type { RangeFlags } from '../format/range.js';

type Reader = RawClient | Snapshot;

interface ReadFlags {
  readonly raw?: boolean;
  readonly at?: bigint;
}

export interface GetFlags extends ReadFlags {
  readonly binary?: boolean;
}

export interface ScanFlags extends ReadFlags, RangeFlags {
  readonly limit?: number;
  readonly reverse?: boolean;
  readonly keysOnly?: boolean;
}

/** A scan that prints to a terminal stops after this many keys, unless it has a limit. */
export const terminalScanLimit = 100;
/** A read sets a hold on garbage collection only after this time, so that a short read writes nothing to PD. */
const holdDelayMs = 10_000;
/** A scan that is forgotten in a pager stops holding back garbage collection after a day, as the client's reads do. */
const holdLimits = { ttlMs: 600_000, maxAgeMs: 86_400_000 };

/** Prints the value of one key. */
export async function get(context: Context, keyText: string, flags: GetFlags): Promise<void> {
  const { call, formats, print } = context;
  const key = formats.parseKey(keyText, 'the key');
  if (flags.binary === true && context.io.stdout.isTerminal === true) {
    throw new CommandError('usage', '--binary does not write to a terminal: redirect stdout');
  }
  const value = await read(context, flags, async (reader) => reader.get(key, call));
  if (value === undefined) {
    const { keyspace } = await context.connect();
    const where = keyspace === undefined ? '' : ` (keyspace ${keyspace.name})`;
    throw new CommandError('notFound', `key not found: ${formats.keyText(key)}${where}`);
  }
  if (flags.binary === true) return print.write(value);
  await print.result(
    () => formats.valueText(value),
    () => ({ ...formats.keyJson('key', key), ...formats.valueJson('value', value) }),
  );
}

/** Prints the pairs of a range. */
export async function scan(context: Context, flags: ScanFlags): Promise<void> {
  const { call, formats, print } = context;
  const range = parseRange(flags, formats) ?? allKeys;
  const isCapped = flags.limit === undefined && context.io.stdout.isTerminal === true;
  const keyOnly = flags.keysOnly === true;
  const options = { ...call, keyOnly, limit: isCapped ? terminalScanLimit + 1 : flags.limit };
  const printAll = async (reader: Reader): Promise<void> => {
    let count = 0;
    const pairs = reader[flags.reverse === true ? 'reverseScanIterator' : 'scanIterator'](range, options);
    for await (const { key, value } of pairs) {
      if (isCapped && count === terminalScanLimit) {
        await print.flush();
        return print.warn(`stopped after ${terminalScanLimit} keys. Set --limit, or pipe the output, to see more`);
      }
      count += 1;
      await print.result(
        () => (keyOnly ? formats.keyText(key) : joinFields(formats.keyText(key), formats.valueText(value))),
        () => ({ ...formats.keyJson('key', key), ...(keyOnly ? {} : formats.valueJson('value', value)) }),
      );
    }
  };
  await read(context, flags, printAll).catch((error: unknown) => {
    if (error instanceof TxnAbortedByGcError) print.warn('keys may be missing anywhere in the output. Repeat the scan');
    throw error;
  });
}

/**
 * Runs `use` on raw keys or on a snapshot. It rejects with `TxnAbortedByGcError` if garbage collection passed the
 * snapshot before `use` finished.
 */
async function read<T>(context: Context, { raw, at }: ReadFlags, use: (reader: Reader) => Promise<T>): Promise<T> {
  const { call } = context;
  const client = await context.connect();
  if (raw === true) return use(client.raw);
  const snapshot = await client.snapshot({ ...call, timestamp: at, cache: false });
  const { timestamp } = snapshot;
  const hold = new SnapshotHold(client, context, { id: `tikv-scan-${context.randomId()}`, timestamp, ...holdLimits });
  hold.startAfter(holdDelayMs);
  try {
    const result = await use(snapshot);
    await client.admin.checkHistory(timestamp, call);
    return result;
  } catch (error) {
    // A closed pipe counts as success, so check that garbage collection has not affected the output written so far.
    if (error instanceof StdoutClosedError) await client.admin.checkHistory(timestamp, call);
    throw error;
  } finally {
    await hold.release();
  }
}
