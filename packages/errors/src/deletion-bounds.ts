import { isRecord } from './is-record.js';
import { InvalidArgumentError } from './usage-errors.js';

/**
 * Guards one client's range deletions against a `start` or `end` that is present but `undefined`. Such a bound is open,
 * so a failed lookup of a cutoff would delete everything beyond it.
 */
export class DeletionBounds {
  readonly #strict: boolean;
  readonly #code: string;
  #hasWarned = false;

  /** `strict` is the client's option `strictDeleteBounds`. `code` is the code of the warning. */
  constructor(strict: boolean, code: 'ETCD_UNDEFINED_BOUND' | 'TIKV_UNDEFINED_BOUND') {
    this.#strict = strict;
    this.#code = code;
  }

  /**
   * Emits a deprecation warning for the first undefined bound. `call` and `field` name the method and its argument.
   * @throws InvalidArgumentError for every undefined bound, if the client is strict
   */
  check(call: string, range: unknown, field = 'range'): void {
    if (!isRecord(range)) return;
    const bound = ['start', 'end'].find((name) => name in range && Reflect.get(range, name) === undefined);
    if (bound === undefined) return;
    if (this.#strict) {
      throw new InvalidArgumentError(
        `${field}.${bound}`,
        'a key, or omitted to delete without that bound',
        'undefined',
      );
    }
    if (this.#hasWarned) return;
    this.#hasWarned = true;
    process.emitWarning(
      `${call} got ${field}.${bound}: undefined, and deletes without that bound. Omit the bound if that is intended. ` +
        'Set the client option strictDeleteBounds: true to reject such calls.',
      { type: 'DeprecationWarning', code: this.#code },
    );
  }
}
