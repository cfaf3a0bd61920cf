import type { Disk } from '@tikv-client/runtime';
import { openDedicatedLog } from './dedicated-log.js';
import type { DedicatedLog } from './dedicated-log.js';
import { identityFile, readIdentity, writeIdentity } from './identity-file.js';
import type { Identity } from './identity-file.js';
import { lockDisk } from './lock-disk.js';
import { logFolder } from '../log/raft-log.js';
import { StorageError } from '../model/storage-error.js';

/** A member's data directory, held against all others. */
export interface DataDirectory {
  /** Undefined when nothing was ever begun in it. */
  readonly identity: Identity | undefined;
  /** Where the log is. */
  readonly logDisk: Disk;
  /** The first step of beginning a member: before its log is written. */
  prepare(identity: Identity): Promise<void>;
  /** Makes what is in it a member's: the last step of beginning one, and durable. */
  establish(identity: Identity): Promise<void>;
  release(): Promise<void>;
}

/**
 * `dedicated` is the disk of the log, if that is another one.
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
        const message = `the log of this member is in its data directory: move ${logFolder}/ from there into the folder for the log`;
        throw new StorageError('corrupt', message, { file: logFolder });
      }
      log = await openDedicatedLog(dedicated, identity);
    }
    // What was begun and never established is worth nothing.
    if (identity === undefined) for (const name of [logFolder, 'snapshots']) await disk.remove(name);
    return {
      identity,
      logDisk: dedicated ?? disk,
      prepare: async (begun) => log?.prepare(begun),
      async establish(established) {
        await log?.settle();
        await writeIdentity(disk, established);
        await log?.establish();
      },
      release,
    };
  } catch (error) {
    await release();
    throw error;
  }
}
