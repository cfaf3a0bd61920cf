import type { Interval, Move, SearchSpace } from '../../search/linearization-search.js';
import type { Step } from './steps.js';
import { absent, isReadLike } from './steps.js';

/**
 * The search space of one register's linearizability check. An operation is running if it is not linearized yet and may
 * come next in real-time order. A write is open if its outcome is unknown. Four rules prune the search, and none can
 * change the verdict:
 *
 * - An open write is tried only when a running operation reads its value.
 * - Of running writes with the same effect, only the one that completes first is tried.
 * - A write whose value is never read is placed right before the next write that overwrites the state.
 * - A value that has remaining readers and no remaining writer must not be overwritten.
 *
 * The first and third rules are off if `#excludes` is set.
 */
export class RegisterSpace implements SearchSpace<number> {
  readonly initial = absent;
  readonly operations: readonly Interval[];
  readonly #steps: readonly Step[];
  readonly #readers: Map<number, number> = new Map();
  readonly #writers: Map<number, number> = new Map();
  /** The values that some step must read. */
  readonly #required = new Set<number>();
  /** Whether some step requires the register not to hold a certain value. Any write can then matter. */
  readonly #excludes: boolean;

  constructor(steps: readonly Step[]) {
    this.#steps = steps;
    this.operations = steps.map(({ attempt, optional }) => ({
      invoked: attempt.invoked,
      completed: optional ? Infinity : attempt.completed,
    }));
    this.#excludes = steps.some((step) => step.exclude !== -1);
    for (const step of steps) if (step.require !== -1) this.#required.add(step.require);
  }

  keyOf(state: number): number {
    return state;
  }

  free(state: number, running: readonly number[]): number | undefined {
    return running.find((index) => {
      const step = this.#step(index);
      return !step.optional && isReadLike(step) && fits(step, state);
    });
  }

  choices(state: number, running: readonly number[]): readonly number[] {
    const wanted = new Set<number>();
    for (const index of running) wanted.add(this.#step(index).require);
    const held = (this.#writers.get(state) ?? 0) === 0 ? (this.#readers.get(state) ?? 0) : 0;
    const ranked = running.toSorted((a, b) => this.#rank(a) - this.#rank(b));
    const tried = new Set<string>();
    return ranked.filter((index) => {
      const step = this.#step(index);
      if (isReadLike(step) || !fits(step, state)) return false;
      if (held > (!step.optional && step.require === state ? 1 : 0) && step.write !== state) return false;
      if (step.optional && !wanted.has(step.write) && !this.#excludes) return false;
      const effect = this.#isUnseen(index) ? 'unseen' : `${step.require}>${step.write}`;
      if (tried.has(effect)) return false;
      tried.add(effect);
      return true;
    });
  }

  move(state: number, index: number, running: readonly number[]): Move<number> {
    const { write } = this.#step(index);
    if (!this.#overwrites(index)) return { taken: [index], state: write === -1 ? state : write };
    // Running writes whose values are never read go right before the write that overwrites them.
    const unseen = running.filter((other) => other !== index && this.#isUnseen(other));
    return { taken: [...unseen, index], state: write };
  }

  onLeft(index: number, by: 1 | -1): void {
    const step = this.#step(index);
    if (!isReadLike(step)) add(this.#writers, step.write, by);
    if (!step.optional && step.require !== -1) add(this.#readers, step.require, by);
  }

  /** Whether the step is a blind write. */
  #overwrites(index: number): boolean {
    const step = this.#step(index);
    return step.require === -1 && step.write !== -1;
  }

  #isUnseen(index: number): boolean {
    const step = this.#step(index);
    return !this.#excludes && !step.optional && this.#overwrites(index) && !this.#required.has(step.write);
  }

  /** Orders steps by response. Open writes come last, ordered by invocation. */
  #rank(index: number): number {
    const { optional, attempt } = this.#step(index);
    return optional ? Number.MAX_SAFE_INTEGER / 2 + attempt.invoked : attempt.completed;
  }

  #step(index: number): Step {
    const step = this.#steps[index];
    if (step === undefined) throw new RangeError(`no step ${index}`);
    return step;
  }
}

function fits(step: Step, state: number): boolean {
  return (step.require === -1 || step.require === state) && (step.exclude === -1 || step.exclude !== state);
}

function add(counts: Map<number, number>, value: number, by: number): void {
  counts.set(value, (counts.get(value) ?? 0) + by);
}
