import type { Disk } from '@tikv-client/runtime';
import { identityFile, readIdentity, writeIdentity } from './identity-file.js';
import type { Identity } from './identity-file.js';
import { lockDisk } from './lock-disk.js';
import { logFolder } from '../log/raft-log.js';
import { StorageError } from '../model/storage-error.js';

/**
 * A log on a disk of its own, held against all others. It says whose it is, since either disk may be missing or exchanged: a member that
 * went on with an empty log, or with another's, would take back what it has confirmed.
 */
export interface DedicatedLog {
  /** Before anything is written to the log of a member that begins. */
  prepare(identity: Identity): Promise<void>;
  /** Makes the name of its folder durable: before the data directory says that the member has begun. */
  settle(): Promise<void>;
  /** After it has said so. */
  establish(): Promise<void>;
  release(): Promise<void>;
}

/** There while the data directory may not know of the member. */
const beginningFile = `${logFolder}/beginning`;

/**
 * `identity` is whose data the data directory holds, if it is anybody's.
 * @throws StorageError `in-use`, `foreign`, `newer-format`, `corrupt`
 */
export async function openDedicatedLog(disk: Disk, identity: Identity | undefined): Promise<DedicatedLog> {
  const lock = await lockDisk(disk, 'the folder of the log');
  const establish = async (): Promise<void> => {
    await disk.remove(beginningFile);
    await disk.syncFolder(logFolder);
  };
  try {
    const names = await disk.list('');
    if (names.some((name) => name.endsWith('.wal'))) {
      throw new StorageError('foreign', 'the folder for the log holds one of etcd (*.wal): use an empty one');
    }
    if (names.includes(logFolder)) {
      if (identity === undefined) await clearUnfinished(disk);
      else {
        await claim(disk, identity);
        await establish();
      }
    }
  } catch (error) {
    await lock.release();
    throw error;
  }
  return {
    async prepare(begun) {
      await disk.makeFolder(logFolder);
      await (await disk.open(beginningFile)).close();
      await disk.syncFolder(logFolder);
      await writeIdentity(disk, begun, logFolder);
    },
    settle: () => disk.syncFolder(''),
    establish,
    release: () => lock.release(),
  };
}

/** What was begun and never established is worth nothing. Any other log is that of a member whose data directory is elsewhere. */
async function clearUnfinished(disk: Disk): Promise<void> {
  const paths = (await disk.list(logFolder)).map((name) => `${logFolder}/${name}`);
  if (paths.length > 0 && !paths.includes(beginningFile)) {
    const message = 'the data directory is empty, and the folder for the log holds that of a member';
    throw new StorageError('foreign', `${message}: is a disk missing?`);
  }
  // The mark goes last: without it the rest would be a member's.
  for (const path of paths) if (path !== beginningFile) await disk.remove(path);
  await disk.syncFolder(logFolder);
  await disk.remove(logFolder);
}

async function claim(disk: Disk, identity: Identity): Promise<void> {
  // A log that was moved here out of the data directory does not say whose it is.
  if (!(await disk.list(logFolder)).includes(identityFile)) return writeIdentity(disk, identity, logFolder);
  const { clusterId, memberId } = await readIdentity(disk, logFolder);
  if (clusterId !== identity.clusterId || memberId !== identity.memberId) {
    throw new StorageError('foreign', 'the folder for the log holds that of another member');
  }
}
