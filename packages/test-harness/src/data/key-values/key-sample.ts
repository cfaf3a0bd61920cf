import { valueOf } from '@tikv-client/checkers';
import type { Value } from '@tikv-client/checkers';
import { textOf } from '@tikv-client/workloads';

/**
 * What a file says of some of its keys: of all, or of a part that halves whenever it grows too large. Which ones stay depends on the key
 * alone, so a key that comes again counts with its last value.
 */
export class KeySample {
  readonly #most: number;
  readonly #values = new Map<string, Value>();
  #mask = 0;

  constructor(most: number) {
    this.#most = most;
  }

  get size(): number {
    return this.#values.size;
  }

  /** Every key is in it. */
  get isWhole(): boolean {
    return this.#mask === 0;
  }

  add(key: Uint8Array, value: Uint8Array): void {
    const name = textOf(key);
    if ((hashOf(name) & this.#mask) !== 0) return;
    this.#values.set(name, valueOf(value));
    if (this.#values.size <= this.#most) return;
    this.#mask = this.#mask * 2 + 1;
    for (const kept of this.#values.keys()) if ((hashOf(kept) & this.#mask) !== 0) this.#values.delete(kept);
  }

  keys(): string[] {
    return [...this.#values.keys()];
  }

  /** What the file says, where `found` is something else. */
  contradicts(key: string, found: Uint8Array | undefined): string | undefined {
    const [wanted = null, got] = [this.#values.get(key), found === undefined ? null : valueOf(found)];
    return wanted === got
      ? undefined
      : `${JSON.stringify(key)} holds ${JSON.stringify(got)}, and the file says ${JSON.stringify(wanted)}`;
  }
}

/** FNV-1a, then mixed: its low bits decide. */
function hashOf(name: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < name.length; at++) hash = Math.imul(hash ^ name.charCodeAt(at), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  return hash ^ (hash >>> 13);
}
