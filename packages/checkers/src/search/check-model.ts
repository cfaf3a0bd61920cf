import type { Operation } from '../history/operation.js';
import { firstImpossible } from './first-impossible.js';
import { searchLinearization } from './linearization-search.js';
import type { Move, SearchResult, SearchSpace } from './linearization-search.js';

/**
 * The sequential specification of a system. States are immutable values: `step` must not modify its state argument, but
 * may return it unchanged.
 */
export interface Model<State, Input, Output> {
  /** The state before the first operation. */
  readonly initial: State;
  /**
   * Returns the state after an operation, or undefined if a correct system could not have returned `output`. `output`
   * is undefined for an operation without a response.
   */
  step(state: State, input: Input, output: Output | undefined): State | undefined;
  /**
   * Returns whether an operation with this output leaves every state unchanged. Identifying reads makes the search much
   * faster.
   * @default no operation is treated as a read
   */
  isRead?(input: Input, output: Output): boolean;
  /** Returns a string that is equal for two states exactly when they are equal. @default `JSON.stringify` */
  keyOf?(state: State): string;
  /**
   * Returns the independent part, such as a key or a queue, that an operation affects. Parts are checked separately,
   * which is much faster.
   * @default one part
   */
  partOf?(input: Input): string;
}

/** The options of `checkModel`. */
export interface CheckModelOptions {
  /** The maximum number of states that the search visits per part before it returns `unknown`. @default 1000000 */
  readonly maxStates?: number | undefined;
}

/** The evidence that a part's history is not linearizable. */
export interface ModelViolation<State, Input, Output> {
  /** The part, as `partOf` names it. */
  readonly part: string;
  /** The operation whose response no linearization explains. All earlier responses can be explained. */
  readonly operation: Operation<Input, Output>;
  /** A linearization of all earlier responses. */
  readonly longest: readonly Operation<Input, Output>[];
  /** The state after `longest`. */
  readonly state: State;
}

/** The result of `checkModel`. */
export interface ModelVerdict<State, Input, Output> {
  /** The overall result: `violation` if any part has one, and otherwise `unknown` if any part is undecided. */
  readonly result: 'ok' | 'violation' | 'unknown';
  /** Whether the check passed. */
  readonly ok: boolean;
  /** The number of parts checked. */
  readonly parts: number;
  /** The number of operations checked. */
  readonly operations: number;
  /** The number of states visited. */
  readonly visited: number;
  /** The evidence for each part that is not linearizable. */
  readonly violations: readonly ModelViolation<State, Input, Output>[];
}

/**
 * Checks linearizability against a model. It searches for an order of the operations that respects real time, and in
 * which the model returns the same outputs.
 */
export function checkModel<State, Input, Output>(
  operations: Iterable<Operation<Input, Output>>,
  model: Model<State, Input, Output>,
  { maxStates = 1_000_000 }: CheckModelOptions = {},
): ModelVerdict<State, Input, Output> {
  const parts = new Map<string, Operation<Input, Output>[]>();
  let count = 0;
  for (const operation of operations) {
    count += 1;
    if (operation.outcome === 'fail') continue;
    const part = model.partOf?.(operation.input) ?? '';
    const list = parts.get(part);
    if (list === undefined) parts.set(part, [operation]);
    else list.push(operation);
  }
  const violations: ModelViolation<State, Input, Output>[] = [];
  let visited = 0;
  let undecided = false;
  for (const [part, list] of parts) {
    const found = searchLinearization(new ModelSpace(list, model), maxStates);
    visited += found.visited;
    if (found.result === 'unknown') undecided = true;
    if (found.result === 'violation') violations.push(explain(part, list, model, maxStates));
  }
  const result = violations.length > 0 ? 'violation' : undecided ? 'unknown' : 'ok';
  return { result, ok: result === 'ok', parts: parts.size, operations: count, visited, violations };
}

function explain<State, Input, Output>(
  part: string,
  operations: readonly Operation<Input, Output>[],
  model: Model<State, Input, Output>,
  maxStates: number,
): ModelViolation<State, Input, Output> {
  const answered = operations.filter((operation) => operation.completed !== Infinity);
  const search = (until: number): SearchResult =>
    searchLinearization(new ModelSpace(cut(operations, until), model), maxStates);
  const first = firstImpossible(answered, (until) => search(until).result);
  // If the bisection gave up, report the last response, because the whole history certainly fails.
  const last = answered.reduce((a, b) => (b.completed > a.completed ? b : a));
  const { answer, before } = first ?? { answer: last, before: -1 };
  const known = cut(operations, before);
  const longest = search(before).order.flatMap((index) => known[index] ?? []);
  const state = longest.reduce<State>((reached, { input, output }) => {
    const after = model.step(reached, input, output);
    return after === undefined ? reached : after;
  }, model.initial);
  return { part, operation: answer, longest, state };
}

/** Returns the history as it was known at index `until`. */
function cut<Input, Output>(
  operations: readonly Operation<Input, Output>[],
  until: number,
): Operation<Input, Output>[] {
  return operations
    .filter(({ invoked }) => invoked <= until)
    .map((operation) =>
      operation.completed <= until
        ? operation
        : { ...operation, completed: Infinity, outcome: 'info', output: undefined },
    );
}

class ModelSpace<State, Input, Output> implements SearchSpace<State> {
  readonly operations: readonly Operation<Input, Output>[];
  readonly initial: State;
  readonly #model: Model<State, Input, Output>;
  readonly #reads: readonly boolean[];

  constructor(operations: readonly Operation<Input, Output>[], model: Model<State, Input, Output>) {
    this.operations = operations;
    this.initial = model.initial;
    this.#model = model;
    this.#reads = operations.map(
      ({ input, output, completed }) => completed !== Infinity && model.isRead?.(input, output as Output) === true,
    );
  }

  keyOf(state: State): string {
    return this.#model.keyOf?.(state) ?? JSON.stringify(state);
  }

  free(state: State, running: readonly number[]): number | undefined {
    return running.find((index) => this.#reads[index] === true && this.#after(state, index) !== undefined);
  }

  choices(state: State, running: readonly number[]): readonly number[] {
    return running
      .filter((index) => {
        const after = this.#after(state, index);
        if (after === undefined) return false;
        // An operation with an unknown outcome that would change nothing can be skipped.
        return this.#completed(index) !== Infinity || (after !== state && this.keyOf(after) !== this.keyOf(state));
      })
      .sort((a, b) => (this.#completed(a) < this.#completed(b) ? -1 : 1));
  }

  move(state: State, index: number): Move<State> {
    const after = this.#after(state, index);
    // Compare with undefined instead of using `??`, because null is a valid state.
    return { taken: [index], state: after === undefined ? state : after };
  }

  #after(state: State, index: number): State | undefined {
    const operation = this.operations[index];
    return operation === undefined ? undefined : this.#model.step(state, operation.input, operation.output);
  }

  #completed(index: number): number {
    return this.operations[index]?.completed ?? Infinity;
  }
}
