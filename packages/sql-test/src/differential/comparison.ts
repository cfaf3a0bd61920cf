import type { Clock } from '@tikv-client/runtime';
import type { Permission, RunScheduleOptions } from '@tikv-client/sql-schedule';
import type { SqlServer } from '@tikv-client/sql-session';
import type { OrderGroup, OrdersResult } from '../suite/result.js';

/** One side of a comparison: a server, and the settings with which its sessions start. */
export interface ComparedServer extends Pick<RunScheduleOptions, 'isolation' | 'settings'> {
  /** The server. Both sides may have the same one. */
  readonly server: SqlServer;
}

/** The result of comparing two servers. */
export interface ServerComparison extends OrdersResult {
  /**
   * `same`: results were compared, and no difference repeated that is not accepted. `inconclusive`: nothing was
   * compared, or a wait could not be told from a slow statement. `crash` and `hang` end the comparison early.
   */
  readonly verdict: 'same' | 'different' | 'inconclusive' | 'crash' | 'hang';
  /** The names of the two sides. */
  readonly servers: readonly [string, string];
  /** The findings, most serious first. */
  readonly groups: readonly OrderGroup[];
  /** Likely mistakes, differences in SQL warnings, and results that could not be compared. At most 50. */
  readonly warnings: readonly string[];
}

/** The options that every comparison of two servers has. */
export interface ComparisonOptions {
  /** Selects the sample of orders, or the generated schedules. Default 1. */
  readonly seed?: number | string | undefined;
  /** The name or prefix of the temporary schemas, which are dropped and recreated. Default: `th_compare_` and a random tag. */
  readonly database?: string | undefined;
  /** The time in milliseconds after which one run of an order counts as a hang. Default 60,000. */
  readonly timeoutMs?: number | undefined;
  /** The changes that a schedule may make outside its own schemas. Default: none. */
  readonly allow?: readonly Permission[] | undefined;
  /** Cancels the comparison, which cleans up and rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** The clock for timeouts. Default: the system clock. */
  readonly clock?: Clock | undefined;
  /** Saves the schedule of the group with this number, from 1, and returns the path. It is called again after shrinking. */
  readonly save?: ((schedule: string, number: number) => string) | undefined;
  /** Receives the result so far, and a few words about the progress. */
  readonly onProgress?: ((result: ServerComparison, progress: string) => void) | undefined;
  /** Called before each run on a server, including those that confirm and shrink a difference. */
  readonly onRun?: (() => void) | undefined;
  /** Receives each clean-up step that failed, and so left something on a server. */
  readonly onCleanupFailure?: ((failure: string) => void) | undefined;
}
