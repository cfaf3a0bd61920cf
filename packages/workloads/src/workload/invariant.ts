/** The result of checking one invariant. */
export interface Invariant {
  /** The statement that identifies the invariant. Built-in names never change, so programs can match on them. */
  readonly name: string;
  /** The wording that summaries and reports show, if it differs from `name`. */
  readonly title?: string | undefined;
  /** Whether it held. `unknown` means that the check was inconclusive, and does not count as a pass. */
  readonly result: 'held' | 'violated' | 'unknown';
  /** A summary of what was checked. */
  readonly detail: string;
  /** Examples of violations, a few lines each. Empty if the invariant held. */
  readonly findings: readonly string[];
}

/** The result of checking a workload's history. */
export interface CheckResult {
  /** The result of each invariant. */
  readonly invariants: readonly Invariant[];
  /** Counts of what was checked. */
  readonly checked: {
    /** The number of snapshots that were compared with a total. */
    readonly snapshots?: number;
    /** The number of reads that were compared with the state at their timestamp. */
    readonly reads?: number;
    /** The number of dependencies between transactions that the history proves. */
    readonly dependencies?: number;
  };
}
