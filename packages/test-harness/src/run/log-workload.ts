import type { Logger } from '@tikv-client/runtime';
import type { WorkloadResult } from './result.js';

/**
 * Logs one line for a workload's result, and one for each invariant. Keep the messages `workload` and `promise` as they
 * are, because users' log filters match on them.
 */
export function logWorkload(
  { mode, name, seconds, operations, failedCalls, errors, invariants }: WorkloadResult,
  logger: Logger | undefined,
): void {
  const workload = `${mode} ${name}`;
  logger?.info('workload', { workload, seconds, operations, failed: failedCalls, errors });
  for (const one of invariants) logger?.[one.result === 'held' ? 'info' : 'error']('promise', { workload, ...one });
}
