import type { Random } from '@tikv-client/runtime';
import type { Session } from '@tikv-client/sql-session';
import type { Invariant } from '@tikv-client/workloads';

/** How an operation ended. `unknown`: its connection broke, so it may have been done, or may still be. */
export type OperationOutcome = 'done' | 'failed' | 'unknown';

/** What a client does next, and who writes down what came of it. */
export interface SqlOperation {
  /** Runs between BEGIN and COMMIT; otherwise each statement is its own transaction. */
  readonly transaction: boolean;
  perform(session: Session): Promise<void>;
  ended(end: OperationOutcome): void;
}

/** One run of a workload, with its history. */
export interface SqlWorkloadRun {
  /** `process` is a client until its connection breaks; then it has a new name. */
  next(process: string, random: Random): SqlOperation;
  /** Reads what is left, once everybody has ended, and judges. */
  judge(session: Session): Promise<readonly Invariant[]>;
}

/** Clients that work on the same tables, and promises that a server has to keep meanwhile. */
export interface SqlWorkload {
  readonly name: string;
  readonly title: string;
  /** The judge wants snapshot isolation. By default servers keep less: `settingForSnapshots` names what changes that. */
  readonly wantsSnapshots?: boolean | undefined;
  /** Makes its tables in an empty schema. */
  readonly tables: readonly string[];
  begin(time: () => number): SqlWorkloadRun;
}
