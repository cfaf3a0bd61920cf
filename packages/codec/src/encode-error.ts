import { matchAcrossCopies } from './match-across-copies.js';

/** A key or value that its codec cannot encode. A `PrefixView` reports it as the client's `InvalidArgumentError`. */
export class EncodeError extends TypeError {
  static {
    matchAcrossCopies(this, 'EncodeError');
  }
  /** The part that is wrong, such as `key[1]`. */
  readonly field: string;
  /** A description of the allowed values. */
  readonly limit: string;
  /** A description of the given value. It never quotes the data. */
  readonly got: string;

  constructor(field: string, limit: string, got: string) {
    super(`${field} must be ${limit}, got ${got}`);
    this.field = field;
    this.limit = limit;
    this.got = got;
  }
}

/** Names the type of a value for an error message, without quoting the value. */
export function typeName(value: unknown): string {
  if (value === null || value === undefined) return `the value ${value}`;
  if (Array.isArray(value)) return `an array of length ${value.length}`;
  if (typeof value !== 'object') return `a ${typeof value}`;
  const tag = Object.prototype.toString.call(value).slice('[object '.length, -1);
  return tag === 'Object' ? 'an object' : `an object (${tag})`;
}
