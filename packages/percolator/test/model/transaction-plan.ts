export interface TransactionPlan {
  readonly keys: readonly string[];
  readonly style: 'twoPhase' | 'asyncCommit' | 'onePhase';
  readonly pessimistic: boolean;
  readonly force: boolean;
  readonly ttlMs: bigint;
  /** Sets min_commit_ts, so that readers can push it in a two-phase commit. */
  readonly large: boolean;
  /** Prewrites the primary last, so that a secondary lock can be seen before the primary exists. */
  readonly primaryLast: boolean;
  /** Every key but the primary gets a shared lock, and is not written. */
  readonly sharing: boolean;
}

/** Makes a plan consistent: shared locks require a pessimistic two-phase commit without forced locks. */
export function normalized(plan: TransactionPlan): TransactionPlan {
  const sharing = plan.sharing && plan.pessimistic && plan.keys.length > 1;
  return sharing ? { ...plan, style: 'twoPhase', force: false } : { ...plan, sharing };
}

export function isShared({ sharing, keys }: TransactionPlan, key: string): boolean {
  return sharing && key !== keys[0];
}
