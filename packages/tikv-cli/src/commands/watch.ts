import { nextKey } from '@tikv-client/codec';
import { silentLogger } from '@tikv-client/runtime';
import type { LogFields, Logger } from '@tikv-client/runtime';
import type { Change } from 'tikv-client';
import { CommandError } from '../command-error.js';
import type { Context } from '../context/context.js';
import type { Printer } from '../context/printer.js';
import type { Formats } from '../format/formats.js';
import { joinFields } from '../format/long-text.js';
import type { LongText } from '../format/long-text.js';
import { formatTimestamp } from '../format/quantities.js';
import { allKeys, parseRange } from '../format/range.js';
import type { Range, RangeFlags } from '../format/range.js';
import { checkKindForWatch } from '../guard/data-kind.js';

export interface WatchFlags extends RangeFlags {
  readonly raw?: boolean;
  readonly after?: bigint;
  readonly previous?: boolean;
  readonly checkpoints?: boolean;
  readonly limit?: number;
}

/** Prints committed changes in commit order, until it is interrupted or reaches its limit. */
export async function watch(context: Context, keyText: string | undefined, flags: WatchFlags): Promise<void> {
  const { call, formats, print } = context;
  const range = watchedRange(keyText, flags, formats);
  const client = await context.connect({ logger: warningsTo(print) });
  if (flags.raw !== true) await checkKindForWatch(client, range, call);
  const source = flags.raw === true ? client.raw : client.txn;
  const feed = await source.watch(range, { ...call, after: flags.after, progress: true });
  let printedUpTo = feed.timestamp;
  let count = 0;
  print.note(`Watching changes after ${formatTimestamp(printedUpTo)}`);
  if (keyText !== undefined)
    print.note(`Only the key ${formats.keyText(range.start)} is watched. Use --prefix for a range`);
  try {
    for await (const { changes, timestamp } of feed) {
      for (const change of changes) {
        await print.result(
          () => changeText(change, flags, formats),
          () => changeJson(change, flags, formats),
        );
      }
      if (flags.checkpoints === true) {
        await print.result(
          () => `${timestamp}\tcheckpoint`,
          () => ({ type: 'checkpoint', timestamp }),
        );
      }
      await print.flush();
      printedUpTo = timestamp;
      count += changes.length;
      if (count >= (flags.limit ?? Infinity)) break;
    }
  } finally {
    await feed.close();
    print.note(`Printed all changes up to ${printedUpTo}. Continue with --after ${printedUpTo}`);
  }
}

/** A feed retries without a limit, so only its warnings distinguish an outage from a quiet range. */
function warningsTo(print: Printer): Logger {
  const warn = (message: string, fields?: LogFields): void => {
    const cause = fields?.['error'];
    print.warn(cause instanceof Error ? `${message}: ${cause.message}` : message);
  };
  return { ...silentLogger, warn, error: warn };
}

function watchedRange(keyText: string | undefined, flags: WatchFlags, formats: Formats): Range {
  const range = parseRange(flags, formats);
  if (keyText === undefined) return range ?? allKeys;
  if (range !== undefined) throw new CommandError('usage', 'give either a key or a range, not both');
  const key = formats.parseKey(keyText, 'the key');
  return { start: key, end: nextKey(key) };
}

function changeText({ commitTs, type, key, value, previous }: Change, flags: WatchFlags, formats: Formats): LongText {
  const values = flags.previous === true ? [value, previous] : value === undefined ? [] : [value];
  const cells = values.map((bytes) => (bytes === undefined ? '' : formats.valueText(bytes)));
  return joinFields(String(commitTs), type, formats.keyText(key), ...cells);
}

function changeJson(change: Change, flags: WatchFlags, formats: Formats): object {
  const { type, commitTs, startTs, key, previous } = change;
  return {
    type,
    commitTs,
    startTs,
    ...formats.keyJson('key', key),
    ...(change.type === 'put' && {
      ...formats.valueJson('value', change.value),
      expiresAtSeconds: change.expiresAtSeconds,
    }),
    ...(flags.previous === true && previous !== undefined && formats.valueJson('previous', previous)),
  };
}
