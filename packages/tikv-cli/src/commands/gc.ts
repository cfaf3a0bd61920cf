import { formatDuration } from '@tikv-client/runtime/internal';
import { logicalBits } from '@tikv-client/codec';
import { TxnAbortedByGcError } from 'tikv-client';
import { CommandError } from '../command-error.js';
import type { Context } from '../context/context.js';
import { escapeMessage } from '../format/escape.js';
import { formatCount, formatTimestamp } from '../format/quantities.js';

export interface GcFlags {
  /** Milliseconds. */
  readonly keep: number;
  /** Milliseconds. */
  readonly grace: number;
  readonly force?: boolean;
  readonly ignoreStoppedTidb?: boolean;
  readonly allKeyspaces?: boolean;
}

/** The lowest `--keep` without `--force`. It is TiDB's minimum for `tidb_gc_life_time`. */
const minKeepMs = 600_000;

/** Runs one garbage collection of the whole cluster. */
export async function gc(context: Context, flags: GcFlags): Promise<void> {
  const { call, print } = context;
  if (flags.keep < minKeepMs && flags.force !== true) {
    const risk = 'keeping less than 10m of history aborts transactions and snapshots that are older than --keep';
    throw new CommandError('unsafe', `${risk}. Keep more, or add --force`);
  }
  const client = await context.connect();
  const options = { ...call, allKeyspaces: flags.allKeyspaces };
  const tidb = await client.admin.findTidb(options);
  if (tidb?.isRunning === true) {
    throw new CommandError('unsafe', 'TiDB collects the garbage of this cluster. Set its tidb_gc_life_time instead');
  }
  if (tidb !== undefined && flags.ignoreStoppedTidb !== true) {
    const problem = 'TiDB has used this cluster, and may need the old versions when it restarts';
    throw new CommandError('unsafe', `${problem}. If it is gone for good, add --ignore-stopped-tidb`);
  }
  const target = (await client.pd.getTimestamp(call)) - (BigInt(flags.keep) << BigInt(logicalBits));
  if (target <= 0n) throw new CommandError('usage', '--keep reaches back before 1970');
  const wait = flags.grace === 0 ? '' : `, after ${formatDuration(flags.grace)} for readers to learn the safe point`;
  print.note(`Resolving locks older than ${formatTimestamp(target)}${wait}`);
  const result = await client.admin
    .collectGarbage(target, { ...options, graceMs: flags.grace })
    .catch((error: unknown) => {
      const announced = `a safe point of up to ${formatTimestamp(target)} may already have been announced`;
      print.warn(`${announced}. That cannot be undone, and reads before it fail`);
      throw error;
    });
  const { safePoint, locks, regions, blockedBy } = result;
  // The collection has succeeded, so a failure of this check does not fail the command.
  await client.admin.checkHistory(safePoint > 0n ? safePoint : 1n, call).catch((error: unknown) => {
    if (!(error instanceof TxnAbortedByGcError)) return;
    print.warn(`another collection has announced ${formatTimestamp(error.safePoint)}, so reads before that fail`);
  });
  await print.result(
    () =>
      `The GC safe point is ${formatTimestamp(safePoint)}. Resolved ${formatCount(locks, 'lock')} in ${formatCount(regions, 'region')}` +
      (blockedBy === undefined ? '' : `\nHeld back by ${escapeMessage(blockedBy)}. Run tikv holds to list the holds`),
    () => ({ target, safePoint, regions, locks, blockedBy }),
  );
}
