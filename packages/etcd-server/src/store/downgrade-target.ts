import type { WriteSink } from './store-writes.js';

/** Where the target stands in the family `meta`. */
export const downgradeKey: Buffer = Buffer.from('downgrade');

/** The version that the cluster is told to count as, on its way to an older release. */
export class DowngradeTarget {
  readonly #writes: WriteSink;
  #version: string | undefined;

  constructor(writes: WriteSink) {
    this.#writes = writes;
  }

  /** As in `3.6.0`; undefined while no downgrade is under way. */
  get version(): string | undefined {
    return this.#version;
  }

  set(version: string): void {
    this.#version = version;
    this.#writes.put('meta', downgradeKey, Buffer.from(version));
  }

  cancel(): void {
    this.#version = undefined;
    this.#writes.delete('meta', downgradeKey);
  }

  /** Takes the target as it stands in the engine. */
  restore(value: Uint8Array | undefined): void {
    this.#version = value === undefined ? undefined : Buffer.from(value).toString();
  }
}
