import { dataPrefix } from './application.js';
import type { Pairs } from './commit-log.js';
import type { Backup } from './dumps.js';
import type { Host } from './host.js';
import { seconds, timestampOf } from './run.js';
import type { Run } from './run.js';
import type { Site } from './site.js';
import { untilDone } from './tikv-command.js';

/** A request that a dead process has sent can arrive for this long. */
const lateRequestMs = 30 * seconds;

/** Rolls the source back to a backup, while the application is stopped and the consumers go on. */
export async function restoreToSource(run: Run, host: Host, backup: Backup): Promise<void> {
  const { clock } = run.world;
  run.isInMaintenance = true;
  while (run.writer?.isAlive() === true) await clock.sleep(5 * seconds);
  await clock.sleep(lateRequestMs);
  await restore(run, host, run.source, backup);
  run.isInMaintenance = false;
}

/** Restores into an emptied range, or over the existing keys. After a failure it does what the command advises. */
export async function restore(run: Run, host: Host, target: Site, backup: Backup): Promise<void> {
  const variant = host.random.below(3);
  const overwrites = variant === 0;
  // Without its read-back, only this scenario's check finds a block that the restore has lost.
  const unchecked = variant === 1 ? ['--allow-changes'] : [];
  if (!overwrites) await untilDone(run, host, target, () => ['delete', '--prefix', dataPrefix, '--yes']);
  const before = await timestampOf(run, target);
  const flags = (attempt: number): string[] => (overwrites ? ['--overwrite'] : attempt > 1 ? ['--resume'] : []);
  const args = (attempt: number): string[] => ['restore', backup.file, ...flags(attempt), ...unchecked];
  const { attempts } = await untilDone(run, host, target, args, { stdin: backup.stdin });
  const after = await timestampOf(run, target);
  const expected = (): Pairs =>
    new Map([
      ...(overwrites ? target.log.at(before, dataPrefix) : []),
      ...run.source.log.at(backup.timestamp, dataPrefix),
    ]);
  const what = `the restore of ${backup.timestamp} to ${target.name}`;
  run.findings.expectEqual('restore', what, () => target.log.at(after, dataPrefix), expected);
  run.count(target === run.source ? 'restoresToSource' : 'restoresToStandby');
  if (attempts > 1) run.count('resumedRestores');
}
