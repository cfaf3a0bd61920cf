import type { Value } from '../../history/value.js';
import type { Transaction } from '../../history/transaction/transaction.js';

/** A value of a register as the end of a list: everything it is known to have grown from, and itself. */
export interface RegisterVersion {
  /** The register, or the part of its history that begins with a write whose predecessor nobody knows. */
  readonly list: string;
  readonly elements: readonly string[];
}

/**
 * Which value each write replaced. A transaction that read a register, or had written it, before it writes tells that; a blind write
 * does not.
 */
export class RegisterVersions {
  /** By register and value: what the writer had seen, undefined for a blind write. */
  readonly #before = new Map<string, Map<string, Value | undefined>>();
  readonly #known = new Map<string, Map<Value, RegisterVersion>>();

  /** Throws a `TypeError` where one value was written twice to one register, or a register was deleted. */
  constructor(transactions: readonly Transaction[]) {
    for (const { id, steps } of transactions) {
      const seen = new Map<string, Value | undefined>();
      for (const step of steps) {
        if (step.op === 'get') seen.set(step.key, step.value);
        if (step.op !== 'put') continue;
        const { key, value } = step;
        if (value === null)
          throw new TypeError(`${id} deletes ${JSON.stringify(key)}, but this checker does not support deletes`);
        let writes = this.#before.get(key);
        if (writes === undefined) this.#before.set(key, (writes = new Map()));
        if (writes.has(value))
          throw new TypeError(`${JSON.stringify(value)} is written twice to register ${JSON.stringify(key)}`);
        writes.set(value, seen.get(key));
        seen.set(key, value);
      }
    }
  }

  of(key: string, value: Value): RegisterVersion {
    let known = this.#known.get(key);
    if (known === undefined) this.#known.set(key, (known = new Map([[null, { list: key, elements: [] }]])));
    const way: string[] = [];
    const met = new Set<string>();
    let from = value;
    let version = known.get(from);
    while (version === undefined && from !== null) {
      const before = this.#before.get(key)?.get(from);
      way.push(from);
      met.add(from);
      // Written blindly, by nobody, or in a circle of transactions that read each other: a beginning of its own.
      if (before === undefined || (before !== null && met.has(before))) {
        const isKnown = this.#before.get(key)?.has(from) === true;
        version = { list: isKnown ? `${key} since ${from}` : key, elements: [] };
      } else {
        from = before;
        version = known.get(from);
      }
    }
    let last = version ?? { list: key, elements: [] };
    for (const next of way.toReversed()) {
      last = { list: last.list, elements: [...last.elements, next] };
      known.set(next, last);
    }
    return last;
  }
}
