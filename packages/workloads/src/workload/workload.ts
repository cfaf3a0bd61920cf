import type { Clock, SeededRandom } from '@tikv-client/runtime';
import type { AttemptInterceptor } from '../target/attempts/raw-messages.js';
import type { KeyMode, OpenedClient, Target } from '../target/target.js';
import type { Invariant } from './invariant.js';
import type { RunStatistics } from '../measure/run-statistics.js';
import type { RunLimits } from './run-workers.js';

/** The size and seed of a workload. */
export interface WorkloadSettings {
  /** The number of records loaded before the run. */
  readonly records: number;
  /** The size of each value in bytes. */
  readonly valueBytes: number;
  /** The number of accounts in the bank workload. */
  readonly accounts: number;
  /** The number of concurrent calls. */
  readonly concurrency: number;
  /** The maximum number of attempts or steps retained for the checkers. */
  readonly maxHistory: number;
  /** The seed of the run. */
  readonly seed: number;
}

/** The resources that a workload receives. */
export interface WorkloadEnvironment {
  /** The clock for limits and the history. */
  readonly clock: Clock;
  /** The workload's size and seed. */
  readonly settings: WorkloadSettings;
  /** The store to run on. */
  readonly target: Target;
  /** The prefix of this workload's keys. */
  readonly prefix: Uint8Array;
  /** The seeded source of randomness. */
  readonly random: SeededRandom;
  /** A signal that stops the run. */
  readonly signal: AbortSignal;
  /** Reports the progress of loading to the user. */
  readonly say?: ((what: string) => void) | undefined;
}

/** An opened workload. Call `load`, `run` and `verify` in that order. */
export interface WorkloadJob {
  /** The interceptors to install around every attempt of its client. */
  readonly interceptors: readonly AttemptInterceptor[];
  /** Whether its client needs atomic mode, for compare-and-swap. */
  readonly atomic: boolean;
  /** The keys at which to split regions, without the prefix. */
  readonly borders: readonly Uint8Array[];
  /** Writes the initial data. */
  load(client: OpenedClient): Promise<void>;
  /** Runs until a limit is reached or the environment's signal aborts. Failed calls are counted in `statistics`. */
  run(client: OpenedClient, limits: RunLimits, statistics: RunStatistics): Promise<void>;
  /** Reads the final state and checks the invariants. Call it after all faults are healed. */
  verify(client: OpenedClient): Promise<readonly Invariant[]>;
  /** A sample of its keys, without the prefix. Faults target their regions. */
  readonly keys: readonly Uint8Array[];
}

/** A workload for either the raw or the transactional API, as listed in the harness's registry. */
export interface Workload {
  /** The API that it uses. */
  readonly mode: KeyMode;
  /** The name, as `--workloads` selects it. */
  readonly name: string;
  /** A description of two or three words. */
  readonly title: string;
  /** Whether the workload runs only on a target with `hasChangeFeed`. @default false */
  readonly needsChangeFeed?: boolean | undefined;
  /** Whether the workload passes only on a target with `hasSerializable`. @default false */
  readonly needsSerializable?: boolean | undefined;
  /** Prepares one run. */
  open(environment: WorkloadEnvironment): WorkloadJob;
}

/** Returns a label such as `raw A` or `txn bank`. */
export function labelOf({ mode, name }: { readonly mode: string; readonly name: string }): string {
  return `${mode} ${name}`;
}
