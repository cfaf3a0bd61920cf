import type { CliIo } from '../io.js';
import type { CommandOutcome } from '../outcome.js';
import type { Plan } from '../plan/plan.js';
import { isUsageError } from '../usage-error.js';
import { emptyOutcome } from './empty-outcome.js';
import { executeTests } from './execute-tests.js';
import { executeClusterWorkloads, executeSqlWorkload } from './execute-workloads.js';

/** Opens the plan's target, runs its tests or workloads with live progress, and closes the target. */
export async function executePlan(plan: Plan, io: CliIo): Promise<CommandOutcome> {
  if (plan.kind === 'saved-result') return plan.outcome;
  if (plan.kind === 'tool') return { kind: 'exit', exitCode: await plan.execute() };
  try {
    if (plan.kind === 'tests') return await executeTests(plan, io);
    return await (plan.kind === 'sql-workload' ? executeSqlWorkload(plan, io) : executeClusterWorkloads(plan, io));
  } catch (error) {
    if (isUsageError(error)) throw error;
    return { ...emptyOutcome(plan), error };
  }
}
