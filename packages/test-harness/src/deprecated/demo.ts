// The public functions of the demo. Each translates deprecated argument forms and calls the current function.
import type { Random } from '@tikv-client/runtime';
import type { Schedule } from '@tikv-client/simulator';
import { renderReport as renderCurrentReport } from '../report/render-report.js';
import type { ReportAssets } from '../report/render-report.js';
import { formatSummary as formatCurrentSummary } from '../report/summary.js';
import { modesOf } from '../run/options.js';
import type { DemoOptions, ModeChoice } from '../run/options.js';
import type { DemoResult, WorkloadResult } from '../run/result.js';
import { runDemo as runCurrentDemo } from '../run/run-demo.js';
import type { DemoDeps } from '../run/run-demo.js';
import { planFaults as planTimedFaults } from '../run/schedule.js';
import type { FaultPlanOptions, TimedFault } from '../run/schedule.js';
import { toTarget } from './demo-target.js';
import type { MinimalTarget } from './demo-target.js';
import { currentFaultName, planFaultActions } from './faults.js';
import type { FaultAction, FaultActionPlanOptions } from './faults.js';

/** @deprecated Use `ModeChoice`. */
export type Mode = ModeChoice;

/** @deprecated Use `modesOf`. */
export function modeOf(options: Parameters<typeof modesOf>[0]): Mode {
  const [first = 'raw', second] = modesOf(options);
  return second === undefined ? first : 'both';
}

/**
 * Runs the demo's workloads one after another on one target. Failures are reported in the result.
 * @throws RecordError for a bad data file, UnreachableError for a bad address, ServerStartError for a bad start command
 * @example
 * ```ts
 * const options = demoOptionsSchema.parse({ mode: 'txn', workloads: ['bank'], operations: 200 });
 * const result = await runDemo(options, {
 *   clock: systemClock,
 *   openTarget: () => openEmbeddedTarget({ apiVersion: 1, stores: 3, regions: 4 }),
 *   signal: new AbortController().signal,
 *   onProgress: () => {},
 *   onWorkload: () => {},
 * });
 * console.log(formatSummary(result));
 * ```
 */
export async function runDemo(
  options: DemoOptions,
  deps: Omit<DemoDeps, 'openTarget'> & { readonly openTarget: (options: DemoOptions) => Promise<MinimalTarget> },
): Promise<DemoResult> {
  const current = options.faults === undefined ? options : { ...options, faults: options.faults.map(currentFaultName) };
  return runCurrentDemo(current, { ...deps, openTarget: async () => toTarget(await deps.openTarget(options)) });
}

/** @deprecated Pass a target's `faults` and the `names` to plan, instead of `stores`. */
export function planFaults(options: FaultActionPlanOptions, random: Random): Schedule<FaultAction>;
/** Plans the faults of one workload at random times. Each lasting fault is healed before the workload ends. */
export function planFaults(options: FaultPlanOptions, random: Random): Schedule<TimedFault>;
export function planFaults(
  options: FaultActionPlanOptions | FaultPlanOptions,
  random: Random,
): Schedule<FaultAction | TimedFault> {
  return 'names' in options ? planTimedFaults(options, random) : planFaultActions(options, random);
}

/** A result with `format: 1`, as found in older `--json` files. */
export interface Format1Result extends Omit<DemoResult, 'format' | 'replay' | 'workloads'> {
  /** The version of this format. */
  readonly format: 1;
  /** The result of each workload. */
  readonly workloads: ReadonlyArray<Omit<WorkloadResult, 'name' | 'stall'> & { readonly workload: string }>;
}

/** Formats the closing table, the violated invariants and the verdict as plain text. */
export function formatSummary(result: DemoResult | Format1Result): string {
  return formatCurrentSummary(toFormat2(result));
}

/** Renders the report as one HTML page that needs no network. */
export function renderReport(result: DemoResult | Format1Result, assets: ReportAssets): string {
  return renderCurrentReport(toFormat2(result), assets);
}

function toFormat2(result: DemoResult | Format1Result): DemoResult {
  if (result.format !== 1) return result;
  return {
    ...result,
    format: 2,
    replay: `tikv-harness demo --seed ${result.seed}`,
    workloads: result.workloads.map((row) => ({ ...row, name: row.workload, stall: longestStall(row) })),
  };
}

/** Format 1 does not record stalls. This finds the longest run of timeline intervals without a successful call. */
function longestStall({ timeline, stretchMs }: Format1Result['workloads'][number]): WorkloadResult['stall'] {
  let longest = { atMs: 0, ms: 0 };
  let sinceMs = 0;
  for (const { atMs, operations, errors } of timeline) {
    const succeeded = operations > errors;
    const untilMs = succeeded ? atMs : atMs + stretchMs;
    if (untilMs - sinceMs > longest.ms) longest = { atMs: sinceMs, ms: untilMs - sinceMs };
    if (succeeded) sinceMs = atMs + stretchMs;
  }
  return longest;
}
