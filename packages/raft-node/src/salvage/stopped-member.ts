import type { Disk } from '@tikv-client/runtime';
import { assertNotEtcd } from '../directory/data-directory.js';
import { assertLogOf } from '../directory/dedicated-log.js';
import { identityFile, readIdentity } from '../directory/identity-file.js';
import type { StoredIdentity } from '../directory/identity-file.js';
import { lockDisk } from '../directory/lock-disk.js';
import { hasLog } from '../directory/member-files.js';
import { assertNoUnfinishedRestore } from '../directory/restore-marker.js';
import { logFolder } from '../log/raft-log.js';
import type { RaftNodeDeps } from '../model/node-options.js';
import { StorageError } from '../model/storage-error.js';
import { describeDamage } from './describe-damage.js';

/** The locked directories of a member that is not running. */
export interface StoppedMember {
  readonly disk: Disk;
  readonly logDisk: Disk;
  /** Undefined if its file is missing or damaged. */
  readonly identity: StoredIdentity | undefined;
}

/**
 * Locks a member's directories while `use` runs, and checks that they belong together. Unlike a start, it repairs and
 * removes nothing.
 * @throws StorageError `in-use`, `foreign`, `newer-format`, `corrupt`
 */
export async function withStoppedMember<Result>(
  { disk, logDisk }: Pick<RaftNodeDeps, 'disk' | 'logDisk'>,
  use: (member: StoppedMember) => Promise<Result>,
): Promise<Result> {
  const locks = [await lockDisk(disk, 'the data directory: stop the member, or save it through --endpoints')];
  try {
    if (logDisk !== undefined) locks.push(await lockDisk(logDisk, 'the WAL directory'));
    const names = await disk.list('');
    assertNotEtcd(names);
    let identity: StoredIdentity | undefined;
    if (!names.includes(identityFile)) await assertNoUnfinishedRestore(disk);
    else identity = await readIdentity(disk).catch((error: unknown) => void describeDamage(identityFile, error));
    if (logDisk !== undefined) await assertPair(disk, logDisk, identity);
    return await use({ disk, logDisk: logDisk ?? disk, identity });
  } finally {
    for (const lock of locks) await lock.release();
  }
}

async function assertPair(disk: Disk, logDisk: Disk, identity: StoredIdentity | undefined): Promise<void> {
  if (await hasLog(disk)) {
    throw new StorageError('foreign', 'the WAL of this member is in its data directory: leave out --wal-dir');
  }
  if (!(await hasLog(logDisk))) return;
  if (identity !== undefined) return assertLogOf(logDisk, identity);
  const remedy = `If it does, copy ${logFolder}/${identityFile} from the WAL directory into the data directory`;
  const message = `without an intact ${identityFile}, nothing shows that the WAL belongs to this member. ${remedy}`;
  throw new StorageError('corrupt', message, { file: identityFile });
}
