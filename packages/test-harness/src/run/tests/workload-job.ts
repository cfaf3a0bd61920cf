import type { Clock } from '@tikv-client/runtime';
import { messageOf } from '@tikv-client/runtime/internal';
import type { TestResult } from '@tikv-client/sql-test';
import type { Target, Workload } from '@tikv-client/workloads';
import { measureWorkload } from '../measure-workload.js';
import type { DemoOptions } from '../options.js';
import type { WorkloadResult } from '../result.js';
import { faultsOf } from '../schedule.js';
import type { Job } from './job.js';

/** The test ID of a workload, such as `txn-bank`. */
export function idOfWorkload({ mode, name }: Pick<Workload, 'mode' | 'name'>): string {
  return `${mode}-${name}`;
}

/** Wraps a key-value workload as a job. Each invariant counts as an assertion. */
export function workloadJob(
  workload: Workload,
  target: Target,
  options: DemoOptions,
  { clock }: { readonly clock: Clock },
): Job {
  const id = idOfWorkload(workload);
  return {
    id,
    exclusive: true,
    async *run(signal, round) {
      const startedAt = clock.now();
      const begin = clock.monotonic();
      const seed = options.seed + round;
      const common = {
        id,
        suite: 'workloads',
        title: workload.title,
        tags: [workload.mode],
        statements: [],
        statementsLeftOut: 0,
        seed: String(seed),
        startedAt,
      };
      const { durationMs, operations } = options;
      try {
        const deps = { clock, target, signal, onProgress: () => undefined };
        const limits = { durationMs, operations };
        const result = await measureWorkload(workload, limits, faultsOf(options), { ...options, seed }, deps);
        yield { ...common, ...toTestResult(result), durationMs: clock.monotonic() - begin };
      } catch (error) {
        const message = messageOf(error);
        const failure = { kind: 'error', message, steps: [] } as const;
        const rest = { assertions: 0, steps: [], notes: [], durationMs: clock.monotonic() - begin };
        yield { ...common, ...rest, outcome: 'failed', reason: message, failure };
      }
    },
  };
}

function toTestResult({
  invariants,
  faults,
  operations,
  failedCalls,
  seconds,
}: WorkloadResult): Pick<TestResult, 'outcome' | 'reason' | 'failure' | 'assertions' | 'steps' | 'notes'> {
  const broken = invariants.filter(({ result }) => result !== 'held');
  const [first] = broken;
  const message =
    first === undefined ? '' : [`${first.title ?? first.name}: ${first.result}`, ...first.findings].join('\n');
  return {
    outcome: first === undefined ? 'passed' : 'failed',
    ...(first === undefined
      ? {}
      : {
          reason: message,
          failure: { kind: 'assertion', message, steps: [], expected: 'held', actual: first.result },
        }),
    assertions: invariants.length - broken.length,
    steps: faults.map(({ what, atMs, untilMs = atMs, error }) => ({
      title: error === undefined ? what : `${what}: rejected, ${error}`,
      depth: 0,
      outcome: 'passed',
      startedMs: atMs,
      durationMs: untilMs - atMs,
    })),
    notes: [
      `${operations} operations in ${seconds.toFixed(1)} s, ${failedCalls} failed`,
      ...invariants.map(({ name, title = name, detail }) => `${title}: ${detail}`),
    ],
  };
}
