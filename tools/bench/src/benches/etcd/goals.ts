import type { Result } from '../../measure/rounds.js';
import type { Width } from './loads.js';

/** Operations per server core, as a multiple of etcd's, for each engine of `etcd-raft`. */
export const perCoreGoals = { memory: 1.5, rocksdb: 1.25 } as const;

/** The comparison of one engine with etcd under one load. */
export interface Verdict {
  readonly engine: keyof typeof perCoreGoals;
  readonly metric: 'operations per core' | 'p50 speed';
  /** A multiple of etcd's figure. Higher is better. */
  readonly value: number;
  readonly goal: number;
}

type Figures = Pick<Result, 'serverMicros' | 'p50'>;

/**
 * A single caller is limited by latency, so its goal is a p50 no worse than etcd's. Concurrent callers are limited by
 * CPU.
 */
export function compareWithEtcd(
  engine: Verdict['engine'],
  { clients }: Pick<Width, 'clients'>,
  ours: Figures,
  theirs: Figures,
): Verdict {
  if (clients === 1) return { engine, metric: 'p50 speed', value: theirs.p50 / ours.p50, goal: 1 };
  const value = theirs.serverMicros / ours.serverMicros;
  return { engine, metric: 'operations per core', value, goal: perCoreGoals[engine] };
}
