/** The ground truth about a transaction: its outcome according to a source other than its client. */
export interface TransactionTruth {
  /** Whether the transaction committed. */
  readonly committed: boolean;
  /** The commit timestamp, if it is known. */
  readonly commitTs?: bigint | undefined;
}
