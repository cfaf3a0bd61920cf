import type { CliIo } from '../io.js';
import type { CommandOutcome } from '../outcome.js';
import type { Plan } from '../plan/plan.js';
import { executeTests } from './execute-tests.js';
import { executeClusterWorkloads, executeSqlWorkload } from './execute-workloads.js';

/** Opens the plan's target, runs its tests or workloads with live progress, and closes the target. */
export async function executePlan(plan: Plan, io: CliIo): Promise<CommandOutcome> {
  switch (plan.kind) {
    case 'tests':
      return executeTests(plan, io);
    case 'cluster-workloads':
      return executeClusterWorkloads(plan, io);
    case 'sql-workload':
      return executeSqlWorkload(plan, io);
    case 'saved-result':
      return plan.outcome;
    case 'tool':
      return { kind: 'exit', exitCode: await plan.execute() };
  }
}
