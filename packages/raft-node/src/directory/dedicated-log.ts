import type { Disk } from '@tikv-client/runtime';
import { identityFile, readIdentity, writeIdentity } from './identity-file.js';
import type { Identity } from './identity-file.js';
import { lockDisk } from './lock-disk.js';
import { logFolder } from '../log/raft-log.js';
import { StorageError } from '../model/storage-error.js';

/**
 * A write-ahead log on a separate disk, locked against other processes. It records its member's identity, because
 * either disk may be missing or swapped. A member that continued with an empty log, or with another member's, would
 * lose writes that it has acknowledged.
 */
export interface DedicatedLog {
  /** Call this before anything is written to a new member's log. */
  prepare(identity: Identity): Promise<void>;
  /** Makes the log folder's name durable. Call this before the data directory's identity file is written. */
  sync(): Promise<void>;
  /** Removes the bootstrap marker. Call this after the data directory's identity file is written. */
  commit(): Promise<void>;
  release(): Promise<void>;
}

/** A file that marks an unfinished bootstrap. It exists until the data directory is known to have its identity file. */
const bootstrapMarker = `${logFolder}/beginning`;

/**
 * Locks and checks the log's disk. `identity` is that of the data directory, if it has one.
 * @throws StorageError `in-use`, `foreign`, `newer-format`, `corrupt`
 */
export async function openDedicatedLog(disk: Disk, identity: Identity | undefined): Promise<DedicatedLog> {
  const lock = await lockDisk(disk, 'the WAL directory');
  const commit = async (): Promise<void> => {
    await disk.remove(bootstrapMarker);
    await disk.syncFolder(logFolder);
  };
  try {
    const names = await disk.list('');
    if (names.some((name) => name.endsWith('.wal'))) {
      throw new StorageError('foreign', 'the WAL directory contains files of etcd (*.wal): use an empty one');
    }
    if (names.includes(logFolder)) {
      if (identity === undefined) await clearUnfinished(disk);
      else {
        await claim(disk, identity);
        await commit();
      }
    }
  } catch (error) {
    await lock.release();
    throw error;
  }
  return {
    async prepare(prepared) {
      await disk.makeFolder(logFolder);
      await (await disk.open(bootstrapMarker)).close();
      await disk.syncFolder(logFolder);
      await writeIdentity(disk, prepared, logFolder);
    },
    sync: () => disk.syncFolder(''),
    commit,
    release: () => lock.release(),
  };
}

/** Removes the remains of an interrupted bootstrap. Any other log belongs to a member with another data directory. */
async function clearUnfinished(disk: Disk): Promise<void> {
  const paths = (await disk.list(logFolder)).map((name) => `${logFolder}/${name}`);
  if (paths.length > 0 && !paths.includes(bootstrapMarker)) {
    const message = 'the data directory is empty, but the WAL directory contains the log of a member';
    throw new StorageError('foreign', `${message}: is a disk missing?`);
  }
  // The marker is removed last. If a crash left other files without the marker, they would look like a member's log.
  for (const path of paths) if (path !== bootstrapMarker) await disk.remove(path);
  await disk.syncFolder(logFolder);
  await disk.remove(logFolder);
}

async function claim(disk: Disk, identity: Identity): Promise<void> {
  // A log that was moved here from the data directory has no identity file.
  if (!(await disk.list(logFolder)).includes(identityFile)) return writeIdentity(disk, identity, logFolder);
  const { clusterId, memberId } = await readIdentity(disk, logFolder);
  if (clusterId !== identity.clusterId || memberId !== identity.memberId) {
    throw new StorageError('foreign', 'the WAL directory contains the log of another member');
  }
}
