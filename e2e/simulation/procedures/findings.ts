import type { World } from '@tikv-client/simulator';
import { assertInvariants, invariantOf } from '../broken-history.js';
import { differenceOf } from './commit-log.js';
import type { Pairs } from './commit-log.js';

const invariants = {
  read: 'a read is complete or fails',
  restore: 'a successful restore equals its source',
  history: 'history that a GC hold protects is readable, or its loss is reported',
  copy: "a consumer's copy is exact, or it got an error",
  progress: 'a procedure fails only with an expected error, and succeeds once the faults have ended',
} as const;

type InvariantName = keyof typeof invariants;

/** The violations of one seed. */
export class Findings {
  readonly #world: World;
  readonly #found = new Map<InvariantName, string[]>();
  readonly #comparisons: (() => void)[] = [];

  constructor(world: World) {
    this.#world = world;
  }

  add(invariant: InvariantName, finding: string): void {
    this.#world.note(`violation: ${finding}`);
    this.#found.set(invariant, [...(this.#found.get(invariant) ?? []), finding]);
  }

  /** Requires two sets of pairs to be equal. They are compared later, when the outcomes of earlier transactions are known. */
  expectEqual(invariant: InvariantName, what: string, actual: () => Pairs, expected: () => Pairs): void {
    const atMs = this.#world.clock.monotonic().toFixed(0);
    this.#comparisons.push(() => {
      const difference = differenceOf(actual(), expected());
      if (difference !== undefined) this.add(invariant, `at ${atMs} ms, ${what} ${difference}`);
    });
  }

  /** Runs the waiting comparisons. `isSettled` must be true for each commit log. */
  compare(): void {
    for (const comparison of this.#comparisons.splice(0)) comparison();
  }

  /** Throws `BrokenHistory` if anything was found. */
  check(): void {
    const names = Object.keys(invariants) as InvariantName[];
    assertInvariants(names.map((name) => invariantOf(invariants[name], this.#found.get(name) ?? [])));
  }
}
