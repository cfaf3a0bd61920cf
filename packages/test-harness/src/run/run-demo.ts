import type { Clock, Logger } from '@tikv-client/runtime';
import type { RunLimits, Target } from '@tikv-client/workloads';
import { RecordError } from '../data/key-values/record-error.js';
import { ServerStartError } from '../target/trouble/started-server.js';
import { UnreachableError } from '../target/unreachable-error.js';
import { apiVersionOf, isReal, modesOf } from './options.js';
import type { DemoOptions } from './options.js';
import { replayCommand } from './replay.js';
import { demoResult } from './result.js';
import type { DemoResult, WorkloadResult } from './result.js';
import type { RunEtcdDeps } from './run-etcd.js';
import { runWorkload } from './run-workload.js';
import type { WorkloadProgress } from './run-workload.js';
import { faultsOf, limitsOf } from './schedule.js';
import { selectWorkloads, wantsEtcd } from './selection.js';

export interface DemoDeps {
  readonly clock: Clock;
  readonly openTarget: (options: DemoOptions) => Promise<Target>;
  /** Runs the part on etcd members, where it is wanted and there is one. */
  readonly runEtcd?:
    | ((limits: RunLimits, options: DemoOptions, deps: RunEtcdDeps) => Promise<WorkloadResult>)
    | undefined;
  /** Ends the job early and gracefully: what is done is summed up. */
  readonly signal: AbortSignal;
  readonly onProgress: (progress: WorkloadProgress) => void;
  readonly onWorkload: (result: WorkloadResult) => void;
  /** The command that runs the same again. @default `demo` with these options */
  readonly replay?: string | undefined;
  /** Told of faults and verdicts as they happen. */
  readonly logger?: Logger | undefined;
  /** Told what goes on between the workloads. */
  readonly onStep?: ((what: string) => void) | undefined;
}

/** The main job: workloads one after the other on one target. Failures are in the result; it throws what only the caller can put right: RecordError for a file of keys and values, UnreachableError for an address, ServerStartError for a command. */
export async function runDemo(options: DemoOptions, deps: DemoDeps): Promise<DemoResult> {
  const { clock, signal, onStep } = deps;
  const startedAt = clock.monotonic();
  const results: WorkloadResult[] = [];
  const address = isReal(options) ? (options.pd ?? options.etcd ?? []).join(', ') : undefined;
  let description = address === undefined ? 'embedded cluster' : `cluster at ${address}`;
  let failure: string | undefined;
  let wrongCall: Error | undefined;
  let target: Target | undefined;
  try {
    onStep?.(address === undefined ? 'starting a cluster' : `connecting to ${address}`);
    target = await deps.openTarget(options);
    description = target.description;
    const faults = faultsOf(options);
    const workloads = selectWorkloads(options);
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
      add(await runWorkload(workload, next(), faults, options, { ...deps, target }));
    }
    if (runEtcd !== undefined && !signal.aborted) add(await runEtcd(next(), options, deps));
  } catch (error) {
    if ([RecordError, UnreachableError, ServerStartError].some((kind) => error instanceof kind))
      wrongCall = error as Error;
    else if (!signal.aborted) failure = messageOf(error);
  }
  onStep?.(address === undefined ? 'stopping the cluster' : 'removing what was written');
  const cleanupFailure = target === undefined ? undefined : await closeTarget(target);
  if (wrongCall !== undefined) throw wrongCall;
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
    return `the clean-up failed, so keys may remain below ${prefix} (${messageOf(error)})`;
  }
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? `${error.name}: ${error.message}` : String(error);
}
