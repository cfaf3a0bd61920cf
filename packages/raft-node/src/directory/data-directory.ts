import type { Disk } from '@tikv-client/runtime';
import { openDedicatedLog } from './dedicated-log.js';
import type { DedicatedLog } from './dedicated-log.js';
import { identityFile, readIdentity, writeIdentity } from './identity-file.js';
import type { Identity } from './identity-file.js';
import { lockDisk } from './lock-disk.js';
import { logFolder } from '../log/raft-log.js';
import { StorageError } from '../model/storage-error.js';

/** A member's data directory, locked against other processes. */
export interface DataDirectory {
  /** Undefined if no member has been bootstrapped in it. */
  readonly identity: Identity | undefined;
  /** The disk that holds the write-ahead log. */
  readonly logDisk: Disk;
  /** The first step of bootstrapping a member, before its log is written. */
  prepare(identity: Identity): Promise<void>;
  /** The last step of bootstrapping. It durably marks the directory as this member's. */
  commit(identity: Identity): Promise<void>;
  release(): Promise<void>;
}

/**
 * Locks and inspects a data directory. `dedicated` is a separate disk for the log, if there is one.
 * @throws StorageError `in-use`, `foreign`, `newer-format`, `corrupt`
 */
export async function openDataDirectory(disk: Disk, dedicated?: Disk): Promise<DataDirectory> {
  const lock = await lockDisk(disk, 'the data directory');
  let log: DedicatedLog | undefined;
  const release = async (): Promise<void> => {
    await log?.release();
    await lock.release();
  };
  try {
    const names = await disk.list('');
    if (names.includes('member')) {
      const message = 'the data directory holds files of etcd (member/), which are in another format: use an empty one';
      throw new StorageError('foreign', message, { file: 'member' });
    }
    const identity = names.includes(identityFile) ? await readIdentity(disk) : undefined;
    if (dedicated !== undefined) {
      if (identity !== undefined && names.includes(logFolder)) {
        const message = `the log of this member is in its data directory: move ${logFolder}/ from there into the WAL directory`;
        throw new StorageError('corrupt', message, { file: logFolder });
      }
      log = await openDedicatedLog(dedicated, identity);
    }
    // Discard the remains of an interrupted bootstrap.
    if (identity === undefined) for (const name of [logFolder, 'snapshots']) await disk.remove(name);
    return {
      identity,
      logDisk: dedicated ?? disk,
      prepare: async (prepared) => log?.prepare(prepared),
      async commit(committed) {
        await log?.sync();
        await writeIdentity(disk, committed);
        await log?.commit();
      },
      release,
    };
  } catch (error) {
    await release();
    throw error;
  }
}
