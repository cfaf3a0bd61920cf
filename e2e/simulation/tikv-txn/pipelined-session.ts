import { InvariantViolation, TransactionSession } from '@tikv-client/workloads';
import { Life } from './life.js';
import { pipelinedTarget } from './pipelined-target.js';
import type { TxnSessionParts } from './txn-session.js';
import { watchedTarget } from './watched-target.js';

const timeouts = [300, 1000, 3000] as const;
const meanPauseMs = 25;
const style = { mode: 'optimistic', ends: 'caller', locks: false } as const;

/**
 * Runs pipelined transactions in sequence until `calls` calls have been made. Their writes reach the stores long before
 * they commit.
 */
export async function runPipelinedSession(parts: TxnSessionParts, calls: number): Promise<void> {
  const { clock, random, host, name, recorder, order, onViolation } = parts;
  const { pipelinedWorkloads } = parts.mix;
  const session = new TransactionSession({ name, recorder });
  const drafts = random.fork('drafts');
  let made = 0;
  while (made < calls) {
    if (random.below(3) > 0) await clock.sleep(random.next() * 2 * meanPauseMs);
    const timeoutMs = timeouts[random.below(timeouts.length)] ?? timeouts[0];
    const client = await host.client();
    const life = new Life(parts, timeoutMs, () => (made += 1));
    const workload = pipelinedWorkloads[random.below(pipelinedWorkloads.length)] ?? pipelinedWorkloads[0];
    const target = watchedTarget(pipelinedTarget(client, { timeoutMs, random: drafts, onViolation }), life, order);
    try {
      await session.run(target, workload.draw(random), { ...style, rollsBack: random.below(8) === 0 });
    } catch (error) {
      // Any other error has already been checked where the call was made.
      if (error instanceof InvariantViolation) throw error;
    }
  }
}
