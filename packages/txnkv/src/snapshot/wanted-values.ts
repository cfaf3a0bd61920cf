import { equalBytes } from '@tikv-client/codec';
import { copyOf, textOf } from '../arguments/bytes.js';
import { mayRepeat } from './may-repeat.js';

const absent = (): undefined => undefined;
const no = (): boolean => false;

/** The distinct keys of one batch get in order of first occurrence, with their values and progress. */
export class WantedValues {
  readonly keys: readonly Uint8Array[];
  readonly values: (Uint8Array | undefined)[];
  readonly done: boolean[];
  /** Indexes of the keys by their text, built lazily. */
  #indexes: Map<string, number> | undefined;
  /** The index in `keys` of each requested key, or `undefined` if there are no duplicates. */
  readonly #requested: number[] | undefined;

  /** `keys` are in the caller's order, and may contain duplicates. */
  constructor(keys: readonly Uint8Array[]) {
    if (mayRepeat(keys)) {
      const distinct: Uint8Array[] = [];
      const indexes = new Map<string, number>();
      this.#requested = keys.map((key) => {
        const name = textOf(key);
        const known = indexes.get(name);
        if (known !== undefined) return known;
        indexes.set(name, distinct.length);
        return distinct.push(key) - 1;
      });
      this.#indexes = indexes;
      this.keys = distinct;
    } else this.keys = keys;
    // `map` allocates once, whereas `push` would reallocate several times.
    this.values = this.keys.map(absent);
    this.done = this.keys.map(no);
  }

  /** Returns a function that maps a response's keys to their indexes. `requested` has the indexes that were sent. */
  finder(requested: readonly number[]): (key: Uint8Array) => number | undefined {
    let position = 0;
    return (key) => {
      // Stores respond in request order, and omit absent keys.
      while (position < requested.length) {
        const index = requested[position] ?? 0;
        position += 1;
        if (equalBytes(this.keys[index] ?? key, key)) return index;
      }
      this.#indexes ??= new Map(this.keys.map((each, index) => [textOf(each), index]));
      return this.#indexes.get(textOf(key));
    };
  }

  /** The values in the caller's order. The caller owns the result, so call this only once. */
  valuesInOrder(): (Uint8Array | undefined)[] {
    return this.#requested === undefined ? this.values : this.inOrder((value) => value);
  }

  /**
   * Maps each requested key through `entry`, in the caller's order. A duplicate key gets a separate copy of its value.
   */
  inOrder<T>(entry: (value: Uint8Array | undefined, index: number) => T): T[] {
    if (this.#requested === undefined) return this.values.map(entry);
    const given = new Set<number>();
    return this.#requested.map((index) => {
      const value = this.values[index];
      if (value === undefined || !given.has(index)) {
        given.add(index);
        return entry(value, index);
      }
      return entry(copyOf(value), index);
    });
  }
}
