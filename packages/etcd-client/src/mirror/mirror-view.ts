import { notify, subscribe } from '../call/notify.js';
import { inspectAs } from '../kv/inspect-as.js';
import type { Contents } from './contents.js';
import type { Mirror, MirrorChange } from './mirror.js';

type Iterator<V, Method extends 'keys' | 'values' | 'entries'> = ReturnType<ReadonlyMap<string, V>[Method]>;

/**
 * The public object of a mirror (a live in-memory copy of a prefix): read access to its contents, its status and its
 * listeners.
 */
export class MirrorView<V> implements Mirror<V> {
  static {
    inspectAs(this.prototype, 'Mirror', (mirror) => {
      const { revision, isCurrent, error, invalid } = mirror;
      return {
        revision,
        isCurrent,
        // Omit the stack traces.
        ...(error instanceof Error && { error: error.message }),
        ...(invalid.size > 0 && { invalid: [...invalid.keys()] }),
        entries: mirror.#contents.values,
      };
    });
  }
  readonly #contents: Contents<V>;
  readonly #close: () => void;
  readonly #changeListeners = new Set<(changes: readonly MirrorChange<V>[]) => void>();
  readonly #statusListeners = new Set<(isCurrent: boolean, error: unknown) => void>();
  #isCurrent = false;
  #error: unknown;

  constructor(contents: Contents<V>, close: () => void) {
    this.#contents = contents;
    this.#close = close;
  }

  get revision(): bigint {
    return this.#contents.revision;
  }

  get isCurrent(): boolean {
    return this.#isCurrent;
  }

  get error(): unknown {
    return this.#error;
  }

  get invalid(): ReadonlyMap<string, unknown> {
    return this.#contents.invalid;
  }

  get size(): number {
    return this.#contents.values.size;
  }

  get(key: string): V | undefined {
    return this.#contents.values.get(key);
  }

  has(key: string): boolean {
    return this.#contents.values.has(key);
  }

  keys(): Iterator<V, 'keys'> {
    return this.#contents.values.keys();
  }

  values(): Iterator<V, 'values'> {
    return this.#contents.values.values();
  }

  entries(): Iterator<V, 'entries'> {
    return this.#contents.values.entries();
  }

  [Symbol.iterator](): Iterator<V, 'entries'> {
    return this.entries();
  }

  forEach(visit: (value: V, key: string, map: ReadonlyMap<string, V>) => void, thisArg?: unknown): void {
    for (const [key, value] of this) visit.call(thisArg, value, key, this);
  }

  onChange(listener: (changes: readonly MirrorChange<V>[]) => void): () => void {
    return subscribe(this.#changeListeners, listener);
  }

  onStatusChange(listener: (isCurrent: boolean, error: unknown) => void): () => void {
    return subscribe(this.#statusListeners, listener);
  }

  close(): void {
    this.#close();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.close();
  }

  reportChanges(changes: readonly MirrorChange<V>[]): void {
    if (changes.length === 0) return;
    for (const listener of Array.from(this.#changeListeners)) notify(listener, changes);
  }

  reportStatus(isCurrent: boolean, error?: unknown): void {
    this.#isCurrent = isCurrent;
    this.#error = error;
    for (const listener of Array.from(this.#statusListeners)) {
      // If a listener closed the mirror, all listeners have already received a newer status.
      if (this.#error !== error) return;
      notify(listener, isCurrent, error);
    }
  }
}
