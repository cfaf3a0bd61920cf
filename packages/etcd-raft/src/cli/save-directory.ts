import type { EtcdStore } from '@tikv-client/etcd-server';
import { loadableHeap } from '@tikv-client/etcd-server/internal';
import { isTrue, memoryLimitsOf } from '@tikv-client/etcd-server/internal/cli';
import type { CommandProcess } from '@tikv-client/etcd-server/internal/cli';
import { EtcdSnapshot, openSnapshotFile, sendSnapshot } from '@tikv-client/etcd-server/internal/snapshot';
import { StorageError } from '@tikv-client/raft-node';
import { salvageMember, withStoppedMember } from '@tikv-client/raft-node/internal';
import type { Salvage } from '@tikv-client/raft-node/internal';
import { createSystemDisk, systemClock } from '@tikv-client/runtime';
import { access, constants, rm } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { openStoreCopy } from '../rescue/open-store-copy.js';
import { isPathOfMember } from './move-member-files.js';
import { replaceFile } from './replace-file.js';
import type { SnapshotFlags } from './snapshot-flags.js';
import type { SyncLogger } from './sync-warning.js';
import { walDirOf } from './wal-dir.js';

const advice = 'Clients may have seen later revisions, so restore it with --bump-revision 1000000000 --mark-compacted';

/** `etcd-raft snapshot save --data-dir`: saves the newest state that a stopped member's files can reproduce. */
export async function saveDirectory(
  { file, options }: SnapshotFlags,
  io: CommandProcess,
  { signal, logger }: { readonly signal: AbortSignal; readonly logger: SyncLogger },
): Promise<void> {
  const dataDir = options['data-dir'];
  const walDir = walDirOf(options['wal-dir'], dataDir);
  for (const folder of walDir === undefined ? [dataDir] : [dataDir, walDir]) await checkFolder(folder, file);
  const disks = {
    disk: createSystemDisk(dataDir),
    logDisk: walDir === undefined ? undefined : createSystemDisk(walDir),
  };
  let isDamaged = false;
  const deps = {
    clock: systemClock,
    maxHeapBytes: loadableHeap(memoryLimitsOf().heapLimitBytes),
    signal,
    onUnreadable(problem: string) {
      isDamaged = true;
      io.writeError(`Not read: ${problem}\n`);
    },
  };
  let contents = '';
  await withStoppedMember(disks, (member) =>
    replaceFile(file, logger, async (out, unfinished) => {
      const scratch = `${unfinished}.engine`;
      let store: EtcdStore | undefined;
      try {
        store = await openStoreCopy(dataDir, scratch, deps);
        // A long replay would otherwise outrun its compactions, and hold more history than the member ever did.
        store.throttleWhen(() => true);
        const salvage = await salvageMember(member, store, deps);
        const keys = store.countKeys();
        contents = `revision ${store.state.keys.revision} with ${keys} ${keys === 1 ? 'key' : 'keys'}`;
        assertAcceptable(salvage, contents, options, join(walDir ?? dataDir, 'log'));
        if (isDamaged && salvage.loss === undefined && !salvage.isTorn) {
          io.writeError('The damaged parts were not needed\n');
        }
        for (const warning of warningsOf(salvage)) io.writeError(`Warning: ${warning}\n`);
        await writeStore(store, salvage.term, out, signal);
        await openSnapshotFile(unfinished);
      } finally {
        await store?.close();
        await rm(scratch, { recursive: true, force: true });
      }
    }),
  );
  io.writeOut(`Snapshot saved at ${file}\nIt holds ${contents}\n${advice}\n`);
}

async function checkFolder(folder: string, file: string): Promise<void> {
  await access(`${folder}/`, constants.W_OK).catch((cause: NodeJS.ErrnoException) => {
    if (cause.code === 'ENOENT') throw new StorageError('failed', `${folder} does not exist`, { cause });
    const problem =
      cause.code === 'ENOTDIR'
        ? 'is not a directory'
        : `cannot be locked (${cause.code}): run the command as the member's user, or on a writable copy`;
    throw new StorageError('failed', `${folder} ${problem}`, { cause });
  });
  if (await isPathOfMember(file, folder)) {
    throw new StorageError('in-use', `${file} names a file of the member: save the snapshot elsewhere`);
  }
}

function assertAcceptable(
  { index, loss, hasWal }: Salvage,
  contents: string,
  options: SnapshotFlags['options'],
  walPath: string,
): void {
  const walHint = hasWal ? '' : `. There is no WAL in ${walPath}: pass the member's --wal-dir, if it had one`;
  if (index === 0n) {
    const problem = 'holds no intact state of a member, and no WAL that starts at the first entry';
    throw new StorageError('corrupt', `${options['data-dir']} ${problem}${walHint}`);
  }
  if (loss === undefined || isTrue(options['accept-data-loss'])) return;
  const remedy = `To save ${contents} anyway, pass --accept-data-loss`;
  throw new StorageError('corrupt', `acknowledged writes may be lost: ${loss}${walHint}. ${remedy}`);
}

function* warningsOf({ loss, voters, skippedEntries }: Salvage): Generator<string> {
  if (loss !== undefined) yield `acknowledged writes may be lost: ${loss}`;
  if (voters === 'sole') return;
  const reason = voters === 'others' ? 'the cluster has other voters' : 'the membership is unknown';
  yield `${reason}, so only committed entries were replayed. Other members may be ahead: save each, and restore the highest revision`;
  if (skippedEntries > 0) yield `readable WAL entries skipped as uncommitted: ${skippedEntries}`;
}

async function writeStore(store: EtcdStore, term: bigint, out: FileHandle, signal: AbortSignal): Promise<void> {
  await store.compacted();
  await sendSnapshot(new EtcdSnapshot(await store.takeSnapshot(), term), async ({ blob }) => {
    signal.throwIfAborted();
    await out.appendFile(blob);
    return true;
  });
}
