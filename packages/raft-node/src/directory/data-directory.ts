import type { Disk } from '@tikv-client/runtime';
import { openDedicatedLog } from './dedicated-log.js';
import type { DedicatedLog } from './dedicated-log.js';
import { identityFile, readIdentity, writeIdentity } from './identity-file.js';
import type { StoredIdentity } from './identity-file.js';
import { lockDisk } from './lock-disk.js';
import { bootstrapMarker, discardMemberFiles, hasLog, markFinished, namesIn } from './member-files.js';
import { hasRestoreMarker, restoreMarker } from './restore-marker.js';
import { isLogUnused, logFolder } from '../log/raft-log.js';
import { StorageError } from '../model/storage-error.js';
import { isSnapshotName, snapshotFolder } from '../snapshot/snapshot-store.js';

/** A member's data directory, locked against other processes. */
export interface DataDirectory {
  /** Undefined if no member has been bootstrapped in it. */
  readonly identity: StoredIdentity | undefined;
  /** The disk that holds the write-ahead log. */
  readonly logDisk: Disk;
  /** The first step of bootstrapping a member, before its log is written. */
  prepare(identity: StoredIdentity): Promise<void>;
  /** The last step of bootstrapping. It durably marks the directory as this member's. */
  commit(identity: StoredIdentity): Promise<void>;
  /** Replaces the identity of a running member. `release` waits for it. */
  update(identity: StoredIdentity): Promise<void>;
  release(): Promise<void>;
}

/**
 * Locks and inspects a data directory. `dedicated` is a separate disk for the log, if there is one.
 * @throws StorageError `in-use`, `foreign`, `newer-format`, `corrupt`
 */
export async function openDataDirectory(disk: Disk, dedicated?: Disk): Promise<DataDirectory> {
  const lock = await lockDisk(disk, 'the data directory');
  let log: DedicatedLog | undefined;
  let updating: Promise<void> | undefined;
  const release = async (): Promise<void> => {
    await updating?.catch(() => undefined);
    await log?.release();
    await lock.release();
  };
  try {
    const names = await disk.list('');
    assertNotEtcd(names);
    const identity = names.includes(identityFile) ? await readIdentity(disk) : undefined;
    if (identity === undefined) await assertNoData(disk);
    if (dedicated !== undefined) {
      if (identity !== undefined && (await hasLog(disk))) {
        const message = `the log of this member is in its data directory: move ${logFolder}/ from there into the WAL directory`;
        throw new StorageError('corrupt', message, { file: logFolder });
      }
      log = await openDedicatedLog(dedicated, identity);
    }
    if (identity === undefined) {
      await discardMemberFiles(disk, logFolder);
      await discardMemberFiles(disk, snapshotFolder);
    } else {
      await markFinished(disk, snapshotFolder);
    }
    return {
      identity,
      logDisk: dedicated ?? disk,
      prepare: async (prepared) => log?.prepare(prepared),
      async commit(committed) {
        await log?.sync();
        await writeIdentity(disk, committed);
        await log?.commit();
        await markFinished(disk, snapshotFolder);
      },
      update: (updated) => (updating = writeIdentity(disk, updated)),
      release,
    };
  } catch (error) {
    await release();
    throw error;
  }
}

/** Checks the names in a data directory. @throws StorageError `foreign` */
export function assertNotEtcd(names: readonly string[]): void {
  if (names.includes('member')) {
    const message = 'the data directory holds files of etcd (member/), which are in another format: use an empty one';
    throw new StorageError('foreign', message, { file: 'member' });
  }
}

/** Checks that a directory without an identity holds at most the remains of an interrupted bootstrap. */
async function assertNoData(disk: Disk): Promise<void> {
  const snapshots = await namesIn(disk, snapshotFolder);
  const hasSnapshot = snapshots.some(isSnapshotName) && !snapshots.includes(bootstrapMarker);
  if (!hasSnapshot && (!(await hasLog(disk)) || (await isLogUnused(disk)))) return;
  if (await hasRestoreMarker(disk)) {
    throw new StorageError(
      'corrupt',
      'a restore into the data directory has not finished: run it again with --replace',
      { file: restoreMarker },
    );
  }
  throw missingIdentity(`${hasSnapshot ? snapshotFolder : logFolder}/`);
}

/** The error for a directory that has no identity, although `holder` has data. */
export function missingIdentity(holder: string): StorageError {
  const remedy = 'put the file back, rescue the data, or restore a snapshot with --replace';
  const message = `${identityFile} is missing, but ${holder} holds a member's data: ${remedy}`;
  return new StorageError('corrupt', message, { file: identityFile });
}
