import type { Clock, Random } from '@tikv-client/runtime';

/** An action and its time. The action is plain data, which the scenario interprets. */
export interface ScheduledAction<A> {
  /** The time in milliseconds after the schedule starts. */
  readonly atMs: number;
  /** The action, as plain data. */
  readonly action: A;
}

/** A plan of faults in time order. It is plain data, so it can be printed, replayed and shrunk. */
export type Schedule<A> = ReadonlyArray<ScheduledAction<A>>;

/** The options of `randomSchedule`. */
export interface ScheduleOptions<A> {
  /** The length of the schedule in milliseconds. */
  readonly durationMs: number;
  /** The number of actions to generate. */
  readonly count: number;
  /** Generates one action, and optionally an action that undoes it later. */
  readonly draw: (random: Random) => {
    readonly action: A;
    readonly undo?: { readonly action: A; readonly afterMs: number } | undefined;
  };
}

/** Generates a random schedule. Every undo action falls within the duration. */
export function randomSchedule<A>(random: Random, { durationMs, count, draw }: ScheduleOptions<A>): Schedule<A> {
  const actions: Array<ScheduledAction<A>> = [];
  for (let i = 0; i < count; i++) {
    const { action, undo } = draw(random);
    const latest = Math.max(0, durationMs - (undo?.afterMs ?? 0));
    const atMs = Math.floor(random.next() * latest);
    actions.push({ atMs, action });
    if (undo !== undefined) actions.push({ atMs: Math.min(durationMs, atMs + undo.afterMs), action: undo.action });
  }
  return sorted(actions);
}

/**
 * Runs a schedule on a clock. Actions may be asynchronous, and each starts on time even if the previous action is still
 * running. Resolves when all actions have completed, and rejects with the first failure or with `signal.reason`.
 */
export async function runSchedule<A>(
  schedule: Schedule<A>,
  perform: (action: A) => void | Promise<void>,
  { clock, signal }: { readonly clock: Clock; readonly signal?: AbortSignal | undefined },
): Promise<void> {
  const start = clock.monotonic();
  await Promise.all(
    sorted(schedule).map(async ({ atMs, action }) => {
      await clock.sleep(Math.max(0, start + atMs - clock.monotonic()), signal);
      signal?.throwIfAborted();
      await perform(action);
    }),
  );
}

function sorted<A>(schedule: Schedule<A>): Schedule<A> {
  return [...schedule].sort((a, b) => a.atMs - b.atMs);
}
