import type { Clock, Logger } from '@tikv-client/runtime';
import type { RunLimits, Target } from '@tikv-client/workloads';
import { describeError } from '../config/error-text.js';
import { RecordError } from '../data/key-values/record-error.js';
import { ServerStartError } from '../target/faults/started-server.js';
import { UnreachableError } from '../target/unreachable-error.js';
import type { RunEtcdDeps } from './measure-etcd-cluster.js';
import { measureWorkload } from './measure-workload.js';
import type { WorkloadProgress } from './measure-workload.js';
import { apiVersionOf, isReal, modesOf } from './options.js';
import type { DemoOptions } from './options.js';
import { replayCommand } from './replay.js';
import { demoResult } from './result.js';
import type { DemoResult, WorkloadResult } from './result.js';
import { faultsOf, limitsOf } from './schedule.js';
import { selectWorkloads, wantsEtcd } from './selection.js';

/** The dependencies and callbacks of `runDemo`. */
export interface DemoDeps {
  /** The clock for durations and fault schedules. */
  readonly clock: Clock;
  /** Opens the cluster that the options describe. `runDemo` closes it. */
  readonly openTarget: (options: DemoOptions) => Promise<Target>;
  /** Runs the etcd workload, the last workload of a demo with default options. If unset, that workload is omitted. */
  readonly runEtcd?:
    | ((limits: RunLimits, options: DemoOptions, deps: RunEtcdDeps) => Promise<WorkloadResult>)
    | undefined;
  /** Stops the demo early. The result then covers the work done so far. */
  readonly signal: AbortSignal;
  /** Called when a workload changes phase or has progress to report. */
  readonly onProgress: (progress: WorkloadProgress) => void;
  /** Called with each workload's result. */
  readonly onWorkload: (result: WorkloadResult) => void;
  /** The command line that repeats the run. @default `tikv-harness demo` with these options */
  readonly replay?: string | undefined;
  /** The logger for faults and invariants. */
  readonly logger?: Logger | undefined;
  /** Called with a description of each activity between workloads, such as connecting. */
  readonly onStep?: ((what: string) => void) | undefined;
}

/**
 * Runs workloads one after another on one target. Failures are reported in the result.
 *
 * @throws RecordError for a bad data file, UnreachableError for a bad address, ServerStartError for a bad start command
 */
export async function runDemo(options: DemoOptions, deps: DemoDeps): Promise<DemoResult> {
  const { clock, signal, onStep } = deps;
  const startedAt = clock.monotonic();
  const results: WorkloadResult[] = [];
  const address = isReal(options) ? (options.pd ?? options.etcd ?? []).join(', ') : undefined;
  let description = address === undefined ? 'embedded cluster' : `cluster at ${address}`;
  let failure: string | undefined;
  let usageError: Error | undefined;
  let target: Target | undefined;
  try {
    onStep?.(address === undefined ? 'starting a cluster' : `connecting to ${address}`);
    target = await deps.openTarget(options);
    description = target.description;
    const faults = faultsOf(options);
    const workloads = selectWorkloads(options, target.hasChangeFeed === true, target.hasSerializable === true);
    const runEtcd = wantsEtcd(options) ? deps.runEtcd : undefined;
    const rows = workloads.length + (runEtcd === undefined ? 0 : 1);
    const next = (): RunLimits => {
      const elapsedMs = clock.monotonic() - startedAt;
      return limitsOf(options, { left: rows - results.length, done: results, elapsedMs });
    };
    const add = (result: WorkloadResult): void => {
      results.push(result);
      deps.onWorkload(result);
    };
    for (const workload of workloads) {
      if (signal.aborted) break;
      add(await measureWorkload(workload, next(), faults, options, { ...deps, target }));
    }
    if (runEtcd !== undefined && !signal.aborted) add(await runEtcd(next(), options, deps));
  } catch (error) {
    if ([RecordError, UnreachableError, ServerStartError].some((kind) => error instanceof kind))
      usageError = error as Error;
    else if (!signal.aborted) failure = describeError(error);
  }
  onStep?.(address === undefined ? 'stopping the cluster' : 'deleting the test data');
  const cleanupFailure = target === undefined ? undefined : await closeTarget(target);
  if (usageError !== undefined) throw usageError;
  const modes = modesOf(options);
  return demoResult({
    interrupted: signal.aborted,
    target: description,
    seed: options.seed,
    settings: { ...options, mode: modes.length === 1 ? modes[0] : 'both', modes, apiVersion: apiVersionOf(options) },
    replay: deps.replay ?? replayCommand(options),
    failure,
    cleanupFailure,
    seconds: (clock.monotonic() - startedAt) / 1000,
    workloads: results,
  });
}

/** Closes a target and returns a warning if that fails. The invariants were checked before, so the verdict stands. */
export async function closeTarget(target: Target): Promise<string | undefined> {
  try {
    await target.close();
    return undefined;
  } catch (error) {
    const prefix = Buffer.from(target.prefix).toString();
    return `the clean-up failed, so keys may remain below ${prefix} (${describeError(error)})`;
  }
}
