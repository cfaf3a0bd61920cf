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

/** Thrown for an invalid snapshot file. */
class SnapshotFileError extends Error {
  override readonly name = 'SnapshotFileError';
}

/** A file written by `snapshot save` or by etcd. Each method streams the file again. */
export interface SnapshotFile {
  /** Its contents in the snapshot format that members exchange. */
  readonly chunks: () => AsyncIterable<Uint8Array>;
  /** Its contents, as `EtcdDatabase.pairs` returns them. */
  readonly pairs: () => AsyncIterable<readonly StoredPair[]>;
  readonly status: () => Promise<DatabaseStatus>;
  /** The Raft term of the data, if the file records it. */
  readonly term?: bigint | undefined;
}

export interface SnapshotFileOptions {
  /** Skips the checksum, which a copy of etcd's own database file lacks. @default false */
  readonly isTrusted?: boolean;
}

const digestBytes = 32;
/** A database is a whole number of sectors, so any remainder is the checksum. */
const sectorBytes = 512;
const headBytes = 32;

/**
 * Opens a file with the output of `Maintenance.Snapshot`, and verifies its trailing SHA-256.
 * @throws SnapshotFileError, BboltError, or an I/O error
 */
export async function openSnapshotFile(
  path: string,
  { isTrusted = false }: SnapshotFileOptions = {},
): Promise<SnapshotFile> {
  const file = await open(path);
  try {
    const stats = await file.stat();
    if (stats.isDirectory()) {
      throw new SnapshotFileError(
        `${path} is a directory. If it is the data directory of a stopped etcd, use its file member/snap/db`,
      );
    }
    if (!isBbolt(await readAt(file, 0, headBytes))) {
      throw new SnapshotFileError('the file is not an etcd database. If it is a compressed snapshot, unpack it first');
    }
    const { size } = stats;
    const hasChecksum = size % sectorBytes !== 0;
    if (!hasChecksum && !isTrusted) {
      throw new SnapshotFileError(
        'the file has no checksum, so it may be truncated. If it is the member/snap/db of a stopped etcd, pass --skip-hash-check',
      );
    }
    if (!isTrusted) await checkDigest(file, path, size);
    const database = await databaseIn(file);
    // A saved snapshot is complete, even if it is stored beside a WAL.
    const log = hasChecksum ? undefined : await newestLogBeside(path);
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

/** Reads etcd's newest WAL file, if the database is still in a data directory as `member/snap/db`. */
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

/** Returns fewer bytes at the end of the file. */
async function readAt(file: FileHandle, position: number, length: number): Promise<Buffer> {
  const bytes = Buffer.alloc(length);
  const { bytesRead } = await file.read(bytes, 0, length, position);
  return bytes.subarray(0, bytesRead);
}
