import { runSubcommand, UsageError } from '@tikv-client/etcd-server/internal/cli';
import type { CommandProcess } from '@tikv-client/etcd-server/internal/cli';
import { openSnapshotFile } from '@tikv-client/etcd-server/internal/snapshot';
import { systemClock, systemRandom } from '@tikv-client/runtime';
import { createTikvClient } from 'tikv-client';
import { Layout } from '../format/layout.js';
import { checkSnapshot, restoreStore } from '../snapshot/restore-store.js';
import type { Checked, RestoreProgress } from '../snapshot/restore-store.js';
import { openScratchFile } from '../snapshot/scratch-file.js';
import { messageWithFlags } from './flag-names.js';
import { restoreConfig, restoreUsage, restoreUsageLine } from './restore-flags.js';
import type { RestoreConfig } from './restore-flags.js';

const progressIntervalMs = 2000;
const stepTexts: Readonly<Record<RestoreProgress['step'], string>> = {
  read: 'Records read',
  check: 'Keys checked',
  clear: 'Rows of an unfinished restore deleted',
  write: 'Keys written',
};

/** Runs `etcd-tikv snapshot …`. Resolves with the exit code. */
export function runSnapshot(io: CommandProcess): Promise<number> {
  return runSubcommand(io, {
    usage: restoreUsage,
    usageLine: restoreUsageLine,
    interrupted: 'the restore was interrupted; run it again',
    describeError: messageWithFlags,
    parse([action = '', ...args]) {
      if (action === 'restore') return restoreConfig(args, io.environment);
      throw new UsageError(
        `expected restore, got ${JSON.stringify(action)}. To save a snapshot, run etcdctl snapshot save or etcd-raft snapshot save`,
      );
    },
    run: restore,
  });
}

async function restore(config: RestoreConfig, io: CommandProcess, signal: AbortSignal): Promise<void> {
  const { bump, clusterId, file, isTrusted, maxCommandBytes } = config;
  if (file === '') throw new Error('FILE is empty');
  const { pairs, term } = await openSnapshotFile(file, { isTrusted });
  const local = { layout: new Layout(config.store, config.tikv.txn.maxKeyBytes), openScratchFile };
  const options = { bump, clusterId, term, maxCommandBytes, onProgress: progressPrinter(io), signal };
  if (config.isCheck) {
    const checked = await checkSnapshot(local, pairs, options);
    warn(checked, io);
    return io.writeOut(`Checked ${file}: ${countsOf(checked)}. Nothing was written\n`);
  }
  const client = await createTikvClient(config.tikv, {}, { signal });
  try {
    const restored = await restoreStore({ ...local, tikv: client.txn, random: systemRandom }, pairs, options);
    warn(restored, io);
    const summary = `${countsOf(restored)}, cluster ID 0x${restored.head.clusterId.toString(16)}`;
    io.writeOut(`Restored ${file} into the store ${JSON.stringify(config.store)}: ${summary}\n`);
  } finally {
    await client.close();
  }
}

function progressPrinter(io: CommandProcess): (progress: RestoreProgress) => void {
  let printedAt = systemClock.monotonic();
  return ({ step, count, total }) => {
    if (systemClock.monotonic() - printedAt < progressIntervalMs) return;
    printedAt = systemClock.monotonic();
    io.writeError(`${stepTexts[step]}: ${count}${total === undefined ? '' : ` of ${total}`}\n`);
  };
}

function warn({ alarmCount, orphanCount }: Checked, io: CommandProcess): void {
  if (orphanCount > 0) {
    io.writeError(`Warning: keys whose lease is not in the snapshot are restored without one: ${orphanCount}\n`);
  }
  if (alarmCount > 0) {
    io.writeError('Warning: the snapshot has alarms, which block writes until you run `etcdctl alarm disarm`\n');
  }
}

function countsOf({ keyCount, leaseCount, revision }: Checked): string {
  return `keys ${keyCount}, leases ${leaseCount}, revision ${revision}`;
}
