import type { AttemptCounts, Invariant, KeyMode, LatencySummary, Stall, TimelinePoint } from '@tikv-client/workloads';

/** A fault as it happened. */
export interface FaultMark {
  /** Milliseconds after the workload began. */
  readonly atMs: number;
  /** When it was taken back; absent where there was nothing to take back. */
  readonly untilMs?: number | undefined;
  readonly what: string;
  /** Set when the cluster refused it. */
  readonly error?: string | undefined;
}

/** One workload as it went. */
export interface WorkloadResult {
  /** Which key space of TiKV, or another system. */
  readonly mode: KeyMode | 'etcd' | 'sql';
  readonly name: string;
  /** @deprecated Use `name`. */
  readonly workload?: string | undefined;
  readonly title: string;
  readonly seconds: number;
  readonly operations: number;
  readonly operationsPerSecond: number;
  readonly latency: LatencySummary;
  readonly byKind: Readonly<Record<string, LatencySummary>>;
  /** The longest time in which no call ended well. */
  readonly stall: Stall;
  readonly attempts: AttemptCounts;
  /** Waits before retries, by the name of their backoff curve. */
  readonly backoffs: Readonly<Record<string, number>>;
  /** Region errors of attempts whose call went on; `failedCalls` says how many did not. */
  readonly regionErrorsHealed: number;
  readonly failedCalls: number;
  readonly errors: Readonly<Record<string, number>>;
  /** Raw: compare-and-swaps that found another value. Transactions: attempts that met a conflict and were repeated. */
  readonly conflicts: number;
  /** Requests that resolved locks of other transactions and were answered. */
  readonly locksResolved: number;
  /** Calls and commits whose outcome the client could not tell. */
  readonly undetermined: number;
  readonly faults: readonly FaultMark[];
  readonly stretchMs: number;
  readonly timeline: readonly TimelinePoint[];
  readonly invariants: readonly Invariant[];
  /** Seconds spent reading back and judging. */
  readonly verifySeconds: number;
}

/** A whole run: all reports are made from it, and `--json` writes it. */
export interface DemoResult {
  readonly format: 2;
  /** Every invariant of every workload held, and nothing went wrong beside them. */
  readonly ok: boolean;
  /** Ended by a signal before all workloads were through. */
  readonly interrupted: boolean;
  readonly target: string;
  readonly seed: number;
  readonly settings: Readonly<Record<string, unknown>>;
  /** The command that runs the same again. */
  readonly replay: string;
  /** What kept the job from going on; absent where nothing did. */
  readonly failure?: string | undefined;
  /** Why the clean-up failed, which may have left keys below the run's prefix. It does not affect `ok`. */
  readonly cleanupFailure?: string | undefined;
  readonly seconds: number;
  readonly workloads: readonly WorkloadResult[];
}

/** The result with its verdict: every invariant held, and nothing kept the run from going on. */
export function demoResult(parts: Omit<DemoResult, 'format' | 'ok'>): DemoResult {
  const held = parts.workloads.every(({ invariants }) => invariants.every(({ result }) => result === 'held'));
  return { format: 2, ok: held && parts.failure === undefined, ...parts };
}
