import { identityFile, lockDisk, logFolder, withRestoreMarker } from '@tikv-client/raft-node/internal';
import { syncDirectory } from '@tikv-client/runtime';
import type { Disk } from '@tikv-client/runtime';
import { existsSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';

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
}

/** The folder in which the new member is written, in each of the two directories. */
const incoming = 'restore.new';
/** The folder that collects the old member. Its name is fixed, so that a second attempt continues to fill it. */
const outgoing = 'restore.old';
/**
 * A member's files, in the order in which they move. A member with an identity and no log does not start, nor does one
 * with the restore marker and no identity. The log leaves first, because a start without an identity discards it.
 */
const memberFiles = [logFolder, 'snapshots', 'engine', identityFile];

/**
 * Replaces a stopped member with the one that `write` creates, and returns the paths of the old data. The directories
 * must exist. They stay in place and locked, so they can be mount points.
 *
 * After an interruption, a member starts with all of the old data, with all of the new data, or not at all. Another
 * call then completes the replacement.
 * @throws StorageError `in-use` if the member is running
 */
export async function replaceMember(
  { dataDir, walDir }: MemberFolders,
  write: (folders: MemberFolders) => Promise<void>,
  { openDisk, stamp, signal }: ReplaceMemberDeps,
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
    try {
      const writeIncoming = async (): Promise<void> => {
        for (const disk of disks) {
          await disk.remove(incoming);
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
        if (wal !== undefined && (await wal.list('')).includes(logFolder)) {
          kept.push(join(walDir!, await move(wal, logFolder, `${logFolder}.${stamp}`)));
        }
        for (const name of await memberFilesIn(data, '')) {
          await data.makeFolder(outgoing);
          await move(data, name, `${outgoing}/${name}`);
        }
        if ((await data.list('')).includes(outgoing)) kept.unshift(await keepOutgoing(data, dataDir, stamp));
        if (wal !== undefined) await move(wal, `${incoming}/${logFolder}`, logFolder);
        for (const name of await memberFilesIn(data, incoming)) await move(data, `${incoming}/${name}`, name);
      });
    } finally {
      for (const disk of disks) await disk.remove(incoming);
    }
    return kept;
  } finally {
    for (const lock of locks) await lock.release();
  }
}

async function memberFilesIn(disk: Disk, folder: string): Promise<string[]> {
  const names = await disk.list(folder);
  return memberFiles.filter((name) => names.includes(name));
}

/** Renames durably, and returns the new path. It gets a suffix if `to` exists, so nothing is overwritten. */
async function move(disk: Disk, from: string, to: string): Promise<string> {
  const folderOf = (path: string): string => (path.includes('/') ? dirname(path) : '');
  const taken = await disk.list(folderOf(to));
  let free = to;
  for (let count = 1; taken.includes(basename(free)); count += 1) free = `${to}.${count}`;
  await disk.rename(from, free);
  await disk.syncFolder(folderOf(to));
  await disk.syncFolder(folderOf(from));
  return free;
}

/** Moves the old member beside the data directory, and returns its path. */
async function keepOutgoing(data: Disk, dataDir: string, stamp: string): Promise<string> {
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
  await syncDirectory(dirname(beside));
  return beside;
}
