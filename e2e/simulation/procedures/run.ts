import type { Random } from '@tikv-client/runtime';
import type { World } from '@tikv-client/simulator';
import type { Counter, Totals } from '../totals.js';
import type { Findings } from './findings.js';
import type { PromisedHistory } from './promised-history.js';
import type { Site } from './site.js';

/** What the actors of one seed share. */
export interface Run {
  readonly world: World;
  readonly totals: Totals | undefined;
  readonly bug: string | undefined;
  /** The cluster that takes the writes, the collectors and the faults. */
  readonly source: Site;
  /** A cluster that is written only by restores. */
  readonly standby: Site;
  readonly findings: Findings;
  readonly promises: PromisedHistory;
  /** Aborted when the faults have ended. Services then stop, and no further process is disturbed. */
  readonly calm: AbortSignal;
  /** Set while an operator restores the source, during which the application writes nothing. */
  isInMaintenance: boolean;
  /** The application's process, while it has an open transaction. */
  writer: { isAlive(): boolean } | undefined;
  /** Counts a procedure that has succeeded, or an effect of the faults. */
  count(counter: Counter): void;
}

export const seconds = 1000;
export const minutes = 60_000;

/** Returns a random integer from `min` to `max`, both included. */
export function between(random: Random, min: number, max: number): number {
  return min + random.below(max - min + 1);
}

/** Returns a random element of a list that is not empty. */
export function oneOf<T>(random: Random, choices: readonly T[]): T {
  return choices[random.below(choices.length)]!;
}

/** Sleeps for `ms`, or until the faults have ended. Resolves to whether they go on. */
export async function idle({ world, calm }: Run, ms: number): Promise<boolean> {
  await world.clock.sleep(ms, calm).catch(() => undefined);
  return !calm.aborted;
}

/** Returns a fresh timestamp of a cluster, however long its PD is unavailable. */
export async function timestampOf({ world }: Run, { observer }: Site): Promise<bigint> {
  for (;;) {
    const timestamp = await observer.pd.getTimestamp().catch(() => undefined);
    if (timestamp !== undefined) return timestamp;
    await world.clock.sleep(seconds);
  }
}
