import type { Value } from '../../history/value.js';
import type { Transaction } from '../../history/transaction/transaction.js';

/** A register's value as a list: its known predecessors, followed by the value itself. */
export interface RegisterVersion {
  /** The name of the list: the register, or the part of its history that begins with a blind write. */
  readonly list: string;
  readonly elements: readonly string[];
}

/**
 * The predecessor of each written value. It is known if the transaction had read or written the register before, and
 * unknown for a blind write.
 */
export class RegisterVersions {
  /** The value that each writer had seen, by register and written value. It is `undefined` for a blind write. */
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
    const chain: string[] = [];
    const met = new Set<string>();
    let from = value;
    let version = known.get(from);
    while (version === undefined && from !== null) {
      const before = this.#before.get(key)?.get(from);
      chain.push(from);
      met.add(from);
      // Start a new list for a blind write, a value that was never written, or a cycle of transactions that read each
      // other.
      if (before === undefined || (before !== null && met.has(before))) {
        const isKnown = this.#before.get(key)?.has(from) === true;
        version = { list: isKnown ? `${key} since ${from}` : key, elements: [] };
      } else {
        from = before;
        version = known.get(from);
      }
    }
    let last = version ?? { list: key, elements: [] };
    for (const next of chain.toReversed()) {
      last = { list: last.list, elements: [...last.elements, next] };
      known.set(next, last);
    }
    return last;
  }
}
