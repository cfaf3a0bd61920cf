import { masked, maskSecrets } from './secret-patterns.js';

/**
 * The minimum length of a known value to mask. Shorter values occur in ordinary text so often that masking them would
 * make the text unreadable.
 */
const minLength = 4;

/** Masks secrets in everything that the harness prints or stores: known values wherever they occur, others by context. */
export class Secrets implements Iterable<string> {
  readonly #values = new Set<string>();
  #pattern: RegExp | undefined;

  constructor(values: Iterable<string> = []) {
    for (const value of values) this.add(value);
  }

  /** Adds a known value, such as the login's password. */
  add(value: string | undefined): this {
    if (value === undefined || value.length < minLength || value.startsWith(masked) || this.#values.has(value))
      return this;
    this.#values.add(value);
    this.#pattern = undefined;
    return this;
  }

  /** Adds the secrets in a statement, because an error message or a plugin may repeat them without their context. */
  learn(statement: string): this {
    maskSecrets(statement, (secret) => {
      if (isDistinctive(secret)) this.add(secret);
      return masked;
    });
    return this;
  }

  [Symbol.iterator](): Iterator<string> {
    return this.#values.values();
  }

  /**
   * Returns a copy without the secrets that are plain words or numbers. Ordinary data may equal such a password by
   * chance, and masking that data would corrupt a recording.
   */
  distinctive(): Secrets {
    return new Secrets([...this.#values].filter(isDistinctive));
  }

  /** Masks known values, and secrets that can be recognized by their context. */
  mask(text: string): string {
    return this.maskValues(maskSecrets(text));
  }

  /** Masks known values only, also where they are escaped for JSON, SQL, Python or a URL. */
  maskValues(text: string, replace: (secret: string) => string = () => masked): string {
    if (this.#values.size === 0) return text;
    this.#pattern ??= patternOf(this.#values);
    return text.replaceAll(this.#pattern, (secret) => replace(secret));
  }

  /**
   * Masks every string in plain data, and returns a copy.
   *
   * @param identifiers names of fields that programs read back. In those, secrets are masked only by their context.
   */
  maskFields<Data>(data: Data, identifiers: ReadonlySet<string> = new Set()): Data {
    const visit = (value: unknown, field: string): unknown => {
      if (typeof value === 'string') return identifiers.has(field) ? maskSecrets(value) : this.mask(value);
      if (Array.isArray(value)) return value.map((each) => visit(each, field));
      if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype)
        return value;
      return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, visit(each, name)]));
    };
    return visit(data, '') as Data;
  }
}

function isDistinctive(value: string): boolean {
  return !/^(?:[a-z]+|\d+)$/.test(value);
}

function patternOf(values: Iterable<string>): RegExp {
  const sources = [...values]
    .toSorted((a, b) => b.length - a.length)
    .map((value) => {
      const doubled = value.replaceAll('\\', '\\\\');
      const spellings = new Set([
        JSON.stringify(value).slice(1, -1),
        doubled.replaceAll("'", "''"),
        doubled.replaceAll("'", "\\'"),
        encodeURIComponent(Buffer.from(value).toString()),
        value,
      ]);
      const any = [...spellings].map((one) => one.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|');
      // A plain word counts only as a whole: the password "test" must leave "latest" alone.
      return isDistinctive(value) ? any : `\\b(?:${any})\\b`;
    });
  return new RegExp(sources.join('|'), 'g');
}
