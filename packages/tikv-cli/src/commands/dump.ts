import { equalBytes, nextKey } from '@tikv-client/codec';
import { TxnAbortedByGcError } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { CommandError } from '../command-error.js';
import type { Context } from '../context/context.js';
import { inBlocks } from '../dump/blocks.js';
import { assertAbsent, findResumePoint, openDumpFile } from '../dump/dump-file.js';
import type { DumpSink, ResumePoint } from '../dump/dump-file.js';
import { encodeLine, startOfDump } from '../dump/dump-format.js';
import type { DumpHeader, DumpPosition, DumpRecord } from '../dump/dump-format.js';
import { isNamedPipe, openPipeSink } from '../dump/named-pipe.js';
import { SnapshotProtection } from '../dump/protect-snapshot.js';
import { describeContents, summaryOf } from '../dump/summary.js';
import { escapeMessage } from '../format/escape.js';
import { formatCount, formatSize, formatTimestamp } from '../format/quantities.js';
import { allKeys, parseRange } from '../format/range.js';
import type { Range, RangeFlags } from '../format/range.js';

export interface DumpFlags extends RangeFlags {
  readonly at?: bigint;
  readonly resume?: boolean;
  /** Milliseconds. */
  readonly keepSnapshot: number;
}

/** Writes a range at one timestamp to a file or a named pipe, or to stdout if `name` is `-`. */
export async function dump(context: Context, name: string, flags: DumpFlags): Promise<void> {
  const { print } = context;
  const path = name === '/dev/stdout' ? '-' : name;
  const isPipe = path === '-' || (await isNamedPipe(context, path));
  const range = parseRange(flags, context.formats);
  if (isPipe && flags.resume === true) throw new CommandError('usage', '--resume needs a file, not stdout or a pipe');
  if (path === '-' && context.io.stdout.isTerminal === true) {
    throw new CommandError('usage', 'stdout is a terminal: redirect it, or name a file');
  }
  const resume = flags.resume === true ? await findResumePoint(context, path) : undefined;
  // With --at, the dump in the file can have the same protection, which a later failure would remove.
  if (!isPipe && resume === undefined) await assertAbsent(context, path);
  const client = await context.connect();
  const begun = resume?.position.header;
  if (begun !== undefined) checkSameDump(path, begun, client, range, flags.at);
  let position = resume?.position ?? startOfDump;
  if (position.isComplete) {
    print.note(`${path} is already complete`);
  } else {
    const header = begun ?? (await newHeader(context, client, range ?? allKeys, flags.at));
    position = await writeProtected(context, client, header, { path, isPipe, resume, keepMs: flags.keepSnapshot });
  }
  const summary = `Dumped ${describeContents(position)}`;
  if (isPipe) return print.note(summary);
  await print.result(
    () => `${summary} to ${escapeMessage(path)}`,
    () => ({ file: path, ...summaryOf(position) }),
  );
}

async function newHeader(context: Context, client: TikvClient, range: Range, at?: bigint): Promise<DumpHeader> {
  const { timestamp } = await client.snapshot({ ...context.call, timestamp: at });
  const { clusterId, apiVersion, keyspace } = client;
  return { clusterId, apiVersion, keyspace: keyspace?.name ?? null, timestamp, ...range };
}

function checkSameDump(path: string, header: DumpHeader, client: TikvClient, range?: Range, at?: bigint): void {
  const reject = (difference: string): never => {
    throw new CommandError('unsafe', `cannot resume ${path}: it is a dump ${difference}`);
  };
  if (header.clusterId !== client.clusterId) reject(`of cluster ${header.clusterId}, not ${client.clusterId}`);
  if (header.keyspace !== (client.keyspace?.name ?? null)) reject(`of another keyspace (${header.keyspace ?? 'none'})`);
  if (at !== undefined && at !== header.timestamp) reject(`at timestamp ${header.timestamp}, not ${at}`);
  if (range !== undefined && !(equalBytes(range.start, header.start) && equalBytes(range.end, header.end))) {
    reject('of another range. Leave out the range flags to continue it');
  }
}

interface Destination {
  readonly path: string;
  readonly isPipe: boolean;
  readonly resume: ResumePoint | undefined;
  readonly keepMs: number;
}

async function writeProtected(
  context: Context,
  client: TikvClient,
  header: DumpHeader,
  { path, isPipe, resume, keepMs }: Destination,
): Promise<DumpPosition> {
  const { print } = context;
  const protection = new SnapshotProtection(client, context, header, keepMs);
  let isResumable = resume?.position.header !== undefined;
  let sink: DumpSink | undefined;
  try {
    await checkNotCollected(context, client, header);
    await protection.start();
    sink = isPipe ? await pipeSink(context, path) : await openDumpFile(context, path, resume);
    if (resume !== undefined && isResumable) {
      const discarded =
        resume.discardedBytes === 0 ? '' : `; discarded ${formatSize(resume.discardedBytes)} after them`;
      print.note(`Resuming after ${formatCount(resume.position.keys, 'verified key')}${discarded}`);
    }
    isResumable = !isPipe;
    const position = await writeRecords(context, client, header, resume?.position ?? startOfDump, sink);
    isResumable = false;
    return position;
  } catch (error) {
    if (error instanceof TxnAbortedByGcError) {
      isResumable = false;
      const passed = `garbage collection has passed the dump's timestamp ${formatTimestamp(header.timestamp)}`;
      throw new CommandError('failed', `${passed}, so it cannot be completed. Start a new dump`, { cause: error });
    }
    if (isResumable) {
      const kept = `Its snapshot is protected from garbage collection for about ${formatCount(Math.ceil(keepMs / 60_000), 'minute')}`;
      print.warn(`${path} is incomplete. Repeat the command with --resume to continue. ${kept}`);
    }
    throw error;
  } finally {
    await (isResumable ? protection.stop() : protection.release());
    await sink?.close();
  }
}

async function writeRecords(
  context: Context,
  client: TikvClient,
  header: DumpHeader,
  from: DumpPosition,
  sink: DumpSink,
): Promise<DumpPosition> {
  const { call, print } = context;
  let position = from;
  const append = async (record: DumpRecord): Promise<void> => {
    const encoded = encodeLine(position, record);
    await sink.write(encoded.line);
    position = encoded.position;
  };
  if (position.header === undefined) {
    await append({ kind: 'header', header });
    // After a power failure, a file with a damaged header could not be told from another program's file.
    await sink.sync();
  }
  const { timestamp } = header;
  const snapshot = await client.snapshot({ ...call, timestamp, cache: false, notFillCache: true });
  const start = position.lastKey === undefined ? header.start : nextKey(position.lastKey);
  for await (const pairs of inBlocks(snapshot.scanIterator({ start, end: header.end }, call))) {
    context.signal.throwIfAborted();
    await append({ kind: 'block', pairs });
    print.progress(() => `Dumping: ${formatCount(position.keys, 'key')}, ${formatSize(position.bytes)}`);
  }
  // Reads notice a moved safe point late. If the protection had lapsed, versions may be missing without any error.
  await checkNotCollected(context, client, header);
  await append({ kind: 'end' });
  await sink.sync();
  return position;
}

/** Opening a snapshot at a given timestamp fetches the current safe point. */
async function checkNotCollected(context: Context, client: TikvClient, { timestamp }: DumpHeader): Promise<void> {
  await client.snapshot({ ...context.call, timestamp });
}

async function pipeSink(context: Context, path: string): Promise<DumpSink> {
  const sink = path === '-' ? stdoutSink(context) : await openPipeSink(path, context);
  return {
    ...sink,
    write: async (line) =>
      sink.write(line).catch((error: NodeJS.ErrnoException) => {
        // A scan may be cut short by `head`. A dump that is cut short has failed.
        if (error.code !== 'EPIPE') throw error;
        const name = path === '-' ? 'stdout' : path;
        throw new CommandError('failed', `${name} was closed before the dump was complete`, { cause: error });
      }),
  };
}

function stdoutSink({ print }: Context): DumpSink {
  return { write: async (line) => print.write(line), sync: () => Promise.resolve(), close: () => Promise.resolve() };
}
