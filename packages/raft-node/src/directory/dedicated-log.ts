import type { Disk } from '@tikv-client/runtime';
import { identityFile, readIdentity, writeIdentity } from './identity-file.js';
import type { StoredIdentity } from './identity-file.js';
import { lockDisk } from './lock-disk.js';
import { bootstrapMarker, discardMemberFiles, hasLog, markFinished, markUnfinished } from './member-files.js';
import { logFolder } from '../log/raft-log.js';
import { StorageError } from '../model/storage-error.js';

/**
 * A write-ahead log on a separate disk, locked against other processes. It records its member's identity, because
 * either disk may be missing or swapped. A member that continued with an empty log, or with another member's, would
 * lose writes that it has acknowledged.
 */
export interface DedicatedLog {
  /** Call this before anything is written to a new member's log. */
  prepare(identity: StoredIdentity): Promise<void>;
  /** Makes the log folder's name durable. Call this before the data directory's identity file is written. */
  sync(): Promise<void>;
  /** Removes the bootstrap marker. Call this after the data directory's identity file is written. */
  commit(): Promise<void>;
  release(): Promise<void>;
}

/**
 * Locks and checks the log's disk. `identity` is that of the data directory, if it has one.
 * @throws StorageError `in-use`, `foreign`, `newer-format`, `corrupt`
 */
export async function openDedicatedLog(disk: Disk, identity: StoredIdentity | undefined): Promise<DedicatedLog> {
  const lock = await lockDisk(disk, 'the WAL directory');
  const commit = (): Promise<void> => markFinished(disk, logFolder);
  try {
    const names = await disk.list('');
    if (names.some((name) => name.endsWith('.wal'))) {
      throw new StorageError('foreign', 'the WAL directory contains files of etcd (*.wal): use an empty one');
    }
    if (identity === undefined) await clearUnfinished(disk);
    else if (await hasLog(disk)) {
      await claim(disk, identity);
      await commit();
    }
  } catch (error) {
    await lock.release();
    throw error;
  }
  return {
    async prepare(prepared) {
      await markUnfinished(disk, logFolder);
      await writeIdentity(disk, prepared, logFolder);
    },
    sync: () => disk.syncFolder(''),
    commit,
    release: () => lock.release(),
  };
}

/** Removes the remains of an interrupted bootstrap. Any other log belongs to a member with another data directory. */
async function clearUnfinished(disk: Disk): Promise<void> {
  if ((await hasLog(disk)) && !(await disk.list(logFolder)).includes(bootstrapMarker)) {
    const message = 'the data directory is empty, but the WAL directory contains the log of a member';
    throw new StorageError('foreign', `${message}: is a disk missing?`);
  }
  await discardMemberFiles(disk, logFolder);
}

async function claim(disk: Disk, identity: StoredIdentity): Promise<void> {
  await assertLogOf(disk, identity);
  if (!(await disk.list(logFolder)).includes(identityFile)) await writeIdentity(disk, identity, logFolder);
}

/** @throws StorageError `foreign` unless `isLogOf` */
export async function assertLogOf(disk: Disk, identity: StoredIdentity): Promise<void> {
  if (!(await isLogOf(disk, identity))) {
    const message = 'the WAL directory contains the log of another member, or of another restore';
    throw new StorageError('foreign', `${message}: use the WAL directory that this data directory last ran with`);
  }
}

/** Whether the log in a WAL directory can be this member's. @throws StorageError `newer-format`, `corrupt` */
export async function isLogOf(disk: Disk, identity: StoredIdentity): Promise<boolean> {
  if ((await disk.list(logFolder)).includes(identityFile)) {
    const owner = await readIdentity(disk, logFolder);
    // An adopted origin is recorded only in the data directory.
    return isSameMember({ ...owner, origin: owner.origin ?? identity.origin }, identity);
  }
  // A log that is still in a data directory belongs to that directory's member.
  if ((await disk.list('')).includes(identityFile)) return isSameMember(await readIdentity(disk), identity);
  // A log that was moved here from the data directory has no identity file.
  return true;
}

function isSameMember({ clusterId, memberId, origin }: StoredIdentity, identity: StoredIdentity): boolean {
  return (
    clusterId === identity.clusterId && memberId === identity.memberId && origin?.digest === identity.origin?.digest
  );
}
