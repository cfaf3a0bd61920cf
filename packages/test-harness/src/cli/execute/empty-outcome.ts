import { systemClock } from '@tikv-client/runtime';
import { demoResult } from '../../run/result.js';
import { countOutcomes } from '../../run/tests/run-result.js';
import type { ResultOutcome } from '../outcome.js';
import type { ClusterWorkloadsPlan, SqlWorkloadPlan, TestsPlan } from '../plan/plan.js';

const target = 'unknown target';

/** The outcome of a run that has no results. Its reports replace those of an earlier run, which may have passed. */
export function emptyOutcome(plan: TestsPlan | ClusterWorkloadsPlan | SqlWorkloadPlan): ResultOutcome {
  const { replay } = plan;
  if (plan.kind !== 'tests') {
    const { seed } = plan.options;
    const result = demoResult({ interrupted: false, target, seed, settings: {}, replay, seconds: 0, workloads: [] });
    return { kind: 'workloads', result };
  }
  return {
    kind: 'tests',
    run: {
      kind: 'tests',
      format: 1,
      ok: false,
      interrupted: false,
      server: target,
      seed: plan.seed,
      replay,
      startedAt: systemClock.now(),
      durationMs: 0,
      counts: countOutcomes([]),
      assertions: 0,
      tests: [],
    },
  };
}
