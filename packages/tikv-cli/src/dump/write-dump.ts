import { nextKey } from '@tikv-client/codec';
import { CommandError } from '../command-error.js';
import type { Context } from '../context/context.js';
import { formatCount, formatSize } from '../format/quantities.js';
import { inBlocks } from './blocks.js';
import { openDumpFile } from './dump-file.js';
import type { DumpSink, ResumePoint } from './dump-file.js';
import { encodeLine, startOfDump } from './dump-format.js';
import type { DumpHeader, DumpPair, DumpPosition, DumpRecord } from './dump-format.js';
import { openPipeSink } from './named-pipe.js';
import { scanRaw } from './raw-pairs.js';

/** Where a dump goes. */
export interface Destination {
  /** A file, a named pipe, or `-` for stdout. */
  readonly path: string;
  readonly isPipe: boolean;
  readonly resume: ResumePoint | undefined;
}

/** Writes the records that the destination lacks. `onOpen` is called once the destination has been opened. */
export async function writeDump(
  context: Context,
  header: DumpHeader,
  { path, isPipe, resume }: Destination,
  onOpen: () => void,
): Promise<DumpPosition> {
  const { print } = context;
  const sink = isPipe ? await pipeSink(context, path) : await openDumpFile(context, path, resume);
  let position = resume?.position ?? startOfDump;
  const append = async (record: DumpRecord): Promise<void> => {
    const encoded = encodeLine(position, record);
    await sink.write(encoded.line);
    position = encoded.position;
  };
  try {
    onOpen();
    if (resume?.position.header === undefined) {
      await append({ kind: 'header', header });
      // Sync the header now. After a power failure, a file with a damaged header would be indistinguishable from
      // another program's file.
      await sink.sync();
    } else {
      const { discardedBytes } = resume;
      const discarded = discardedBytes === 0 ? '' : `; discarded ${formatSize(discardedBytes)} after them`;
      print.note(`Resuming after ${formatCount(position.keys, 'verified key')}${discarded}`);
    }
    const start = position.lastKey === undefined ? header.start : nextKey(position.lastKey);
    for await (const pairs of blocksOf(context, { ...header, start })) {
      context.signal.throwIfAborted();
      await append({ kind: 'block', pairs });
      print.progress(() => `Dumping: ${formatCount(position.keys, 'key')}, ${formatSize(position.bytes)}`);
    }
    await append({ kind: 'end' });
    await sink.sync();
    return position;
  } finally {
    await sink.close();
  }
}

async function* blocksOf(context: Context, { data, timestamp, start, end }: DumpHeader): AsyncGenerator<DumpPair[]> {
  if (data === 'raw') return yield* inBlocks(scanRaw(context, { start, end }));
  const { call } = context;
  const client = await context.connect();
  const snapshot = await client.snapshot({ ...call, timestamp, cache: false, notFillCache: true });
  yield* inBlocks(snapshot.scanIterator({ start, end }, call));
  // Check explicitly, because reads use a cached safe point. If the dump's hold on garbage collection had lapsed or was
  // ignored, versions may be missing without any error.
  await client.admin.checkHistory(timestamp, call);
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
