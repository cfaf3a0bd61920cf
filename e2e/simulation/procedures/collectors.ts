import { PdError, TxnAbortedByGcError } from 'tikv-client';
import type { GarbageCollector, TikvClient } from 'tikv-client';
import { Host } from './host.js';
import type { Process } from './host.js';
import { readInCollectorProcess } from './long-reads.js';
import { between, idle, minutes, oneOf, seconds } from './run.js';
import type { Run } from './run.js';
import { exitCodes, linesOf, tikv, untilDone } from './tikv-command.js';

const holdTtlMs = 4 * minutes;
/**
 * The minimum time that a hold still lasts after `status()` has reported no error. The last renewal can be as old as
 * one tick plus one timeout.
 */
const coveredMs = holdTtlMs - 90 * seconds;
const pollMs = 10 * seconds;
/** How soon a collector must report that its history was collected: three of its ticks. */
const reportWithinMs = 90 * seconds;

function ago({ world }: Run, ms: number): bigint {
  return BigInt(Math.floor(world.clock.now() - ms)) << 18n;
}

/**
 * Runs an application with `startGarbageCollector`. Its retention is promised from its first hold on, and across
 * restarts that are shorter than the hold's TTL.
 */
export function runCollector(run: Run, name: string, retentionMs: number): Promise<void> {
  const { world, promises, findings } = run;
  const host = new Host(run, name);
  let firstHeld = 0n;
  let coveredUntilMs = 0;
  const isCovered = (): boolean => world.clock.monotonic() < coveredUntilMs;
  const retained = (): bigint => {
    // The timestamp advances in steps of `pollMs`, so that it stays the same during a read.
    const oldest = ago(run, retentionMs - pollMs + (world.clock.now() % pollMs));
    return oldest > firstHeld ? oldest : firstHeld;
  };

  const monitor = async (collector: GarbageCollector, process: Process, hasReported: () => boolean): Promise<void> => {
    for (let lostMs = 0; ; await process.clock.sleep(pollMs, process.signal)) {
      const isHealthy = !process.wasPaused() && collector.status().lastError === undefined;
      if (isHealthy && isCovered()) coveredUntilMs = world.clock.monotonic() + coveredMs;
      const isLost = isHealthy && promises.unenforced.confirmed > retained() && !hasReported();
      lostMs = isLost ? lostMs + pollMs : 0;
      if (lostMs === reportWithinMs) findings.add('history', `${name} does not report that its history was collected`);
    }
  };

  return host.service(run.source, async (client, process) => {
    let hasReported = false;
    await using collector = await client.startGarbageCollector({
      retentionMs,
      holdTtlMs,
      keepHoldOnClose: true,
      intervalMs: 2 * minutes,
      onCollected: ({ safePoint, blockedBy }) => {
        world.note(`${name} collected up to ${safePoint}${blockedBy === undefined ? '' : `, held by ${blockedBy}`}`);
        run.count('gcRounds');
      },
      onError: (error) => {
        world.note(`${name} reports ${String(error)}`);
        hasReported ||= error instanceof TxnAbortedByGcError;
      },
    });
    if (!process.wasPaused()) {
      if (isCovered()) run.count('holdsAcrossRestarts');
      else firstHeld = collector.status().heldTimestamp!;
      hasReported ||= collector.status().missingHistoryMs > 0;
      coveredUntilMs = world.clock.monotonic() + coveredMs;
      promises.set(name, () => (isCovered() ? retained() : undefined));
    }
    await Promise.all([
      monitor(collector, process, () => hasReported),
      readInCollectorProcess(run, host, { client, collector, process }),
    ]);
  });
}

/** Runs `tikv gc` on a schedule. With a short grace period, readers learn of its safe point too late. */
export async function runScheduledGc(run: Run): Promise<void> {
  const host = new Host(run, 'cron');
  const args = ['gc', '--force', '--keep', oneOf(host.random, ['20s', '40s'])];
  while (await idle(run, between(host.random, 5, 50) * seconds)) {
    const grace = host.random.below(4) === 0 ? [] : ['--grace', '1s'];
    const { code } = await tikv(run, host, run.source, [...args, ...grace]);
    if (code === exitCodes.ok) run.count('gcRounds');
  }
}

/** Runs another program's collector from `startMs` on. On PD up to 8.5 it ignores all holds, and announces nothing. */
export async function runForeignCollector(run: Run, startMs: number): Promise<void> {
  const host = new Host(run, 'client-go');
  const keepMs = between(host.random, 30, 120) * seconds;
  for (let waitMs = startMs; await idle(run, waitMs); waitMs = between(host.random, 1, 4) * minutes) {
    await host.job('collect', (process) =>
      host.withClient(run.source, process, (client) => collectLikeClientGo(run, client, ago(run, keepMs))),
    );
  }
}

/** The steps of client-go's `KVStore.GC`, in the release that goes with the cluster's PD. */
async function collectLikeClientGo(run: Run, client: TikvClient, target: bigint): Promise<void> {
  const { pd, txn } = client;
  const hasGcStates = await pd.getGcState(undefined).then(
    () => true,
    (error: unknown) => {
      if (error instanceof PdError && error.kind === 'unimplemented') return false;
      throw error;
    },
  );
  const allowed = hasGcStates ? (await pd.advanceTxnSafePoint(target)).newTxnSafePoint : target;
  const safePoint = allowed < target ? allowed : target;
  await txn.resolveLocks({}, safePoint);
  if (!hasGcStates) run.promises.unenforced.sent = safePoint;
  await pd.updateGcSafePoint(safePoint);
  if (!hasGcStates) run.promises.unenforced.confirmed = safePoint;
  run.world.note(`client-go collected up to ${safePoint}`);
  run.count('foreignGcRounds');
}

/**
 * Checks, once all processes have exited, that every remaining hold has a TTL, and that nothing blocks garbage
 * collection after the holds are removed.
 */
export async function removeHoldsAndCollect(run: Run): Promise<void> {
  const { source, findings } = run;
  const host = new Host(run, 'operator');
  const outputOf = async <T>(...args: string[]): Promise<T[]> =>
    linesOf<T>((await untilDone(run, host, source, () => args)).stdout);
  const holds = await outputOf<{ id: string; ttlSeconds?: string }>('holds');
  for (const { id, ttlSeconds } of holds) {
    if (ttlSeconds === undefined) findings.add('progress', `the hold ${id} never expires`);
  }
  for (const id of new Set(holds.map((hold) => hold.id))) {
    // A hold can expire after it was listed.
    await tikv(run, host, source, ['holds', '--remove', id], { mayExitWith: [exitCodes.notFound] });
  }
  const [result] = await outputOf<{ blockedBy?: string }>('gc', '--force', '--keep', '1s', '--grace', '1s');
  if (result?.blockedBy !== undefined)
    findings.add('progress', `${result.blockedBy} is left after all holds were removed`);
}
