import type { Entry, Snapshot } from '../../src/index.js';

interface Committed {
  readonly term: bigint;
  readonly data: string;
  /** The lowest term in which a member knew that it was committed. */
  knownIn: bigint;
}

/** Checks Raft's safety properties (figure 3 of the paper) against everything that members write and apply. */
export class SafetyChecker {
  readonly #leaders = new Map<bigint, bigint>();
  readonly #entries = new Map<string, string>();
  readonly #committed = new Map<bigint, Committed>();
  readonly #states = new Map<bigint, number>();
  /** The highest index known to be committed. Groups start with one entry. */
  lastCommitted = 1n;

  /**
   * Checks election safety and leader completeness. `termAt` returns a term in the new leader's log, or `undefined` if
   * compacted.
   */
  leads(member: bigint, term: bigint, termAt: (index: bigint) => bigint | undefined): void {
    const other = this.#leaders.get(term) ?? member;
    if (other !== member) throw new Error(`two leaders in term ${term}: ${other} and ${member}`);
    this.#leaders.set(term, member);
    for (const [index, { term: committed, knownIn }] of this.#committed) {
      if (knownIn >= term) continue;
      const own = termAt(index);
      if (own !== committed && own !== undefined) {
        throw new Error(`leader ${member} of term ${term} lacks the committed entry ${committed}/${index}`);
      }
    }
  }

  /** Checks log matching: logs with the same index and term have the same entries up to there. */
  appends(member: bigint, entries: readonly Entry[], termBefore: bigint): void {
    let before = termBefore;
    for (const { term, index, data } of entries) {
      if (term < before) throw new Error(`terms go down in the log of ${member} at ${index}`);
      const content = `${before} ${textOf(data)}`;
      const known = this.#entries.get(`${term}/${index}`) ?? content;
      if (known !== content) throw new Error(`the log of ${member} differs from another one at ${term}/${index}`);
      this.#entries.set(`${term}/${index}`, content);
      before = term;
    }
  }

  /** Checks state machine safety: all members apply the same entry at an index. */
  commits(member: bigint, entries: readonly Entry[], knownIn: bigint): void {
    for (const { term, index, data } of entries) {
      const known = this.#committed.get(index);
      if (known === undefined) this.#committed.set(index, { term, data: textOf(data), knownIn });
      else if (known.term !== term || known.data !== textOf(data)) {
        throw new Error(`${member} commits ${term}/${index}, where ${known.term}/${index} was committed`);
      } else if (knownIn < known.knownIn) known.knownIn = knownIn;
      if (index > this.lastCommitted) this.lastCommitted = index;
    }
  }

  /** Checks that the application state at an index is the same on all members, whether applied or restored. */
  holds(member: bigint, index: bigint, state: number): void {
    const known = this.#states.get(index) ?? state;
    if (known !== state) throw new Error(`${member} has another state than others at ${index}`);
    this.#states.set(index, state);
  }

  /** Checks that a read sees everything that was committed before it was requested. */
  reads(member: bigint, index: bigint, committedBefore: bigint): void {
    if (index < committedBefore) {
      throw new Error(`a read on ${member} was told ${index} when ${committedBefore} was committed`);
    }
  }

  get entriesCommitted(): number {
    return this.#committed.size;
  }
}

function textOf(data: Uint8Array): string {
  return Buffer.from(data.buffer, data.byteOffset, data.length).toString('latin1');
}

/** Folds an entry into a hash that depends on every entry and on their order. */
export function fold(state: number, { index, data }: Entry): number {
  let next = Math.imul(state ^ Number(index), 0x01000193);
  for (const byte of data) next = Math.imul(next ^ byte, 0x01000193);
  return next >>> 0;
}

export function stateOf({ data }: Snapshot): number {
  return data.length === 4 ? Buffer.from(data).readUInt32LE() : 0;
}
