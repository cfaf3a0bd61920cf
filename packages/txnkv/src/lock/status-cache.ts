import { ServerError } from '@tikv-client/errors';
import type { FinalStatus } from './txn-status.js';

/** Caches the outcomes of transactions by start timestamp. At the limit, it evicts the oldest entry. */
export class StatusCache {
  readonly #limit: number;
  readonly #fates = new Map<bigint, FinalStatus>();

  constructor(limit: number) {
    this.#limit = limit;
  }

  get size(): number {
    return this.#fates.size;
  }

  get(startTs: bigint): FinalStatus | undefined {
    return this.#fates.get(startTs);
  }

  /** Caches an outcome. Throws `ServerError` if it contradicts the cached one, because data is then at risk. */
  save(startTs: bigint, status: FinalStatus): void {
    const known = this.#fates.get(startTs);
    if (known !== undefined) {
      if (fate(known) === fate(status)) return;
      throw new ServerError({
        message: `transaction ${startTs} is reported as ${fate(status)} but was ${fate(known)} before`,
      });
    }
    this.#fates.set(startTs, status);
    if (this.#fates.size <= this.#limit) return;
    for (const oldest of this.#fates.keys()) {
      this.#fates.delete(oldest);
      break;
    }
  }
}

function fate(status: FinalStatus): string {
  return status.kind === 'committed' ? `committed at ${status.commitTs}` : 'rolled back';
}
