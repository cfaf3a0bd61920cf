import type { TransactionRecorder } from '@tikv-client/checkers';
import type { Random, SeededRandom } from '@tikv-client/runtime';
import { txnTargetOf } from '@tikv-client/test-harness';
import { InvariantViolation, TransactionSession } from '@tikv-client/workloads';
import type { SessionStyle, TransactionWorkload, TxnTarget } from '@tikv-client/workloads';
import type { TikvClient } from 'tikv-client';
import type { CommitOrder } from './commit-order.js';
import { commitInTurn } from './commit-order.js';
import { Life } from './life.js';
import type { LifeParts } from './life.js';
import type { TxnMix } from './txn-keys.js';
import { watchedTarget } from './watched-target.js';

export interface TxnSessionParts extends LifeParts {
  readonly mix: TxnMix;
  readonly random: SeededRandom;
  readonly recorder: TransactionRecorder;
  /** The commit order check, which all sessions share. */
  readonly order: CommitOrder;
  /** The commit timestamp of the workloads' initial data. */
  readonly openedAt: bigint;
  /** Called for each stale snapshot, which any replica may serve. */
  readonly onStaleRead: () => void;
}

/** Short timeouts expire during faults, and long ones outlast them. */
const timeouts = [300, 1000, 3000] as const;
const replicas = ['leader', 'follower', 'mixed'] as const;
const meanPauseMs = 25;
const inTurnOneOf = 8;
/** The range of staleness. The minimum may be newer than the stores' resolved timestamp. */
const staleness = { minMs: 3, oftenBelowMs: 60, maxMs: 600 } as const;

/** Runs transactions in sequence until `calls` calls have been made. Several sessions share one client. */
export async function runTxnSession(parts: TxnSessionParts, calls: number): Promise<void> {
  const { clock, random, host, name, recorder, order } = parts;
  const session = new TransactionSession({ name, recorder });
  const turns = random.fork('turns');
  let made = 0;
  while (made < calls) {
    // Occasional bursts create the contention that exposes bugs.
    if (random.below(3) > 0) await clock.sleep(random.next() * 2 * meanPauseMs);
    const timeoutMs = pick(random, timeouts);
    const client = await host.client();
    const life = new Life(parts, timeoutMs, () => (made += 1));
    const workload = randomWorkload(random, parts.mix);
    try {
      if (turns.below(inTurnOneOf) === 0) {
        await commitInTurn(watchedTarget(txnTargetOf(client, { timeoutMs }), life, order), name);
      }
      if (workload === undefined) {
        const reads = txnTargetOf(client, { timeoutMs, replicaRead: pick(random, replicas) });
        const past = turns.below(3) > 0 ? reads : staleReads(parts, client, timeoutMs, randomStaleness(turns));
        const target = watchedTarget(past, life, order);
        const all = parts.mix.workloads.map(([one]) => one);
        await session.observe(target, all, { byScan: random.below(2) === 0 });
      } else {
        const target = watchedTarget(txnTargetOf(client, { timeoutMs }), life, order);
        await session.run(target, workload.draw(random), randomStyle(random));
      }
    } catch (error) {
      // Any other error has already been checked where the call was made.
      if (error instanceof InvariantViolation) throw error;
    }
  }
}

/** Picks a staleness. Half are so small that a replica may not have the data yet. */
function randomStaleness(random: Random): number {
  const { minMs, oftenBelowMs, maxMs } = staleness;
  return minMs + random.below((random.below(2) === 0 ? oftenBelowMs : maxMs) - minMs);
}

/** Returns a target with stale snapshots, which the nearest replica serves locally if its resolved timestamp allows. */
function staleReads(
  { openedAt, onStaleRead }: TxnSessionParts,
  client: TikvClient,
  timeoutMs: number,
  stalenessMs: number,
): TxnTarget {
  return {
    ...txnTargetOf(client, { timeoutMs }),
    snapshot: () =>
      txnTargetOf(
        {
          begin: (options) => client.begin(options),
          runTransaction: (work, options) => client.runTransaction(work, options),
          // A client whose last timestamp was delayed may compute a time before the initial data.
          snapshot: async () => {
            const half = { timeoutMs: timeoutMs / 2 };
            const past = await client.snapshot({ ...half, staleRead: true, stalenessMs });
            if (past.timestamp < openedAt) return client.snapshot(half);
            onStaleRead();
            return past;
          },
        },
        { timeoutMs },
      ).snapshot(),
  };
}

function randomStyle(random: Random): SessionStyle {
  return {
    mode: random.below(2) === 0 ? 'optimistic' : 'pessimistic',
    ends: random.below(3) === 0 ? 'client' : 'caller',
    locks: random.below(4) > 0,
    rollsBack: random.below(16) === 0,
  };
}

/** Picks a workload, or `undefined` for a read of everything. */
function randomWorkload(random: Random, { workloads }: TxnMix): TransactionWorkload | undefined {
  let rest = random.below(100);
  for (const [workload, share] of workloads) {
    rest -= share;
    if (rest < 0) return workload;
  }
  return undefined;
}

function pick<T>(random: Random, from: readonly [T, ...T[]]): T {
  return from[random.below(from.length)] ?? from[0];
}
