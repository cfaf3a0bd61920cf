import type { Result } from '../../measure/rounds.js';
import type { Load } from './loads.js';

/** Operations per server core, as a multiple of etcd's, for each engine of `etcd-raft`. */
export const perCoreGoals = { memory: 1.5, rocksdb: 1 } as const;

/** A figure with its lower bound. */
export interface Judged {
  readonly value: number;
  readonly goal: number;
}

/** One engine of ours beside etcd under one load. */
export interface Verdict {
  readonly engine: keyof typeof perCoreGoals;
  readonly perCore: Judged;
  /** Undefined where nothing is written. */
  readonly putsPerSync: number | undefined;
}

export function judge(
  engine: Verdict['engine'],
  { writes }: Pick<Load, 'writes'>,
  ours: Pick<Result, 'serverMicros' | 'packed'>,
  theirs: Pick<Result, 'serverMicros'>,
): Verdict {
  return {
    engine,
    perCore: { value: theirs.serverMicros / ours.serverMicros, goal: perCoreGoals[engine] },
    putsPerSync: writes ? ours.packed : undefined,
  };
}
