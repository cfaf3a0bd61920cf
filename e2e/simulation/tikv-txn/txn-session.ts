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
import { workloads } from './txn-keys.js';
import { watchedTarget } from './watched-target.js';

export interface TxnSessionParts extends LifeParts {
  readonly random: SeededRandom;
  readonly recorder: TransactionRecorder;
  /** Of all sessions. */
  readonly order: CommitOrder;
  /** The commit timestamp of what the workloads begin with: nothing was there before. */
  readonly openedAt: bigint;
  /** Told of snapshots of the past that any replica may answer. */
  readonly onStaleRead: () => void;
}

/** Short ones end while faults last, long ones outlive them. */
const timeouts = [300, 1000, 3000] as const;
const replicas = ['leader', 'follower', 'mixed'] as const;
const meanPauseMs = 25;
const inTurnOneOf = 8;
/** The least may be younger than what stores know to be final. */
const staleness = { leastMs: 3, oftenBelowMs: 60, mostMs: 600 } as const;

/** One of several that use a client at once: transactions one after the other, until so many calls have been made. */
export async function runTxnSession(parts: TxnSessionParts, calls: number): Promise<void> {
  const { clock, random, host, name, recorder, order } = parts;
  const session = new TransactionSession({ name, recorder });
  const turns = random.fork('turns');
  let made = 0;
  while (made < calls) {
    // Bursts now and then: contention is where the bugs are.
    if (random.below(3) > 0) await clock.sleep(random.next() * 2 * meanPauseMs);
    const timeoutMs = pick(random, timeouts);
    const client = await host.client();
    const life = new Life(parts, timeoutMs, () => (made += 1));
    const workload = drawWorkload(random);
    try {
      if (turns.below(inTurnOneOf) === 0) {
        await commitInTurn(watchedTarget(txnTargetOf(client, { timeoutMs }), life, order), name);
      }
      if (workload === undefined) {
        const reads = txnTargetOf(client, { timeoutMs, replicaRead: pick(random, replicas) });
        const past = turns.below(3) > 0 ? reads : staleReads(parts, client, timeoutMs, drawStaleness(turns));
        const target = watchedTarget(past, life, order);
        const all = workloads.map(([one]) => one);
        await session.observe(target, all, { byScan: random.below(2) === 0 });
      } else {
        const target = watchedTarget(txnTargetOf(client, { timeoutMs }), life, order);
        await session.run(target, workload.draw(random), drawStyle(random));
      }
    } catch (error) {
      // What a call failed with has been judged where it was made.
      if (error instanceof InvariantViolation) throw error;
    }
  }
}

/** Half of them are so young that a replica may lack some of what it is asked for. */
function drawStaleness(random: Random): number {
  const { leastMs, oftenBelowMs, mostMs } = staleness;
  return leastMs + random.below((random.below(2) === 0 ? oftenBelowMs : mostMs) - leastMs);
}

/** Snapshots of the past, which the nearest replica answers by itself where its data is final. */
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
          // A client that heard of the time late takes now for a time long ago.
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

function drawStyle(random: Random): SessionStyle {
  return {
    mode: random.below(2) === 0 ? 'optimistic' : 'pessimistic',
    ends: random.below(3) === 0 ? 'client' : 'caller',
    locks: random.below(4) > 0,
    rollsBack: random.below(16) === 0,
  };
}

/** Undefined: everything is read. */
function drawWorkload(random: Random): TransactionWorkload | undefined {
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
