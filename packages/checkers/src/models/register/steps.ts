import type { Attempt } from '../../history/attempt.js';
import type { Value } from '../../history/value.js';

/**
 * An attempt (one request of a client) reduced to the register state that it requires, the state that it excludes, and
 * the state that it writes. States are small integers, and -1 means none. Every register operation has this form.
 */
export interface Step {
  readonly attempt: Attempt;
  readonly require: number;
  readonly exclude: number;
  readonly write: number;
  /**
   * Whether the attempt is open, so that its outcome is unknown. It may be linearized at any time after its invocation,
   * or never.
   */
  readonly optional: boolean;
}

/** The state of an absent key. */
export const absent = 0;

/** Gives each value of one key a small number. */
export class ValueTable {
  readonly #numbers = new Map<Value, number>([[null, absent]]);
  readonly #values: Value[] = [null];

  numberOf(value: Value): number {
    let number = this.#numbers.get(value);
    if (number === undefined) {
      number = this.#values.length;
      this.#numbers.set(value, number);
      this.#values.push(value);
    }
    return number;
  }

  valueOf(number: number): Value {
    return this.#values[number] ?? null;
  }

  get size(): number {
    return this.#values.length;
  }
}

/**
 * Returns the steps of one key's attempts up to and including history index `until`. Attempts that completed later
 * count as open. It omits attempts that cannot change the verdict: failed ones, reads without a response, and open
 * writes whose value was never read.
 */
export function stepsOf(attempts: readonly Attempt[], values: ValueTable, until = Infinity): Step[] {
  const steps: Step[] = [];
  for (const attempt of attempts) {
    if (attempt.invoked > until || attempt.outcome === 'fail') continue;
    const step = stepOf(attempt, values, attempt.completed > until || attempt.outcome === 'info');
    if (step !== undefined) steps.push(step);
  }
  return dropUnseen(steps);
}

/** Whether a step leaves the state unchanged. */
export function isReadLike(step: Step): boolean {
  return step.write === -1 || step.write === step.require;
}

/**
 * A state that the register never has. A self-contradictory response is given this as its required state, so that it
 * fails the check.
 */
const impossible = Number.MAX_SAFE_INTEGER;

function stepOf(attempt: Attempt, values: ValueTable, optional: boolean): Step | undefined {
  const { input, output } = attempt;
  const step = (require: number, exclude: number, write: number): Step => ({
    attempt,
    require,
    exclude,
    write,
    optional,
  });
  switch (attempt.op) {
    case 'get':
      if (optional || output?.value === undefined) return undefined;
      return step(values.numberOf(output.value), -1, -1);
    case 'put':
      return step(-1, -1, values.numberOf(input.value ?? null));
    case 'delete':
      return step(-1, -1, absent);
    case 'compareAndSwap': {
      const expected = values.numberOf(input.expected ?? null);
      const write = values.numberOf(input.value ?? null);
      const found = output?.value === undefined ? undefined : values.numberOf(output.value);
      const swapped = output?.swapped ?? (found === undefined ? undefined : found === expected);
      // A response that does not show whether the swap happened counts as no response.
      if (optional || swapped === undefined) {
        return write === expected ? undefined : { ...step(expected, -1, write), optional: true };
      }
      if (found !== undefined && (found === expected) !== swapped) return step(impossible, -1, -1);
      if (swapped) return step(expected, -1, write);
      return found === undefined ? step(-1, expected, -1) : step(found, -1, -1);
    }
  }
}

function dropUnseen(steps: Step[]): Step[] {
  if (steps.some((step) => !step.optional && step.exclude !== -1)) return steps;
  const seen = new Set<number>();
  for (const step of steps) if (!step.optional && step.require !== -1) seen.add(step.require);
  const useful = new Set<Step>();
  for (let before = -1; before !== useful.size;) {
    before = useful.size;
    for (const step of steps) {
      if (!step.optional || useful.has(step) || !seen.has(step.write)) continue;
      useful.add(step);
      if (step.require !== -1) seen.add(step.require);
    }
  }
  return steps.filter((step) => !step.optional || useful.has(step));
}
