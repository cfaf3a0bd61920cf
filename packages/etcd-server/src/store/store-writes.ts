import type { SpaceBatch, StoreFamily, StoreSpace } from './store-space.js';

/** The destination of a state's changes, in their stored form. */
export type WriteSink = Pick<StoreWrites, 'put' | 'delete'>;

/** Collects the engine writes of applied entries until `take`. They form one batch, together with the applied index. */
export class StoreWrites {
  readonly #space: StoreSpace;
  #batch: SpaceBatch;

  constructor(space: StoreSpace) {
    this.#space = space;
    this.#batch = space.batch();
  }

  put(family: StoreFamily, key: Uint8Array, value: Uint8Array): void {
    this.#batch.put(family, key, value);
  }

  delete(family: StoreFamily, key: Uint8Array): void {
    this.#batch.delete(family, key);
  }

  /** Returns the current batch and starts a new one. */
  take(): SpaceBatch {
    const batch = this.#batch;
    this.#batch = this.#space.batch();
    return batch;
  }
}
