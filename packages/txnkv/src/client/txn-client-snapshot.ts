/** The current state of a transactional client, for debugging. */
export interface TxnClientSnapshot {
  readonly backgroundTasks: number;
  readonly heartbeats: number;
  /** Transactions that have begun and are neither committed nor rolled back. */
  readonly openTransactions: number;
  readonly knownTransactions: number;
  readonly resolving: number;
  readonly waitingForLatches: number;
}
