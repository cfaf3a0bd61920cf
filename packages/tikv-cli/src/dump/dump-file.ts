import { dirname } from 'node:path';
import { syncDirectory } from '@tikv-client/runtime';
import { CommandError } from '../command-error.js';
import type { Context } from '../context/context.js';
import { readChunks } from '../context/files.js';
import type { CommandFile, CommandFiles, FileAccess } from '../context/files.js';
import { startOfDump } from './dump-format.js';
import type { DumpPosition } from './dump-format.js';
import { isTornHeader, readDump } from './read-dump.js';

/** The destination of a dump's lines. */
export interface DumpSink {
  write(line: Uint8Array): Promise<void>;
  /** Makes what was written durable. */
  sync(): Promise<void>;
  close(): Promise<void>;
}

/** The verified beginning of an existing file. */
export interface ResumePoint {
  readonly position: DumpPosition;
  readonly offset: number;
  /** The bytes after `offset`, which are torn or damaged. */
  readonly discardedBytes: number;
}

const maxTornHeaderBytes = 2 ** 16;
const maxEndRecordBytes = 256;
const ownerOnly = 0o600;

/**
 * Finds where an interrupted dump can continue. It changes nothing.
 *
 * @returns undefined if the file does not exist
 * @throws CommandError if the file is not a dump that this version can continue
 */
export async function findResumePoint(access: FileAccess, path: string): Promise<ResumePoint | undefined> {
  const stats = await statIfPresent(access.files, path);
  if (stats === undefined) return undefined;
  if (!stats.isFile()) throw new CommandError('usage', `cannot resume ${path}: it is not a regular file`);
  let point: ResumePoint = { position: startOfDump, offset: 0, discardedBytes: stats.size };
  if (stats.size <= maxTornHeaderBytes) {
    const chunks: Uint8Array[] = [];
    for await (const chunk of readChunks(access, path)) chunks.push(chunk);
    if (isTornHeader(Buffer.concat(chunks))) return point;
  }
  try {
    for await (const { position, endOffset } of readDump(readChunks(access, path), path)) {
      const offset = endOffset ?? (position.isComplete ? stats.size : undefined);
      if (offset !== undefined) point = { position, offset, discardedBytes: stats.size - offset };
    }
  } catch (error) {
    const isPartial = point.position.header !== undefined && !point.position.isComplete;
    if (!(error instanceof CommandError && isPartial)) throw error;
    // Raw keys have no snapshot, so the lines after the damage may be the only copy of their data.
    if (point.position.header?.data === 'raw' && (await hasEndRecord(access, path))) {
      const problem = `cannot resume ${path}: it is a finished raw dump that is damaged after byte ${point.offset}`;
      throw new CommandError('badDump', `${problem}. Start a new dump in another file`, { cause: error });
    }
  }
  return point;
}

async function hasEndRecord(access: FileAccess, path: string): Promise<boolean> {
  let tail = Buffer.alloc(0);
  for await (const chunk of readChunks(access, path)) tail = Buffer.concat([tail, chunk]).subarray(-maxEndRecordBytes);
  return /\{"complete":true,[^}]*\}\s*$/.test(tail.toString('latin1'));
}

/** Creates a new file, or cuts an existing one back to its resume point. Only its owner can then read it. */
export async function openDumpFile(
  { files, print }: Context,
  path: string,
  resume: ResumePoint | undefined,
): Promise<DumpSink> {
  const file = resume === undefined ? await create(files, path) : await files.open(path, 'r+');
  let offset = resume?.offset ?? 0;
  // Node has no file locks. A second process that writes to the file is detected by an unexpected file size.
  const assertSize = async (expected: number): Promise<void> => {
    if ((await file.stat()).size === expected) return;
    throw new CommandError('failed', `another process is writing ${path}. Run only one dump per file at a time`);
  };
  try {
    await assertSize(offset + (resume?.discardedBytes ?? 0));
    // A file that is resumed may come from `touch` or from a copy, and so may be readable by others.
    if (((await file.stat()).mode & 0o077) !== 0) await file.chmod(ownerOnly);
    await file.truncate(offset);
  } catch (error) {
    await file.close();
    throw error;
  }
  let hasWarned = false;
  const warn = (message: string): void => {
    if (!hasWarned) print.warn(`${dirname(path)}: ${message}`);
    hasWarned = true;
  };
  return {
    async write(line) {
      await assertSize(offset);
      for (let done = 0; done < line.length;) {
        const { bytesWritten } = await file.write(line, done, line.length - done, offset);
        done += bytesWritten;
        offset += bytesWritten;
      }
    },
    async sync() {
      await file.sync();
      await assertSize(offset);
      // Writes to an open file succeed even after its name has been removed or given to another file.
      const named = await statIfPresent(files, path);
      if (named === undefined || named.ino !== (await file.stat()).ino) {
        throw new CommandError('failed', `${path} was removed or replaced during the dump`);
      }
      await syncDirectory(dirname(path), { open: (folder, flags) => files.open(folder, flags), logger: { warn } });
    },
    close: () => file.close(),
  };
}

async function statIfPresent(
  files: CommandFiles,
  path: string,
): Promise<Awaited<ReturnType<CommandFiles['stat']>> | undefined> {
  try {
    return await files.stat(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

async function create(files: CommandFiles, path: string): Promise<CommandFile> {
  try {
    return await files.open(path, 'wx', ownerOnly);
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === 'EEXIST' ? alreadyExists(path) : error;
  }
}

/** Throws `CommandError` if a new dump cannot be created because the path exists. */
export async function assertAbsent({ files }: FileAccess, path: string): Promise<void> {
  if ((await files.stat(path).catch(() => undefined)) !== undefined) throw alreadyExists(path);
}

function alreadyExists(path: string): CommandError {
  const advice = 'Choose another name, delete the file, or add --resume to continue an interrupted dump';
  return new CommandError('unsafe', `${path} already exists. ${advice}`);
}
