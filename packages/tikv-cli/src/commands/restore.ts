import { TextFileError, transcodeToUtf8 } from '@tikv-client/text-file';
import { CommandError } from '../command-error.js';
import type { Context } from '../context/context.js';
import { startOfDump } from '../dump/dump-format.js';
import type { DumpPosition } from '../dump/dump-format.js';
import { openSource } from '../dump/named-pipe.js';
import { readDump } from '../dump/read-dump.js';
import type { DumpEntry } from '../dump/read-dump.js';
import { RestoreUndoneError } from '../dump/restore-check.js';
import { RestoreTarget } from '../dump/restore-target.js';
import type { TargetFlags } from '../dump/restore-target.js';
import { describeContents, describeSource, summaryOf } from '../dump/summary.js';
import { escapeMessage } from '../format/escape.js';
import { describePlace, placeOf } from '../format/place.js';
import { formatCount, formatSize } from '../format/quantities.js';

export interface RestoreFlags extends TargetFlags {
  readonly check?: boolean;
  readonly raw?: boolean;
}

/** Verifies a dump, writes its pairs one block after another, and reads them back. */
export async function restore(context: Context, name: string, flags: RestoreFlags): Promise<void> {
  const { formats, print } = context;
  const path = name === '/dev/stdin' ? '-' : name;
  if (flags.check === true) {
    const position = await verify(context, path, flags);
    const verdict = `${escapeMessage(nameOf(path))} is complete and intact: ${describeContents(position)}`;
    return print.result(
      () => `${verdict}\n${describeSource(position, formats)}`,
      () => ({ file: path, ...summaryOf(position, formats) }),
    );
  }
  // A pipe can be read only once, so it gets no separate verification pass. Each of its blocks is still verified before
  // it is written.
  const canReread = path !== '-' && (await context.files.stat(path)).isFile();
  const verified = canReread ? await verify(context, path, flags) : undefined;
  const { position, target } = await write(context, path, flags, verified);
  const { written, expired, expiredBytes } = target;
  const present = position.keys - written - expired;
  const place = placeOf(await context.connect());
  const { clusterId, keyspace } = position.header!;
  // A restore to the dump's own cluster and keyspace means that the range was emptied after the dump. The command
  // cannot tell how. Saved feed positions are still valid here, so their consumers would not notice a range deletion.
  if (flags.overwrite !== true && clusterId === place.clusterId && keyspace === place.keyspace) {
    print.note(
      'If deleteRange or unsafeDestroyRange emptied this range, change feeds have missed the deletions. Make their consumers copy it again',
    );
  }
  const verb = flags.allowChanges === true ? 'Wrote' : 'Restored';
  const outcome = [
    `${verb} ${describeContents({ ...position, keys: position.keys - expired, bytes: position.bytes - expiredBytes })}`,
    ...(present > 0 ? [`${formatCount(present, 'key')} already present`] : []),
    ...(expired > 0 ? [`skipped ${formatCount(expired, 'expired key')}`] : []),
  ];
  await print.result(
    () => [outcome.join('; '), describeSource(position, formats), `Target: ${describePlace(place)}`].join('\n'),
    () => ({
      file: path,
      ...summaryOf(position, formats),
      written,
      expired,
      targetClusterId: place.clusterId,
      targetKeyspace: place.keyspace,
    }),
  );
}

async function verify(context: Context, path: string, flags: RestoreFlags): Promise<DumpPosition> {
  let last = startOfDump;
  for await (const { position } of entriesOf(context, path, flags)) {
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
): Promise<{ position: DumpPosition; target: RestoreTarget }> {
  const { print } = context;
  let last = startOfDump;
  let target: RestoreTarget | undefined;
  try {
    for await (const { record, position } of entriesOf(context, path, flags)) {
      last = position;
      target ??= await RestoreTarget.open(context, position.header!, flags);
      target.checkCanStore(verified ?? position);
      if (record.kind === 'block') await target.write(record.pairs);
      print.progress(() => describeProgress(position, verified));
    }
    await target!.finish();
    if (verified !== undefined && verified.sha256 !== last.sha256) {
      throw new CommandError('badDump', `${path} changed between its verification and the restore`);
    }
    return { position: last, target: target! };
  } catch (error) {
    if (target?.hasSentWrites === true && !(error instanceof RestoreUndoneError)) {
      const flag = flags.overwrite === true ? '--overwrite' : '--resume';
      const written = `at least ${formatCount(target.written, 'key')} written`;
      print.warn(`the restore is incomplete, with ${written}. Repeat the command with ${flag} to finish it`);
    }
    throw error;
  }
}

async function* entriesOf(context: Context, path: string, { raw }: RestoreFlags): AsyncGenerator<DumpEntry, void> {
  if (path !== '-' && (await context.files.stat(path)).isDirectory())
    throw new CommandError('usage', `${path} is a directory`);
  const source = path === '-' ? context.stdin() : await openSource(context, path);
  try {
    // Convert the encoding, because Windows PowerShell saves redirected output as UTF-16.
    for await (const entry of readDump(transcodeToUtf8(source, nameOf(path)), nameOf(path))) {
      if (raw === true && entry.position.header?.data !== 'raw') {
        throw new CommandError('usage', `${nameOf(path)} holds transactional keys. Remove --raw`);
      }
      yield entry;
    }
  } catch (error) {
    throw error instanceof TextFileError ? new CommandError('badDump', error.message, { cause: error }) : error;
  }
}

function describeProgress({ keys, bytes }: DumpPosition, total: DumpPosition | undefined): string {
  const share = total === undefined ? '' : ` (${Math.floor((100 * bytes) / Math.max(1, total.bytes))}%)`;
  return `Restoring: ${formatCount(keys, 'key')}, ${formatSize(bytes)}${share}`;
}

function nameOf(path: string): string {
  return path === '-' ? 'stdin' : path;
}
