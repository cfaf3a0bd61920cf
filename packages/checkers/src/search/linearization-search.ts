/** The history indexes of an operation's invocation and response. */
export interface Interval {
  readonly invoked: number;
  /**
   * `Infinity` for an open operation: one whose outcome is unknown, and which may take effect at any time after its
   * invocation, or never.
   */
  readonly completed: number;
}

/** One step of the search: the operations that it linearizes, in order, and the resulting state. */
export interface Move<State> {
  readonly taken: readonly number[];
  readonly state: State;
}

/**
 * The operations of a search, by index, and their effects. States are immutable values.
 *
 * The `running` operations are the candidates for the next place in the linearization. They are not linearized yet, and
 * were invoked before the earliest response of any such operation.
 */
export interface SearchSpace<State> {
  readonly operations: readonly Interval[];
  readonly initial: State;
  /** Returns a key that is equal for two states exactly when they are equal. */
  keyOf(state: State): string | number;
  /**
   * Returns a running operation, if any, that is valid in the state and leaves it unchanged. It can be linearized
   * immediately.
   */
  free(state: State, running: readonly number[]): number | undefined;
  /**
   * Returns the running operations that may come next, most likely first. Those that cannot affect the verdict may be
   * omitted.
   */
  choices(state: State, running: readonly number[]): readonly number[];
  move(state: State, operation: number, running: readonly number[]): Move<State>;
  /** Called when an operation is linearized (-1) or restored by backtracking (+1). */
  onLeft?(operation: number, by: 1 | -1): void;
}

export interface SearchResult {
  readonly result: 'ok' | 'violation' | 'unknown';
  /** A linearization that explains every response. It is empty unless the result is `ok`. */
  readonly order: readonly number[];
  /** States visited. */
  readonly visited: number;
}

interface Frame<State> {
  readonly taken: readonly number[];
  readonly stateBefore: State;
  readonly running: readonly number[];
  readonly choices: readonly number[];
  next: number;
}

/** Searches for a linearization, using Wing and Gong's algorithm with Lowe's memoization. */
export function searchLinearization<State>(space: SearchSpace<State>, maxStates: number): SearchResult {
  return new Search(space, maxStates).run();
}

class Search<State> {
  readonly #space: SearchSpace<State>;
  readonly #maxStates: number;
  /**
   * A circular doubly linked list of events, with the sentinel `#head`. Event 2i is operation i's invocation, and 2i +
   * 1 its response.
   */
  readonly #next: Int32Array;
  readonly #previous: Int32Array;
  readonly #head: number;
  readonly #seen = new Set<string>();
  readonly #frames: Frame<State>[] = [];
  #state: State;
  /** The number of completed operations that have not been linearized yet. */
  #left = 0;
  #visited = 0;

  constructor(space: SearchSpace<State>, maxStates: number) {
    this.#space = space;
    this.#maxStates = maxStates;
    this.#state = space.initial;
    this.#head = space.operations.length * 2;
    this.#next = new Int32Array(this.#head + 1);
    this.#previous = new Int32Array(this.#head + 1);
    const events: Array<{ event: number; index: number }> = [];
    space.operations.forEach(({ invoked, completed }, i) => {
      events.push({ event: 2 * i, index: invoked });
      if (completed !== Infinity) events.push({ event: 2 * i + 1, index: completed });
      this.#count(i, 1);
    });
    events.sort((a, b) => a.index - b.index);
    let last = this.#head;
    for (const { event } of events) {
      this.#next[last] = event;
      this.#previous[event] = last;
      last = event;
    }
    this.#next[last] = this.#head;
    this.#previous[this.#head] = last;
  }

  run(): SearchResult {
    this.#enter({ taken: [], state: this.#state });
    for (;;) {
      if (this.#left === 0) return this.#end('ok');
      if (this.#visited > this.#maxStates) return this.#end('unknown');
      const frame = this.#frames[this.#frames.length - 1];
      if (frame === undefined) return this.#end('violation');
      const operation = frame.choices[frame.next];
      if (operation === undefined) {
        this.#leave();
        continue;
      }
      frame.next += 1;
      const move = this.#space.move(this.#state, operation, frame.running);
      for (const taken of move.taken) {
        this.#lift(taken);
        this.#count(taken, -1);
      }
      this.#enter(move);
    }
  }

  #end(result: SearchResult['result']): SearchResult {
    const order = result === 'ok' ? this.#frames.flatMap((frame) => frame.taken) : [];
    return { result, order, visited: this.#visited };
  }

  #enter({ taken, state }: Move<State>): void {
    const stateBefore = this.#state;
    this.#visited += 1;
    this.#state = state;
    const running = this.#running();
    this.#frames.push({ taken, stateBefore, running, choices: this.#choices(running), next: 0 });
  }

  #leave(): void {
    const frame = this.#frames.pop();
    if (frame === undefined) return;
    this.#state = frame.stateBefore;
    for (const taken of frame.taken.toReversed()) {
      this.#count(taken, 1);
      this.#unlift(taken);
    }
  }

  /** Returns the operations to try next, or none if this configuration has already been visited. */
  #choices(running: readonly number[]): readonly number[] {
    const free = this.#space.free(this.#state, running);
    if (free !== undefined) return [free];
    const key = `${this.#space.keyOf(this.#state)}.${this.#left}.${running.join(',')}`;
    if (this.#seen.has(key)) return [];
    this.#seen.add(key);
    return this.#space.choices(this.#state, running);
  }

  /** Returns the operations that are not linearized yet and were invoked before the earliest remaining response. */
  #running(): number[] {
    const running: number[] = [];
    let event = this.#at(this.#next, this.#head);
    for (; event !== this.#head && (event & 1) === 0; event = this.#at(this.#next, event)) running.push(event >> 1);
    return running;
  }

  #count(operation: number, by: 1 | -1): void {
    if (this.#isCompleted(operation)) this.#left += by;
    this.#space.onLeft?.(operation, by);
  }

  #lift(operation: number): void {
    for (const event of this.#isCompleted(operation) ? [2 * operation, 2 * operation + 1] : [2 * operation]) {
      const next = this.#at(this.#next, event);
      const previous = this.#at(this.#previous, event);
      this.#next[previous] = next;
      this.#previous[next] = previous;
    }
  }

  #unlift(operation: number): void {
    for (const event of this.#isCompleted(operation) ? [2 * operation + 1, 2 * operation] : [2 * operation]) {
      this.#next[this.#at(this.#previous, event)] = event;
      this.#previous[this.#at(this.#next, event)] = event;
    }
  }

  #isCompleted(operation: number): boolean {
    const interval = this.#space.operations[operation];
    if (interval === undefined) throw new RangeError(`no operation ${operation}`);
    return interval.completed !== Infinity;
  }

  #at(links: Int32Array, event: number): number {
    const link = links[event];
    if (link === undefined) throw new RangeError(`no event ${event}`);
    return link;
  }
}
