import { ServerError } from '@tikv-client/errors';
import type { FinalStatus } from './txn-status.js';

/** Caches the outcomes of transactions by start timestamp. At the limit, it evicts the oldest entry. */
export class StatusCache {
  readonly #limit: number;
  readonly #outcomes = new Map<bigint, FinalStatus>();

  constructor(limit: number) {
    this.#limit = limit;
  }

  get size(): number {
    return this.#outcomes.size;
  }

  get(startTs: bigint): FinalStatus | undefined {
    return this.#outcomes.get(startTs);
  }

  /** Caches an outcome. Throws `ServerError` if it contradicts the cached one, because data is then at risk. */
  save(startTs: bigint, status: FinalStatus): void {
    const known = this.#outcomes.get(startTs);
    if (known !== undefined) {
      if (describeOutcome(known) === describeOutcome(status)) return;
      throw new ServerError({
        message: `transaction ${startTs} is reported as ${describeOutcome(status)} but was ${describeOutcome(known)} before`,
      });
    }
    this.#outcomes.set(startTs, status);
    if (this.#outcomes.size <= this.#limit) return;
    for (const oldest of this.#outcomes.keys()) {
      this.#outcomes.delete(oldest);
      break;
    }
  }
}

function describeOutcome(status: FinalStatus): string {
  return status.kind === 'committed' ? `committed at ${status.commitTs}` : 'rolled back';
}
