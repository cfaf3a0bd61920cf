const physicalShift = 18n;

/**
 * The timestamps of one case, by name. Cases write `$t`, `$t+1` (the next timestamp), or an offset such as `$t-5s` and
 * `$t+100ms`. A case can therefore backdate a transaction instead of sleeping until its lock expires.
 */
export class Timestamps {
  readonly #known = new Map<string, bigint>();

  set(name: string, value: bigint): void {
    this.#known.set(name, value);
  }

  /** Evaluates a timestamp expression. Undefined if the text is not one. */
  evaluate(text: string): bigint | undefined {
    const parts = /^\$(\w+)(?:([+-])(\d+)(ms|s)?)?$/.exec(text);
    if (parts === null) return undefined;
    const [, name = '', sign, amount, unit] = parts;
    const base = this.#known.get(name);
    if (base === undefined) throw new Error(`no timestamp is called ${name}`);
    if (amount === undefined) return base;
    const scaled =
      unit === undefined ? BigInt(amount) : (BigInt(amount) * (unit === 's' ? 1000n : 1n)) << physicalShift;
    return sign === '-' ? base - scaled : base + scaled;
  }

  /** Formats a timestamp as an expression, for messages. */
  describe(value: bigint): string {
    for (const [name, known] of this.#known) {
      const distance = value - known;
      if (distance === 0n) return `$${name}`;
      if (distance > 0n && distance < 1000n) return `$${name}+${distance}`;
    }
    return String(value);
  }
}
