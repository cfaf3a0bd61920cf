import { openSnapshotFile, UsageError } from '@tikv-client/etcd-server/internal';
import type { CommandProcess } from '@tikv-client/etcd-server/internal';
import { systemClock, systemRandom } from '@tikv-client/runtime';
import { createTikvClient } from 'tikv-client';
import { Layout } from '../format/layout.js';
import { restoreStore } from '../snapshot/restore-store.js';
import type { Restored, RestoreProgress } from '../snapshot/restore-store.js';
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
export async function runSnapshot(io: CommandProcess): Promise<number> {
  const [, action = '', ...args] = io.args;
  if (io.args.some((argument) => /^--?(?:h|help)$/.test(argument))) {
    io.writeOut(restoreUsage);
    return 0;
  }
  let config: RestoreConfig;
  try {
    if (action !== 'restore') {
      throw new UsageError(`expected restore, got ${JSON.stringify(action)}. etcdctl saves snapshots`);
    }
    config = restoreConfig(args, io.environment);
  } catch (error) {
    io.writeError(`Error: ${messageWithFlags(error)}\n${restoreUsageLine}`);
    return 2;
  }
  const stopping = new AbortController();
  void io.stopped.then(() => stopping.abort(new Error('the restore was interrupted; run it again')));
  try {
    report(await restore(config, io, stopping.signal), config, io);
    return 0;
  } catch (error) {
    io.writeError(`Error: ${messageWithFlags(error)}\n`);
    return 1;
  }
}

async function restore(config: RestoreConfig, io: CommandProcess, signal: AbortSignal): Promise<Restored> {
  const { bump, clusterId, isTrusted, maxCommandBytes } = config;
  const { pairs } = await openSnapshotFile(config.file, { isTrusted });
  const client = await createTikvClient(config.tikv, {}, { signal });
  let printedAt = systemClock.monotonic();
  const onProgress = ({ step, count, total }: RestoreProgress): void => {
    if (systemClock.monotonic() - printedAt < progressIntervalMs) return;
    printedAt = systemClock.monotonic();
    io.writeError(`${stepTexts[step]}: ${count}${total === undefined ? '' : ` of ${total}`}\n`);
  };
  try {
    const layout = new Layout(config.store, config.tikv.txn.maxKeyBytes);
    const deps = { tikv: client.txn, layout, random: systemRandom, openScratchFile };
    return await restoreStore(deps, pairs, { bump, clusterId, maxCommandBytes, onProgress, signal });
  } finally {
    await client.close();
  }
}

function report(
  { alarmCount, head, leaseCount, orphanCount }: Restored,
  config: RestoreConfig,
  io: CommandProcess,
): void {
  if (orphanCount > 0) {
    io.writeError(`Warning: keys whose lease is not in the snapshot were restored without one: ${orphanCount}\n`);
  }
  if (alarmCount > 0) {
    io.writeError('Warning: the snapshot has alarms, which block writes until you run `etcdctl alarm disarm`\n');
  }
  const store = `the store ${JSON.stringify(config.store)}`;
  const counts = `keys ${head.keyCount}, leases ${leaseCount}, revision ${head.revision}`;
  io.writeOut(`Restored ${config.file} into ${store}: ${counts}, cluster ID 0x${head.clusterId.toString(16)}\n`);
}
