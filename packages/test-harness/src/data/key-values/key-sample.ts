import { valueOf } from '@tikv-client/checkers';
import type { Value } from '@tikv-client/checkers';
import { textOf } from '@tikv-client/workloads';

/**
 * A sample of a file's records, which is halved whenever it grows too large. A key's hash alone decides whether it is
 * in the sample. If a sampled key occurs again in the file, the sample therefore has its last value.
 */
export class KeySample {
  readonly #maxSize: number;
  readonly #values = new Map<string, Value>();
  #mask = 0;

  constructor(maxSize: number) {
    this.#maxSize = maxSize;
  }

  get size(): number {
    return this.#values.size;
  }

  /** Whether the sample has every key. */
  get isWhole(): boolean {
    return this.#mask === 0;
  }

  add(key: Uint8Array, value: Uint8Array): void {
    const name = textOf(key);
    if ((hashOf(name) & this.#mask) !== 0) return;
    this.#values.set(name, valueOf(value));
    if (this.#values.size <= this.#maxSize) return;
    this.#mask = this.#mask * 2 + 1;
    for (const kept of this.#values.keys()) if ((hashOf(kept) & this.#mask) !== 0) this.#values.delete(kept);
  }

  keys(): string[] {
    return [...this.#values.keys()];
  }

  /** Describes the mismatch if `found` differs from the file's value. */
  contradicts(key: string, found: Uint8Array | undefined): string | undefined {
    const [wanted = null, got] = [this.#values.get(key), found === undefined ? null : valueOf(found)];
    return wanted === got
      ? undefined
      : `${JSON.stringify(key)} is ${JSON.stringify(got)}, but the file has ${JSON.stringify(wanted)}`;
  }
}

/** FNV-1a with a final mix, because the sample uses the low bits. */
function hashOf(name: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < name.length; at++) hash = Math.imul(hash ^ name.charCodeAt(at), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  return hash ^ (hash >>> 13);
}
