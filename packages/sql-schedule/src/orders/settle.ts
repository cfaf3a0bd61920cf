import { deadlineAfter, waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import type { BlockedStep } from '../run/cancel-waits.js';

/** A cycle of waits that lasts this long counts as blocked: detection is off, or the views name too many blockers. */
const deadlockDetectionMs = 2_000;

/**
 * Waits until a new statement and the blocked ones have each either finished or are blocked for good, so that the state
 * after a line does not depend on the server's speed. Returns them all, the new statement last. One
 * without a `wait` has finished.
 */
export async function settle<Sent extends BlockedStep>(
  fresh: Sent | undefined,
  blocked: readonly Sent[],
  clock: Clock,
): Promise<Sent[]> {
  const all = [...blocked, ...(fresh === undefined ? [] : [{ ...fresh, wait: await fresh.step.waitsFor() }])];
  if (blocked.length === 0 && !all.some(mayBeTransient)) return all;
  for (;;) {
    const running = all.filter(({ step }) => !step.ended).length;
    const seen = await Promise.all(
      all.map(async (sent) => ({ ...sent, wait: sent.step.ended ? undefined : await sent.step.waitsFor() })),
    );
    const waiting = seen.filter(({ wait, step }) => wait !== undefined && !step.ended);
    // A statement that finished during this round may have released a lock for which another was just seen waiting.
    if (waiting.length < running) continue;
    if (!isDeadlock(waiting)) return seen;
    // The lock views can show a deadlock before the server has chosen its victim.
    const victim = Promise.race(waiting.map(({ step }) => step.outcome()));
    const limits = { deadline: deadlineAfter(clock, deadlockDetectionMs) };
    await waitWithin(victim, clock, limits, () => new Error('no victim')).catch(() => undefined);
    if (waiting.every(({ step }) => !step.ended)) return seen;
  }
}

/** A wait without a named blocker may be for one of the server's background threads, so it is checked twice. */
function mayBeTransient({ wait }: BlockedStep): boolean {
  return wait !== undefined && wait.kind !== 'unknown' && wait.blockers.length === 0;
}

function isDeadlock(waiting: readonly BlockedStep[]): boolean {
  const behindOthers = waiting.filter(({ wait }) => waiting.some(({ serverId }) => wait?.blockers.includes(serverId)));
  if (behindOthers.length === 0) return false;
  return behindOthers.length === waiting.length || isDeadlock(behindOthers);
}
