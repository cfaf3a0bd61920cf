import { StorageError } from '@tikv-client/raft-node';
import {
  bootstrapMarker,
  hasLog,
  hasRestoreMarker,
  identityFile,
  isLogOf,
  isLogUnused,
  lockDisk,
  logFolder,
  namesIn,
  readIdentity,
  withRestoreMarker,
} from '@tikv-client/raft-node/internal';
import { syncDirectory } from '@tikv-client/runtime';
import type { Disk } from '@tikv-client/runtime';
import { existsSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import {
  assertMovable,
  memberFolders,
  move,
  moveMemberFiles,
  removeIfEmpty,
  removeMember,
} from './move-member-files.js';
import type { SyncLogger } from './sync-warning.js';

/** The directories of a member. `walDir` is undefined if the WAL is in the data directory. */
export interface MemberFolders {
  readonly dataDir: string;
  readonly walDir: string | undefined;
}

export interface ReplaceMemberDeps {
  readonly openDisk: (path: string) => Disk;
  /** The suffix for the names of the old data. */
  readonly stamp: string;
  /** Keeps the old member in place, unless its files have begun to move. */
  readonly signal?: AbortSignal;
  readonly logger?: SyncLogger;
}

/** The folder in which the new member is written, in each of the two directories. */
const incoming = 'restore.new';
/** The folder that collects the old member. Its name is fixed, so that a second attempt continues to fill it. */
const outgoing = 'restore.old';

/**
 * Replaces a stopped member with the one that `write` creates, and returns the paths of the old data. The directories
 * must exist. They stay in place and locked, so they can be mount points. Files that no member wrote stay too.
 *
 * After an interruption, a member starts with all of the old data, with all of the new data, or not at all. Another
 * call then completes the replacement.
 * @throws StorageError `in-use` if the member is running, `foreign` if the WAL belongs to another data directory
 */
export async function replaceMember(
  { dataDir, walDir }: MemberFolders,
  write: (folders: MemberFolders) => Promise<void>,
  { openDisk, stamp, signal, logger }: ReplaceMemberDeps,
): Promise<string[]> {
  const data = openDisk(dataDir);
  const wal = walDir === undefined ? undefined : openDisk(walDir);
  const disks = wal === undefined ? [data] : [data, wal];
  const kept: string[] = [];
  const locks = [await lockDisk(data, 'the data directory: stop the member first')];
  try {
    if (wal !== undefined) locks.push(await lockDisk(wal, 'the WAL directory: stop the member first'));
    // A running etcd does not hold our locks.
    if ((await data.list('')).includes('member') || (await wal?.list(''))?.some((name) => name.endsWith('.wal'))) {
      throw new Error('--replace does not replace the files of etcd: restore into an empty directory');
    }
    if (await isWalDirectory(data)) {
      const remedy = `check --data-dir and --wal-dir. If that WAL is obsolete, move ${join(dataDir, logFolder)} away first`;
      throw new StorageError('foreign', `${dataDir} is the WAL directory of a member: ${remedy}`);
    }
    if (wal !== undefined && !(await ownsLog(data, wal))) {
      const remedy = `check --data-dir and --wal-dir. If that WAL is obsolete, move ${join(walDir!, logFolder)} away first`;
      throw new StorageError('foreign', `the WAL in ${walDir} does not match a member in ${dataDir}: ${remedy}`);
    }
    await assertMovable(dataDir, memberFolders);
    if (walDir !== undefined) await assertMovable(walDir, [logFolder]);
    try {
      const writeIncoming = async (): Promise<void> => {
        for (const disk of disks) {
          await removeMember(disk, incoming);
          await disk.makeFolder(incoming);
        }
        await write({ dataDir: join(dataDir, incoming), walDir: walDir && join(walDir, incoming) });
        signal?.throwIfAborted();
      };
      // Without an old member, the marker must also cover the writing, or a start after a failure would have no data.
      const hasMember = (await data.list('')).includes(identityFile);
      if (hasMember) await writeIncoming();
      await withRestoreMarker(data, async () => {
        if (!hasMember) await writeIncoming();
        // The identity leaves first and arrives last. In between, the marker keeps a member from starting.
        if (hasMember) await move(data, identityFile, `${outgoing}/${identityFile}`);
        if (wal !== undefined) {
          await moveMemberFiles(wal, walDir!, logFolder, { to: outgoing });
          if ((await namesIn(wal, outgoing)).includes(logFolder)) {
            kept.push(join(walDir!, await move(wal, `${outgoing}/${logFolder}`, `${logFolder}.${stamp}`)));
          }
          await removeIfEmpty(wal, outgoing);
        }
        for (const folder of memberFolders) await moveMemberFiles(data, dataDir, folder, { to: outgoing });
        if ((await data.list('')).includes(outgoing)) kept.unshift(await keepOutgoing(data, dataDir, stamp, logger));
        if (wal !== undefined) await moveMemberFiles(wal, walDir!, logFolder, { from: incoming });
        for (const folder of memberFolders) await moveMemberFiles(data, dataDir, folder, { from: incoming });
        await move(data, `${incoming}/${identityFile}`, identityFile);
      });
    } finally {
      for (const disk of disks) await removeMember(disk, incoming);
    }
    return kept;
  } finally {
    for (const lock of locks) await lock.release();
  }
}

/** A WAL directory has the member's identity inside its log, and a data directory has it at the top. */
async function isWalDirectory(disk: Disk): Promise<boolean> {
  if ((await disk.list('')).includes(identityFile) || (await hasRestoreMarker(disk))) return false;
  return (await namesIn(disk, logFolder)).includes(identityFile);
}

/** Whether the WAL directory is free of any log that another data directory may need. */
async function ownsLog(data: Disk, wal: Disk): Promise<boolean> {
  if (!(await hasLog(wal))) return true;
  if (await hasLog(data)) return false;
  for (const folder of ['', outgoing]) {
    if (!(await namesIn(data, folder)).includes(identityFile)) continue;
    try {
      return await isLogOf(wal, await readIdentity(data, folder));
    } catch (error) {
      if (error instanceof StorageError && error.code === 'corrupt') return false;
      throw error;
    }
  }
  const wasInterrupted = (await hasRestoreMarker(data)) || (await wal.list(logFolder)).includes(bootstrapMarker);
  return wasInterrupted && isLogUnused(wal);
}

/** Moves the old member beside the data directory, and returns its path. */
async function keepOutgoing(data: Disk, dataDir: string, stamp: string, logger?: SyncLogger): Promise<string> {
  const beside = `${resolve(dataDir)}.${stamp}`;
  const keepInside = async (): Promise<string> => join(dataDir, await move(data, outgoing, `replaced.${stamp}`));
  // On Windows, the rename would replace a file of that name.
  if (existsSync(beside)) return keepInside();
  try {
    await rename(join(dataDir, outgoing), beside);
  } catch {
    // The data directory is a mount point, or its parent is not writable.
    return keepInside();
  }
  await syncDirectory(dirname(beside), { logger });
  return beside;
}
