import type { Logger } from '@tikv-client/runtime';

/** A request that no correct client sends, because of what it does to a real cluster. */
export interface ClusterViolation {
  /**
   * - `panic`: the request ends the process of a real store of the imitated version. Here it fails with an error.
   * - `timestampAhead`: the request carries a timestamp that PD has not issued, in a field that raises the store's `max_ts`.
   *   Where a store accepts it, later one-phase and async commits of any client can be invisible to new snapshots.
   */
  readonly kind: 'panic' | 'timestampAhead';
  readonly storeId: bigint;
  /** Name of the RPC, such as `KvCheckTxnStatus`. */
  readonly command: string;
  readonly message: string;
}

/** The limit applies to each kind, so that a flood of one kind cannot hide the other. */
const maxPerKind = 100;

/** Records and logs the first violations of each kind on all stores of a cluster. */
export class ViolationLog {
  readonly #logger: Logger;
  #entries: ClusterViolation[] = [];
  #counts = { panic: 0, timestampAhead: 0 };

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  record(violation: ClusterViolation): void {
    const { kind, storeId, command, message } = violation;
    if (this.#counts[kind] >= maxPerKind) return;
    this.#counts[kind] += 1;
    this.#entries.push(violation);
    this.#logger.error(message, { violation: kind, storeId: String(storeId), command });
  }

  /** Oldest first. */
  list(): ClusterViolation[] {
    return this.#entries.map((entry) => ({ ...entry }));
  }

  clear(): void {
    this.#entries = [];
    this.#counts = { panic: 0, timestampAhead: 0 };
  }
}

/** One store's access to the cluster's `ViolationLog`. */
export class StoreViolations {
  readonly #storeId: bigint;
  readonly #log: ViolationLog;
  readonly #fetchHighestIssued: () => bigint;
  #highestIssued = 0n;

  constructor(storeId: bigint, log: ViolationLog, fetchHighestIssued: () => bigint) {
    this.#storeId = storeId;
    this.#log = log;
    this.#fetchHighestIssued = fetchHighestIssued;
  }

  /**
   * A cached value of the highest timestamp that PD has issued. It is up to date right after `isIssued` has returned
   * false.
   */
  get highestIssued(): bigint {
    return this.#highestIssued;
  }

  /** Whether PD has issued `ts` or a higher timestamp. */
  isIssued(ts: bigint): boolean {
    if (ts <= this.#highestIssued) return true;
    const issued = this.#fetchHighestIssued();
    if (issued > this.#highestIssued) this.#highestIssued = issued;
    return ts <= issued;
  }

  timestampAhead(command: string, ts: bigint): void {
    const message = `${command} carries timestamp ${ts}, but the highest that PD has issued is ${this.#highestIssued}`;
    this.#log.record({ kind: 'timestampAhead', storeId: this.#storeId, command, message });
  }

  /** Records a request that would end a real store's process, and returns the text of the error that it gets here. */
  panic(command: string, cause: string): string {
    const message = `${command} would panic a real TiKV: ${cause}`;
    this.#log.record({ kind: 'panic', storeId: this.#storeId, command, message });
    return message;
  }
}
