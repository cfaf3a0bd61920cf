import type { WriteSink } from './store-writes.js';

/** The key of the downgrade target in the `meta` column family. */
export const downgradeKey: Buffer = Buffer.from('downgrade');

/** The version that the cluster reports during a downgrade to an older release. */
export class DowngradeTarget {
  readonly #writes: WriteSink;
  #version: string | undefined;

  constructor(writes: WriteSink) {
    this.#writes = writes;
  }

  /** The target, such as `3.6.0`, or `undefined` if no downgrade is in progress. */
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

  /** Loads the target from its stored form. */
  restore(value: Uint8Array | undefined): void {
    this.#version = value === undefined ? undefined : Buffer.from(value).toString();
  }
}
