import { nextKey } from '@tikv-client/codec';
import { silentLogger } from '@tikv-client/runtime';
import type { LogFields, Logger } from '@tikv-client/runtime';
import { InvalidArgumentError, TooLargeError } from 'tikv-client';
import type { Change } from 'tikv-client';
import { CommandError } from '../command-error.js';
import type { Context } from '../context/context.js';
import type { Printer } from '../context/printer.js';
import type { Formats } from '../format/formats.js';
import { joinFields } from '../format/long-text.js';
import type { LongText } from '../format/long-text.js';
import { describePlace, describeRange, placeOf } from '../format/place.js';
import { formatSize, formatTimestamp } from '../format/quantities.js';
import { allKeys, parseRange } from '../format/range.js';
import type { Range, RangeFlags } from '../format/range.js';
import { checkKindForWatch } from '../guard/data-kind.js';

export interface WatchFlags extends RangeFlags {
  readonly raw?: boolean;
  /** A timestamp or a position. */
  readonly after?: bigint | string;
  /** Bytes. */
  readonly buffer: number;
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
  const { after, previous = false, buffer: bufferBytes } = flags;
  const feed = await source
    .watch(range, { ...call, after, previous, bufferBytes, progress: true })
    .catch((error: unknown) => explain(error, flags));
  let printed = { timestamp: feed.timestamp, position: feed.position };
  let count = 0;
  const watched = `${describePlace(placeOf(client))}, ${describeRange(range, formats)}`;
  print.note(`Watching changes after ${formatTimestamp(printed.timestamp)} in ${watched}`);
  if (keyText !== undefined)
    print.note(`Only the key ${formats.keyText(range.start)} is watched. Use --prefix for a range`);
  try {
    for await (const { changes, timestamp, position } of feed) {
      for (const change of changes) {
        await print.result(
          () => changeText(change, flags, formats),
          () => changeJson(change, flags, formats),
        );
      }
      if (flags.checkpoints === true) {
        await print.result(
          () => `${timestamp}\tcheckpoint`,
          () => ({ type: 'checkpoint', timestamp, position }),
        );
      }
      await print.flush();
      printed = { timestamp, position };
      count += changes.length;
      if (count >= (flags.limit ?? Infinity)) break;
    }
  } catch (error) {
    explain(error, flags);
  } finally {
    await feed.close();
    print.note(`Printed all changes up to ${printed.timestamp}. Continue with --after ${printed.timestamp}`);
    print.note(`To have the cluster, keyspace and range checked as well, use --after ${printed.position}`);
  }
}

/** Rethrows an error of the feed, reworded to name the command's flags instead of the feed's options. */
function explain(error: unknown, { buffer, previous }: WatchFlags): never {
  if (error instanceof TooLargeError) {
    const problem = `one commit, or the transactions that are open at one time, exceed the buffer of ${formatSize(buffer)}`;
    error.message = `${problem}. Continue with a larger --buffer${previous === true ? ', or without --previous' : ''}`;
  } else if (error instanceof InvalidArgumentError) {
    error.message = error.message.replace('options.after', '--after').replace('options.bufferBytes', '--buffer');
  }
  throw error;
}

/** A feed retries without a limit, so only its warnings distinguish an outage from a quiet range. */
function warningsTo(print: Printer): Logger {
  const warn = (message: string, fields?: LogFields): void => {
    const cause = fields?.['error'];
    // This error ends the command, which then explains it in terms of its flags.
    if (cause instanceof TooLargeError) return;
    const details = cause instanceof Error ? [cause.message] : [fields?.['address'], fields?.['reason']];
    print.warn([message, ...details.filter((detail) => typeof detail === 'string')].join(': '));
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
