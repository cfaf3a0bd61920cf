/** The last operator that PD ran on a region. */
export interface FinishedOperator {
  readonly regionId: bigint;
  readonly description: string;
  readonly kind: string;
}

/** The last operator of each region, for clients that poll for its completion. Operators here complete immediately. */
export class OperatorLog {
  readonly #last = new Map<bigint, FinishedOperator>();
  readonly #limit: number;

  /** `limit` is the number of regions to remember. The oldest are evicted first. */
  constructor(limit = 1024) {
    this.#limit = limit;
  }

  add(operator: FinishedOperator): void {
    this.#last.delete(operator.regionId);
    this.#last.set(operator.regionId, operator);
    for (const oldest of this.#last.keys()) {
      if (this.#last.size <= this.#limit) {
        break;
      }
      this.#last.delete(oldest);
    }
  }

  get(regionId: bigint): FinishedOperator | undefined {
    return this.#last.get(regionId);
  }
}
