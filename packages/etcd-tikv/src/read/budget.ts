import type { ReadMeter } from '@tikv-client/etcd-server/internal/state';
import { StatusCode, StatusError } from '@tikv-client/transport';

/** The memory that a key takes in addition to its bytes, while a request is served. */
const rowOverheadBytes = 512;

/**
 * A scan yields to the event loop (`nextTurn`) each time it has read this many bytes, as `rowCost` estimates them. It
 * then queues behind other long reads, and notices a cancellation.
 */
export const costPerTurn = 8 * 1024 * 1024;

/** Estimates the memory of `count` rows with a total of `bytes`. */
export function rowCost(bytes: number, count = 1): number {
  return bytes + count * rowOverheadBytes;
}

/** The error for a request that exceeds one of this store's limits. It has had no effect. */
export class OverLimitError extends StatusError {
  constructor(problem: string) {
    super(StatusCode.INVALID_ARGUMENT, `etcdserver: request is too large: ${problem}`);
  }
}

/** The memory that one read, or one batch of write commands, may fill with rows from TiKV. */
export class Budget {
  readonly #limit: number;
  readonly #kind: 'command' | 'read';
  readonly #meter: ReadMeter | undefined;
  #used = 0;

  /** `meter` bounds the memory of concurrent reads. */
  constructor(kind: 'command' | 'read', limit: number, meter?: ReadMeter) {
    this.#meter = meter;
    this.#kind = kind;
    this.#limit = limit;
  }

  /** Adds to the memory in use, or frees some for a negative cost. @throws OverLimitError */
  charge(cost: number): void {
    this.#used += cost;
    if (this.#used <= this.#limit) return this.#meter?.charge(0, cost);
    const advice = this.#kind === 'read' ? 'read them in pages' : 'split it into smaller ranges';
    const limit = `${this.#limit} bytes (--max-${this.#kind}-bytes)`;
    throw new OverLimitError(`its keys and values need more than ${limit}; ${advice}`);
  }
}
