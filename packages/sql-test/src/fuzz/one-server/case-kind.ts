import type { SqlError, SqlProduct } from '@tikv-client/sql-session';
import type { Executed, Violation } from './checks.js';
import type { Case } from './case.js';
import type { Script } from './script.js';

/** The SQL of a case, and its check. */
export interface Program extends Script {
  /** Returns the first violation in the lines that have run, or the error with which the server declined one before that. */
  readonly check: (lines: readonly Executed[]) => Violation | SqlError | undefined;
}

/** A case that violates a rule, with its run up to the violation. */
export interface Finding<Kind extends Case = Case> extends Violation {
  readonly testCase: Kind;
  readonly setup: readonly string[];
  readonly lines: readonly Executed[];
}

export type ListOf<Kind> = { [Name in keyof Kind]: Kind[Name] extends readonly unknown[] ? Name : never }[keyof Kind];

/** The search for a smaller case with the same finding. */
export interface Shrinking<Kind extends Case> {
  readonly smallest: Finding<Kind>;
  readonly case: Kind;
  /** Keeps a change if the case still shows the finding, and returns whether it does. */
  try(change: Partial<Kind>): Promise<boolean>;
  /** Removes the unnecessary items of a list. */
  shrinkList(list: ListOf<Kind>): Promise<void>;
}

/** How one kind of case is written, checked and shrunk. */
export interface CaseKind<Kind extends Case> {
  /**
   * Whether a run mostly waits for the server's background jobs. It then stops at its first violation, because a later
   * job can hang on a damaged table. It is shrunk beside other work, and keeps its check, because bugs abound in such jobs.
   */
  readonly isPaced: boolean;
  programOf(testCase: Kind, product: SqlProduct): Program;
  /** Removes, in a few runs, what the finding obviously does not need. */
  trim(shrinker: Shrinking<Kind>): Promise<void>;
  /** Shrinks every part of the case. */
  shrink(shrinker: Shrinking<Kind>): Promise<void>;
  /** Rewrites the lines of a finding for its reader. */
  present?(lines: readonly Executed[]): readonly Executed[];
}
