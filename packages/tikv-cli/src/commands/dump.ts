import { createHash } from 'node:crypto';
import { resolve } from 'node:path';
import { equalBytes } from '@tikv-client/codec';
import { messageOf, formatDuration } from '@tikv-client/runtime/internal';
import { TxnAbortedByGcError } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { CommandError } from '../command-error.js';
import type { Context } from '../context/context.js';
import { SnapshotHold } from '../context/snapshot-hold.js';
import { assertAbsent, findResumePoint } from '../dump/dump-file.js';
import type { DumpHeader, DumpPosition } from '../dump/dump-format.js';
import { isNamedPipe } from '../dump/named-pipe.js';
import { describeContents, describeSource, summaryOf } from '../dump/summary.js';
import { writeDump } from '../dump/write-dump.js';
import type { Destination } from '../dump/write-dump.js';
import { escapeMessage, toJson } from '../format/escape.js';
import { describePlace, placeOf } from '../format/place.js';
import { formatTimestamp } from '../format/quantities.js';
import { allKeys, parseRange } from '../format/range.js';
import type { Range, RangeFlags } from '../format/range.js';
import { holdsKind } from '../guard/data-kind.js';

export interface DumpFlags extends RangeFlags {
  readonly raw?: boolean;
  readonly at?: bigint;
  readonly resume?: boolean;
  /** Milliseconds. */
  readonly keepSnapshot: number;
  /** Milliseconds. */
  readonly holdFor?: number;
}

const kindNames = { raw: 'raw', txn: 'transactional' } as const;

/** Writes a range to a file or a named pipe, or to stdout if `name` is `-`. */
export async function dump(context: Context, name: string, flags: DumpFlags): Promise<void> {
  const { formats, print } = context;
  const range = parseRange(flags, formats);
  const destination = await findDestination(context, name, flags);
  const { path, isPipe, resume } = destination;
  const client = await context.connect();
  const begun = resume?.position.header;
  if (begun !== undefined) checkSameDump(path, begun, client, range, flags);
  const header = begun ?? (await newHeader(context, client, range ?? allKeys, flags));
  const hold =
    header.data === 'raw'
      ? undefined
      : new SnapshotHold(client, context, {
          id: holdId(context, header, destination),
          timestamp: header.timestamp,
          ttlMs: flags.keepSnapshot,
        });
  let position: DumpPosition;
  if (resume?.position.isComplete === true) {
    print.note(`${path} is already complete`);
    position = resume.position;
  } else {
    position = await writeHeld(context, header, destination, hold, flags);
  }
  const lines = [
    `Dumped ${describeContents(position)}${isPipe ? '' : ` to ${escapeMessage(path)}`}`,
    describeSource(position, formats),
  ];
  const kept = await finishHold(context, hold, flags);
  if (kept !== undefined) lines.push(`The hold ${kept} keeps the later history for ${formatDuration(flags.holdFor!)}`);
  if (isPipe) return print.note(lines.join('\n'));
  await print.result(
    () => lines.join('\n'),
    () => ({ file: path, ...summaryOf(position, formats), hold: kept }),
  );
}

async function findDestination(context: Context, name: string, flags: DumpFlags): Promise<Destination> {
  const path = name === '/dev/stdout' ? '-' : name;
  const isPipe = path === '-' || (await isNamedPipe(context, path));
  if (isPipe && flags.resume === true) throw new CommandError('usage', '--resume needs a file, not stdout or a pipe');
  if (path === '-' && context.io.stdout.isTerminal === true) {
    throw new CommandError('usage', 'stdout is a terminal: redirect it, or name a file');
  }
  const resume = flags.resume === true ? await findResumePoint(context, path) : undefined;
  // Reject an existing file before setting the hold on garbage collection. With --at, the dump in that file can have
  // the same hold id, and failing later would remove that dump's hold.
  if (!isPipe && resume === undefined) await assertAbsent(context, path);
  return { path, isPipe, resume };
}

async function newHeader(context: Context, client: TikvClient, range: Range, flags: DumpFlags): Promise<DumpHeader> {
  const { call, print } = context;
  const [data, other] = flags.raw === true ? (['raw', 'txn'] as const) : (['txn', 'raw'] as const);
  const timestamp =
    data === 'raw'
      ? await client.pd.getTimestamp(call)
      : (await client.snapshot({ ...call, timestamp: flags.at })).timestamp;
  const place = placeOf(client);
  if (await holdsKind(client, other, range, call)) {
    const advice = data === 'raw' ? 'Remove --raw to dump them' : 'Add --raw to dump them';
    if (!(await holdsKind(client, data, range, call, timestamp))) {
      const found = `in ${describePlace(place)}, the range holds only ${kindNames[other]} keys`;
      throw new CommandError('unsafe', `nothing was dumped: ${found}. ${advice}`);
    }
    print.warn(`the range also holds ${kindNames[other]} keys, which this dump leaves out. ${advice}`);
  }
  return { data, ...place, apiVersion: client.apiVersion, timestamp, ...range };
}

function checkSameDump(
  path: string,
  header: DumpHeader,
  client: TikvClient,
  range: Range | undefined,
  { at, raw = false }: DumpFlags,
): void {
  const reject = (difference: string): never => {
    throw new CommandError('unsafe', `cannot resume ${path}: it is a dump ${difference}`);
  };
  if (header.clusterId !== client.clusterId) reject(`of cluster ${header.clusterId}, not ${client.clusterId}`);
  if (header.keyspace !== placeOf(client).keyspace) reject(`of another keyspace (${header.keyspace ?? 'none'})`);
  if (header.apiVersion !== client.apiVersion) {
    reject(`made for API ${header.apiVersion}, but the cluster runs ${client.apiVersion}. Start a new dump`);
  }
  if ((header.data === 'raw') !== raw) reject(`of ${kindNames[header.data]} keys. ${raw ? 'Remove' : 'Add'} --raw`);
  if (at !== undefined && at !== header.timestamp) reject(`at timestamp ${header.timestamp}, not ${at}`);
  if (range !== undefined && !(equalBytes(range.start, header.start) && equalBytes(range.end, header.end))) {
    reject('of another range. Leave out the range flags to continue it');
  }
}

/**
 * The id of a dump's hold on garbage collection. A resumed dump gets the same id as its first run, and so takes over
 * that hold. Dumps of one snapshot to different destinations get different ids.
 */
function holdId(context: Context, { timestamp, start, end }: DumpHeader, { path, isPipe }: Destination): string {
  const owner = isPipe ? context.randomId() : toJson([resolve(path), [...start], [...end]]);
  return `tikv-dump-${timestamp}-${createHash('sha256').update(owner).digest('hex').substring(0, 8)}`;
}

/** Writes the dump under its hold. After a failure the hold stays only if the dump can be resumed. */
async function writeHeld(
  context: Context,
  header: DumpHeader,
  destination: Destination,
  hold: SnapshotHold | undefined,
  { keepSnapshot }: DumpFlags,
): Promise<DumpPosition> {
  let isResumable = destination.resume?.position.header !== undefined;
  try {
    await hold?.start();
    return await writeDump(context, header, destination, () => (isResumable = !destination.isPipe));
  } catch (error) {
    if (isResumable && !(error instanceof TxnAbortedByGcError)) {
      const kept = await hold?.keepFor(keepSnapshot).then(
        () => `. Its snapshot is protected from garbage collection for ${formatDuration(keepSnapshot)}`,
        (cause: unknown) => `. The protection of its snapshot could not be renewed: ${messageOf(cause)}`,
      );
      context.print.warn(
        `${destination.path} is incomplete. Repeat the command with --resume to continue${kept ?? ''}`,
      );
      throw error;
    }
    await hold?.release();
    if (!(error instanceof TxnAbortedByGcError)) throw error;
    const passed = `garbage collection has passed the dump's timestamp ${formatTimestamp(header.timestamp)}`;
    throw new CommandError('failed', `${passed}, so it cannot be completed. Start a new dump`, { cause: error });
  }
}

/** Releases the hold of a complete dump, or keeps the hold for `--hold-for` and returns its name. */
async function finishHold(
  { call }: Context,
  hold: SnapshotHold | undefined,
  { holdFor }: DumpFlags,
): Promise<string | undefined> {
  if (hold === undefined || holdFor === undefined) {
    await hold?.release();
    return undefined;
  }
  try {
    await hold.keepFor(holdFor, call);
    return hold.name;
  } catch (error) {
    const problem = `the dump is complete, but the history after it is not held: ${messageOf(error)}`;
    throw new CommandError('failed', problem, { cause: error });
  }
}
