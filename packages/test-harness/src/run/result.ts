import type { AttemptCounts, Invariant, KeyMode, LatencySummary, Stall, TimelinePoint } from '@tikv-client/workloads';

/** A fault that was injected during a workload. */
export interface FaultMark {
  /** When it was injected, in milliseconds since the workload started. */
  readonly atMs: number;
  /** When it was healed. Absent for an instantaneous fault. */
  readonly untilMs?: number | undefined;
  /** A description of the fault. */
  readonly what: string;
  /** The error message, if injecting or healing it failed. */
  readonly error?: string | undefined;
}

/** The measurements and invariants of one workload. */
export interface WorkloadResult {
  /** The key space (`raw` or `txn`), or `etcd` or `sql` for workloads specific to those systems. */
  readonly mode: KeyMode | 'etcd' | 'sql';
  /** The workload's name, as `--workloads` takes it. */
  readonly name: string;
  /** @deprecated Use `name`. */
  readonly workload?: string | undefined;
  /** A short description of the workload. */
  readonly title: string;
  /** The duration in seconds, without loading and checking. */
  readonly seconds: number;
  /** The seconds until the clients stopped making calls. In the rest of `seconds`, their last calls finished. */
  readonly loadSeconds?: number | undefined;
  /** The number of operations, including failed ones. */
  readonly operations: number;
  /** The mean throughput. */
  readonly operationsPerSecond: number;
  /** The latency of all operations. */
  readonly latency: LatencySummary;
  /** The latency by kind of operation. */
  readonly byKind: Readonly<Record<string, LatencySummary>>;
  /** The longest period without a successful call. */
  readonly stall: Stall;
  /** Counts of RPC attempts, retries and their causes. */
  readonly attempts: AttemptCounts;
  /** The number of waits before retries, by backoff kind. */
  readonly backoffs: Readonly<Record<string, number>>;
  /** The number of region errors that the client recovered from. */
  readonly regionErrorsHealed: number;
  /** The number of calls that failed. */
  readonly failedCalls: number;
  /** The number of failed calls, by error code. */
  readonly errors: Readonly<Record<string, number>>;
  /** The number of conflicts: compare-and-swaps that found another value, or transactions that were retried. */
  readonly conflicts: number;
  /** The number of completed requests that resolved other transactions' locks. */
  readonly locksResolved: number;
  /** The number of calls and commits with an undetermined outcome. */
  readonly undetermined: number;
  /** The injected faults, in order. */
  readonly faults: readonly FaultMark[];
  /** The length of each interval of `timeline`, in milliseconds. */
  readonly stretchMs: number;
  /** Throughput and latency over time. */
  readonly timeline: readonly TimelinePoint[];
  /** The result of checking each invariant. */
  readonly invariants: readonly Invariant[];
  /** The seconds spent reading the data back and checking it. */
  readonly verifySeconds: number;
}

/** The result of `demo` or `workload`. `--json` writes it, and every report is built from it. */
export interface DemoResult {
  /** The version of this format. */
  readonly format: 2;
  /** Whether every invariant held, and neither an error nor a signal stopped the run. */
  readonly ok: boolean;
  /** Whether a signal stopped the run early. */
  readonly interrupted: boolean;
  /** A description of the cluster or server. */
  readonly target: string;
  /** The seed for keys, operations and faults. */
  readonly seed: number;
  /** The options of the run, with defaults applied. */
  readonly settings: Readonly<Record<string, unknown>>;
  /** The command line that repeats the run. */
  readonly replay: string;
  /** The error that stopped the run, if any. */
  readonly failure?: string | undefined;
  /** Why the clean-up failed, which may have left keys below the run's prefix. It does not affect `ok`. */
  readonly cleanupFailure?: string | undefined;
  /** The duration of the whole run, in seconds. */
  readonly seconds: number;
  /** The result of each workload, in the order in which they ran. */
  readonly workloads: readonly WorkloadResult[];
}

/** Completes a result with its format and verdict. */
export function demoResult(parts: Omit<DemoResult, 'format' | 'ok'>): DemoResult {
  const held = parts.workloads.every(({ invariants }) => invariants.every(({ result }) => result === 'held'));
  return { format: 2, ok: held && parts.failure === undefined && !parts.interrupted, ...parts };
}
