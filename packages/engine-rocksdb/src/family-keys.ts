import type { EngineRange } from '@tikv-client/engine';

const maxFamilies = 255;

/**
 * The mapping of column families onto one key space: the first byte of a stored key is the number of its family. One
 * RocksDB batch and one WAL therefore cover all families.
 */
export class FamilyKeys {
  /** The key that stores the family names, in the order of their numbers. No family uses its first byte. */
  static readonly listKey: Uint8Array = Uint8Array.of(maxFamilies);
  readonly names: readonly string[];
  readonly #numbers: ReadonlyMap<string, number>;

  /** @throws RangeError for too many families */
  constructor(names: readonly string[]) {
    if (names.length > maxFamilies)
      throw new RangeError(`expected at most ${maxFamilies} families, got ${names.length}`);
    this.names = names;
    this.#numbers = new Map(names.map((name, number) => [name, number]));
  }

  /** Decodes the output of `encode`, and appends those of `names` that it lacks. */
  static extended(written: Uint8Array | null, names: readonly string[]): FamilyKeys {
    const before = written === null ? [] : (JSON.parse(Buffer.from(written).toString()) as readonly string[]);
    return new FamilyKeys([...before, ...names.filter((name) => !before.includes(name))]);
  }

  encode(): Uint8Array {
    return Buffer.from(JSON.stringify(this.names));
  }

  /** @throws RangeError for an unknown family */
  check(family: string): void {
    this.#numberOf(family);
  }

  /** @throws RangeError for an unknown family */
  keyOf(family: string, key: Uint8Array): Uint8Array {
    const stored = new Uint8Array(key.length + 1);
    stored[0] = this.#numberOf(family);
    stored.set(key, 1);
    return stored;
  }

  /** Returns the stored bounds of a range, or undefined if it is empty. */
  rangeOf(
    family: string,
    { start, end }: EngineRange,
  ): { readonly gte: Uint8Array; readonly lt: Uint8Array } | undefined {
    const gte = this.keyOf(family, start ?? new Uint8Array(0));
    const isOpen = end === undefined || end.length === 0;
    const lt = isOpen ? Uint8Array.of(this.#numberOf(family) + 1) : this.keyOf(family, end);
    return Buffer.compare(gte, lt) < 0 ? { gte, lt } : undefined;
  }

  #numberOf(family: string): number {
    const number = this.#numbers.get(family);
    if (number === undefined) {
      throw new RangeError(`unknown family ${JSON.stringify(family)}; the families are ${this.names.join(', ')}`);
    }
    return number;
  }
}
