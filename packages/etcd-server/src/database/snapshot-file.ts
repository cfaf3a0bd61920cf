import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { open, readdir, readFile } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import type { StoredPair } from '../store/store-snapshot.js';
import { isBbolt } from './bbolt-file.js';
import type { DatabaseStatus } from './database-status.js';
import { EtcdDatabase } from './etcd-database.js';
import { endOfLog } from './etcd-log.js';
import { readInBlocks } from './read-in-blocks.js';

/** What is wrong with a snapshot file. */
class SnapshotFileError extends Error {
  override readonly name = 'SnapshotFileError';
}

/** The store in a file that `snapshot save` wrote, or etcd. It is read anew each time it is asked for, and never all at once. */
export interface SnapshotFile {
  /** As members send it to each other. */
  readonly chunks: () => AsyncIterable<Uint8Array>;
  /** Its contents, as `EtcdDatabase.pairs` returns them. */
  readonly pairs: () => AsyncIterable<readonly StoredPair[]>;
  readonly status: () => Promise<DatabaseStatus>;
  /** Of the raft log that the data comes from, where the file tells. */
  readonly term?: bigint | undefined;
}

export interface SnapshotFileOptions {
  /** Takes it without a fitting checksum at its end, as a copy of etcd's own file is. @default false */
  readonly isTrusted?: boolean;
}

const digestBytes = 32;
/** A database consists of whole sectors: what is left over is the checksum. */
const sectorBytes = 512;
const headBytes = 32;

/**
 * Opens a file with all that `Maintenance.Snapshot` sent, whose last bytes are the SHA-256 of the others, and reads it once to see that it
 * is whole.
 * @throws SnapshotFileError, BboltError, and what reading fails with
 */
export async function openSnapshotFile(
  path: string,
  { isTrusted = false }: SnapshotFileOptions = {},
): Promise<SnapshotFile> {
  const file = await open(path);
  try {
    const { size } = await file.stat();
    const isOfEtcd = isBbolt(await readAt(file, 0, headBytes));
    if (isOfEtcd && size % sectorBytes === 0 && !isTrusted) {
      throw new SnapshotFileError(
        'the file has no checksum. If it is the member/snap/db of a stopped etcd, pass --skip-hash-check',
      );
    }
    if (!isTrusted) await checkDigest(file, path, size);
    if (!isOfEtcd) throw new SnapshotFileError('the file is not an etcd database');
    const database = await databaseIn(file);
    const log = await newestLogBeside(path);
    const missing = log === undefined ? 0n : await database.missingEntries(endOfLog(log));
    if (missing > 0n) {
      throw new SnapshotFileError(
        `etcd was killed before it had written all its data to this file (${missing} log entries are missing). Start etcd again and stop it with SIGTERM, or restore from a copy of the file in another directory to accept the loss`,
      );
    }
    const { term } = database;
    return {
      chunks: () => readDatabase(path, (opened) => opened.chunks()),
      pairs: () => readDatabase(path, (opened) => opened.pairs()),
      status: () => statusOf(path),
      term: term === 0n ? undefined : term,
    };
  } finally {
    await file.close();
  }
}

async function checkDigest(file: FileHandle, path: string, size: number): Promise<void> {
  const dataBytes = Math.max(0, size - digestBytes);
  const hash = createHash('sha256');
  if (dataBytes > 0) for await (const chunk of createReadStream(path, { end: dataBytes - 1 })) hash.update(chunk);
  if ((await readAt(file, dataBytes, digestBytes)).equals(hash.digest())) return;
  throw new SnapshotFileError('the snapshot is incomplete or corrupt: its checksum does not match');
}

async function* readDatabase<Part>(
  path: string,
  read: (database: EtcdDatabase) => AsyncIterable<Part>,
): AsyncGenerator<Part> {
  const file = await open(path);
  try {
    yield* read(await databaseIn(file));
  } finally {
    await file.close();
  }
}

async function statusOf(path: string): Promise<DatabaseStatus> {
  const file = await open(path);
  try {
    return await (await databaseIn(file)).status();
  } finally {
    await file.close();
  }
}

/** Of the data directory that an etcd's database still lies in, as `member/snap/db`. */
async function newestLogBeside(path: string): Promise<Buffer | undefined> {
  const folder = join(dirname(resolve(path)), '../wal');
  const names = await readdir(folder).catch(() => []);
  const newest = names
    .filter((name) => name.endsWith('.wal'))
    .toSorted()
    .at(-1);
  return newest === undefined ? undefined : readFile(join(folder, newest));
}

function databaseIn(file: FileHandle): Promise<EtcdDatabase> {
  return EtcdDatabase.open(readInBlocks((position, length) => readAt(file, position, length)));
}

/** Fewer bytes at the end of the file. */
async function readAt(file: FileHandle, position: number, length: number): Promise<Buffer> {
  const bytes = Buffer.alloc(length);
  const { bytesRead } = await file.read(bytes, 0, length, position);
  return bytes.subarray(0, bytesRead);
}
