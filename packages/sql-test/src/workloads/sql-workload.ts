import type { Random } from '@tikv-client/runtime';
import type { Session } from '@tikv-client/sql-session';
import type { Invariant } from '@tikv-client/workloads';

/**
 * The outcome of an operation. `unknown` means that its connection broke or its statement was interrupted, so it may
 * have taken effect or still may.
 */
export type OperationOutcome = 'done' | 'failed' | 'unknown';

/** One operation of a client, which records itself in the history. */
export interface SqlOperation {
  /** Whether it runs between BEGIN and COMMIT. Otherwise each statement autocommits. */
  readonly transaction: boolean;
  /** Sends the operation's statements. */
  perform(session: Session): Promise<void>;
  /** Records the operation's outcome. */
  ended(end: OperationOutcome): void;
}

/** One run of a workload, with its history. */
export interface SqlWorkloadRun {
  /** Generates a client's next operation. `process` identifies the client, and changes when its connection breaks. */
  next(process: string, random: Random): SqlOperation;
  /** Reads the final state after all clients have stopped, and checks the invariants. */
  judge(session: Session): Promise<readonly Invariant[]>;
}

/** A concurrent SQL workload and the invariants that the server must maintain under it. */
export interface SqlWorkload {
  /** The name, as `tikv-harness workload NAME` selects it. */
  readonly name: string;
  /** A short description for reports. */
  readonly title: string;
  /** Whether the invariants require snapshot isolation, which some servers provide only with a session setting. */
  readonly wantsSnapshots?: boolean | undefined;
  /** The statements that create its tables in an empty schema. */
  readonly tables: readonly string[];
  /** Starts a run. `time` supplies the history's timestamps. */
  begin(time: () => number): SqlWorkloadRun;
}
