import type { Clock, SeededRandom } from '@tikv-client/runtime';
import type { AttemptInterceptor } from '../target/attempts/raw-messages.js';
import type { KeyMode, OpenedClient, Target } from '../target/target.js';
import type { Invariant } from './invariant.js';
import type { RunStatistics } from '../measure/run-statistics.js';
import type { RunLimits } from './run-workers.js';

/** How large a workload is. */
export interface WorkloadSettings {
  /** Records loaded before it begins. */
  readonly records: number;
  readonly valueBytes: number;
  /** Accounts of a bank. */
  readonly accounts: number;
  /** Calls under way at the same time. */
  readonly concurrency: number;
  /** Attempts or steps kept for the checkers. */
  readonly maxHistory: number;
  readonly seed: number;
}

/** What a workload may use. */
export interface WorkloadEnvironment {
  readonly clock: Clock;
  readonly settings: WorkloadSettings;
  readonly target: Target;
  /** Keys of this workload lie below it. */
  readonly prefix: Uint8Array;
  readonly random: SeededRandom;
  readonly signal: AbortSignal;
  /** Tells the person who waits how far getting ready is. */
  readonly say?: ((what: string) => void) | undefined;
}

/** A workload under way. The steps come in this order. */
export interface WorkloadJob {
  /** Around every attempt of its client. */
  readonly interceptors: readonly AttemptInterceptor[];
  /** For compare-and-swap. */
  readonly atomic: boolean;
  /** Where its regions should begin, without the prefix. */
  readonly borders: readonly Uint8Array[];
  load(client: OpenedClient): Promise<void>;
  /** Ends at a limit or by the environment's signal. Failed calls are counted in the statistics. */
  run(client: OpenedClient, limits: RunLimits, statistics: RunStatistics): Promise<void>;
  /** Reads back and judges; faults are over. */
  verify(client: OpenedClient): Promise<readonly Invariant[]>;
  /** Some keys that it works on, without the prefix: faults happen to their regions. */
  readonly keys: readonly Uint8Array[];
}

/** One row of the registry: a workload in one mode. */
export interface Workload {
  readonly mode: KeyMode;
  /** As `--workloads` names it. */
  readonly name: string;
  /** Two or three words. */
  readonly title: string;
  open(environment: WorkloadEnvironment): WorkloadJob;
}

/** `raw A`, `txn bank`. */
export function labelOf({ mode, name }: { readonly mode: string; readonly name: string }): string {
  return `${mode} ${name}`;
}
