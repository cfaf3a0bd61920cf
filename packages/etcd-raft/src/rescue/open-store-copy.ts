import { DamagedDataError } from '@tikv-client/engine';
import { EtcdStore } from '@tikv-client/etcd-server';
import type { StoreDeps } from '@tikv-client/etcd-server';
import { StorageError } from '@tikv-client/raft-node';
import { messageOf } from '@tikv-client/runtime/internal';
import { basename, join } from 'node:path';
import { engineFolder, hasDatabase } from '../engine/engine-files.js';
import { copyContinuousPart, describeGap, findGaps } from '../engine/find-gaps.js';
import { openRocksDb } from '../engine/open-engine.js';

interface StoreCopyDeps extends Pick<StoreDeps, 'clock' | 'maxHeapBytes'> {
  readonly signal: AbortSignal;
  readonly onUnreadable: (problem: string) => void;
}

/** RocksDB's messages for failures that are the machine's, and say nothing about the data. */
const lackOfResources = /No space left|quota exceeded|Too many open files|Permission denied/i;

/**
 * Opens a store on a copy of a member's RocksDB in the new folder `scratch`, which the caller removes. Returns an empty
 * store in memory if there is no such database, or it is damaged.
 */
export async function openStoreCopy(dataDir: string, scratch: string, deps: StoreCopyDeps): Promise<EtcdStore> {
  const { clock, maxHeapBytes, onUnreadable } = deps;
  const folder = join(dataDir, engineFolder);
  if (await hasDatabase(folder)) {
    let engine;
    try {
      const found = await findGaps(folder);
      for (const gap of found.gaps) onUnreadable(describeGap(gap));
      await copyContinuousPart(folder, scratch, found, deps.signal);
      engine = await openRocksDb(scratch);
      // This reads every record, and so verifies the tables.
      return await EtcdStore.open({ clock, engine, maxHeapBytes });
    } catch (error) {
      await engine?.close();
      if (!isDamage(error)) throw error;
      const words = messageOf(error.cause ?? error).split(' ');
      // The operator needs the name of the original file.
      const reason = words.map((word) => (word.includes(basename(scratch)) ? basename(word) : word)).join(' ');
      onUnreadable(`${engineFolder}/: ${reason}`);
    }
  }
  return EtcdStore.open({ clock, maxHeapBytes });
}

function isDamage(error: unknown): error is Error {
  if (lackOfResources.test(messageOf(error))) return false;
  return error instanceof StorageError || DamagedDataError.is(error) || (error as NodeJS.ErrnoException).code === 'EIO';
}
