import { TextFileError, transcodeToUtf8 } from '@tikv-client/text-file';
import type { TxnPair } from 'tikv-client';
import { CommandError } from '../command-error.js';
import type { Context } from '../context/context.js';
import { scanCurrent } from '../context/scan-current.js';
import { startOfDump } from '../dump/dump-format.js';
import type { DumpHeader, DumpPosition } from '../dump/dump-format.js';
import { openSource } from '../dump/named-pipe.js';
import { readDump } from '../dump/read-dump.js';
import type { DumpEntry } from '../dump/read-dump.js';
import { RemainingPairs } from '../dump/remaining-pairs.js';
import { describeContents, summaryOf } from '../dump/summary.js';
import { escapeBytes, escapeMessage } from '../format/escape.js';
import { formatCount, formatSize } from '../format/quantities.js';
import { connectForWrite } from '../guard/check-write.js';

export interface RestoreFlags {
  readonly check?: boolean;
  readonly resume?: boolean;
  readonly overwrite?: boolean;
  readonly force?: boolean;
}

/** Verifies a dump and writes its pairs, one transaction per block. */
export async function restore(context: Context, name: string, flags: RestoreFlags): Promise<void> {
  const path = name === '/dev/stdin' ? '-' : name;
  if (flags.check === true) {
    const position = await verify(context, path);
    return context.print.result(
      () => `${escapeMessage(nameOf(path))} is complete and intact: ${describeContents(position)}`,
      () => ({ file: path, ...summaryOf(position) }),
    );
  }
  // A pipe can be read only once. Its blocks are still verified before they are written.
  const canReread = path !== '-' && (await context.files.stat(path)).isFile();
  const verified = canReread ? await verify(context, path) : undefined;
  const { position, written, empty } = await write(context, path, flags, verified);
  if (empty > 0) context.print.warn(`skipped ${formatCount(empty, 'key')} with an empty value, which reads as absent`);
  const present = position.keys - written - empty;
  await context.print.result(
    () =>
      `Restored ${describeContents(position)}${present > 0 ? `; ${formatCount(present, 'key')} already present` : ''}`,
    () => ({ file: path, ...summaryOf(position), written }),
  );
}

async function verify(context: Context, path: string): Promise<DumpPosition> {
  let last = startOfDump;
  for await (const { position } of entriesOf(context, path)) {
    last = position;
    context.print.progress(() => `Verifying: ${formatCount(position.keys, 'key')}, ${formatSize(position.bytes)}`);
  }
  return last;
}

async function write(
  context: Context,
  path: string,
  flags: RestoreFlags,
  verified: DumpPosition | undefined,
): Promise<{ position: DumpPosition; written: number; empty: number }> {
  const { call, print } = context;
  const outcome = { position: startOfDump, written: 0, empty: 0 };
  let remaining: RemainingPairs | undefined;
  let hasSentWrites = false;
  try {
    for await (const { record, position } of entriesOf(context, path)) {
      outcome.position = position;
      if (record.kind === 'header') {
        await connectForWrite(context, record.header, flags);
        if (flags.overwrite !== true) remaining = await compareWithTarget(context, record.header, flags);
      } else if (record.kind === 'block') {
        const pairs = record.pairs.filter(hasValue);
        const missing = (await remaining?.of(pairs)) ?? pairs;
        if (missing.length > 0) {
          hasSentWrites = true;
          // An insert fails if another client has written the key since the range was compared.
          const method = flags.overwrite === true ? 'put' : 'insert';
          await (
            await context.connect()
          ).runTransaction((txn) => {
            for (const { key, value } of missing) txn[method](key, value);
            return Promise.resolve();
          }, call);
        }
        outcome.written += missing.length;
        outcome.empty += record.pairs.length - pairs.length;
        print.progress(() => describeProgress(position, verified));
      }
    }
    await remaining?.assertNoMore();
    if (verified !== undefined && verified.sha256 !== outcome.position.sha256) {
      throw new CommandError('badDump', `${path} changed between its verification and the restore`);
    }
    return outcome;
  } catch (error) {
    if (hasSentWrites) {
      const flag = flags.overwrite === true ? '--overwrite' : '--resume';
      const written = `at least ${formatCount(outcome.written, 'key')} written`;
      print.warn(`the restore is incomplete, with ${written}. Repeat the command with ${flag} to finish it`);
    }
    throw error;
  }
}

async function compareWithTarget(
  context: Context,
  range: DumpHeader,
  { resume }: RestoreFlags,
): Promise<RemainingPairs> {
  const remaining = new RemainingPairs(withValues(scanCurrent(context, range)), (key) => {
    const problem =
      resume === true
        ? `cannot resume: the target range is not a partial restore of this dump, as it differs at ${escapeBytes(key)}. Add`
        : `the target range is not empty: it holds ${escapeBytes(key)}. Add --resume to continue an interrupted restore, or`;
    return new CommandError('unsafe', `${problem} --overwrite to replace the keys that the dump contains`);
  });
  if (resume !== true) await remaining.assertNoMore();
  return remaining;
}

async function* entriesOf(context: Context, path: string): AsyncGenerator<DumpEntry, void> {
  if (path !== '-' && (await context.files.stat(path)).isDirectory())
    throw new CommandError('usage', `${path} is a directory`);
  const source = path === '-' ? context.stdin() : await openSource(context, path);
  try {
    // Windows PowerShell saves redirected output as UTF-16.
    yield* readDump(transcodeToUtf8(source, nameOf(path)), nameOf(path));
  } catch (error) {
    throw error instanceof TextFileError ? new CommandError('badDump', error.message, { cause: error }) : error;
  }
}

/** Other clients can store an empty value. This client reads it as an absent key, and cannot write it. */
function hasValue({ value }: TxnPair): boolean {
  return value.length > 0;
}

async function* withValues(pairs: AsyncIterable<TxnPair>): AsyncGenerator<TxnPair, void> {
  for await (const pair of pairs) if (hasValue(pair)) yield pair;
}

function describeProgress({ keys, bytes }: DumpPosition, total: DumpPosition | undefined): string {
  const share = total === undefined ? '' : ` (${Math.floor((100 * bytes) / Math.max(1, total.bytes))}%)`;
  return `Restoring: ${formatCount(keys, 'key')}, ${formatSize(bytes)}${share}`;
}

function nameOf(path: string): string {
  return path === '-' ? 'stdin' : path;
}
