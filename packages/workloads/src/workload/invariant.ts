/** One promise, and whether it held. `unknown` counts as broken: what was not shown is not claimed. */
export interface Invariant {
  readonly name: string;
  readonly result: 'held' | 'violated' | 'unknown';
  /** What was checked, in a sentence. */
  readonly detail: string;
  /** With anything but `held`: what was found, a few lines each. */
  readonly findings: readonly string[];
}

/** What a workload's history has come to. */
export interface CheckResult {
  readonly invariants: readonly Invariant[];
  /** How much was checked. */
  readonly checked: {
    /** Snapshots that were compared with a total. */
    readonly snapshots?: number;
    /** Reads that were compared with what was there at their time. */
    readonly reads?: number;
    /** Orders between transactions that the history proves. */
    readonly dependencies?: number;
  };
}
