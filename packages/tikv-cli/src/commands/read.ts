import type { RawClient, Snapshot } from 'tikv-client';
import { CommandError } from '../command-error.js';
import type { Context } from '../context/context.js';
import { joinFields } from '../format/long-text.js';
import { allKeys, parseRange } from '../format/range.js';
import type { RangeFlags } from '../format/range.js';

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

/** Prints the value of one key. */
export async function get(context: Context, keyText: string, flags: GetFlags): Promise<void> {
  const { call, formats, print } = context;
  const key = formats.parseKey(keyText, 'the key');
  if (flags.binary === true && context.io.stdout.isTerminal === true) {
    throw new CommandError('usage', '--binary does not write to a terminal: redirect stdout');
  }
  const value = await (await readerOf(context, flags)).get(key, call);
  if (value === undefined) throw new CommandError('notFound', `key not found: ${formats.keyText(key)}`);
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
  const reader = await readerOf(context, flags);
  let count = 0;
  for await (const { key, value } of reader[flags.reverse === true ? 'reverseScanIterator' : 'scanIterator'](
    range,
    options,
  )) {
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
}

async function readerOf(context: Context, { raw, at }: ReadFlags): Promise<RawClient | Snapshot> {
  const client = await context.connect();
  return raw === true ? client.raw : client.snapshot({ ...context.call, timestamp: at, cache: false });
}
