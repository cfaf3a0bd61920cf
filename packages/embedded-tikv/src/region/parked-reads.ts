import type { errorpb } from '@tikv-client/kvproto';
import { regionErrors } from './region-errors.js';

export interface ParkedRead {
  readonly run: () => void;
  readonly refuse: (error: errorpb.Error) => void;
}

/**
 * Reads that wait for leadership to be confirmed. While `limit` reads are waiting, further reads get `ServerIsBusy`.
 */
export class ParkedReads {
  readonly #limit: number;
  #reads: ParkedRead[] = [];

  constructor(limit: number) {
    this.#limit = limit;
  }

  get isEmpty(): boolean {
    return this.#reads.length === 0;
  }

  add(read: ParkedRead): void {
    if (this.#reads.length >= this.#limit) read.refuse(regionErrors.serverIsBusy('raftstore is busy'));
    else this.#reads.push(read);
  }

  /** Removes and returns all waiting reads. */
  take(): readonly ParkedRead[] {
    const reads = this.#reads;
    this.#reads = [];
    return reads;
  }
}
