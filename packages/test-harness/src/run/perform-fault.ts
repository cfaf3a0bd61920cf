import type { Clock, Logger } from '@tikv-client/runtime';
import { messageOf } from '@tikv-client/runtime/internal';
import type { FaultMark } from './result.js';
import type { TimedFault } from './schedule.js';

/** Injects a fault, and heals it after its duration or as soon as `signal` is aborted. */
export async function performFault(
  { fault, durationMs }: TimedFault,
  {
    clock,
    signal,
    startedAt,
    marks,
    logger,
  }: {
    readonly clock: Clock;
    readonly signal: AbortSignal;
    readonly startedAt: number;
    readonly marks: FaultMark[];
    readonly logger?: Logger | undefined;
  },
): Promise<void> {
  const now = (): number => clock.monotonic() - startedAt;
  const mark: { -readonly [K in keyof FaultMark]: FaultMark[K] } = { atMs: now(), what: fault.text };
  marks.push(mark);
  logger?.warn('fault', { what: fault.text });
  try {
    const undo = await fault.perform();
    if (!fault.lasts) return;
    await clock.sleep(durationMs, signal).catch(() => undefined);
    await undo();
    mark.untilMs = now();
    logger?.info('fault healed', { what: fault.text });
  } catch (error) {
    mark.error = messageOf(error);
    logger?.warn('fault rejected', { what: fault.text, error: mark.error });
  }
}
