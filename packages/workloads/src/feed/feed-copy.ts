import type { FeedBatch, FeedChange } from '../target/feed-target.js';
import type { Pair } from '../target/raw-target.js';
import { textOf } from '../target/text.js';
import type { KeyWrite } from '../target/txn-target.js';
import type { Invariant } from '../workload/invariant.js';

/**
 * The contents of a `FeedCopy`. Keys and values are Latin-1 strings, which preserve every byte and sort as bytes do.
 */
export type CopyState = ReadonlyMap<string, string>;

/** A committed put or delete that is known without the feed. */
export interface KnownWrite extends KeyWrite {
  readonly key: Uint8Array;
}

/** The reference data that a copy is checked against. */
export interface FeedEvidence {
  /** States of the copy, each with the result of scanning the range at the same timestamp. */
  readonly snapshots: readonly {
    readonly timestamp: bigint;
    readonly copy: CopyState;
    readonly pairs: readonly Pair[];
  }[];
  readonly writes: readonly KnownWrite[];
  /**
   * Whether `writes` has every write of the range. Only then is a delivered change that is missing from `writes` a
   * violation.
   */
  readonly isComplete: boolean;
  /** False for raw keys and after a garbage collection, where a change may lack its previous value. @default true */
  readonly hasPreviousValues?: boolean;
}

const maxFindings = 5;

/** A copy of a key range that is kept up to date from a change feed, and checks the feed's guarantees. */
export class FeedCopy {
  readonly #after: bigint;
  readonly #values: Map<string, string>;
  readonly #delivered = new Set<string>();
  readonly #disorder: string[] = [];
  readonly #duplicates: string[] = [];
  readonly #wrongPrevious: string[] = [];
  #timestamp: bigint;
  #batches = 0;

  /** Starts from the pairs of a snapshot at `timestamp`. */
  constructor(timestamp: bigint, pairs: readonly Pair[]) {
    this.#after = this.#timestamp = timestamp;
    this.#values = stateOf(pairs);
  }

  /** The timestamp of the last batch, from which a feed can resume. */
  get timestamp(): bigint {
    return this.#timestamp;
  }

  /** The number of different changes that were applied. */
  get changes(): number {
    return this.#delivered.size;
  }

  state(): CopyState {
    return new Map(this.#values);
  }

  apply({ changes, timestamp }: FeedBatch): void {
    if (timestamp <= this.#timestamp) note(this.#disorder, `a batch at ${timestamp} follows one at ${this.#timestamp}`);
    let before: FeedChange | undefined;
    for (const change of changes) {
      const name = nameOf({ ...change, kind: change.value === undefined ? 'delete' : 'put' });
      // Every change must have a commit timestamp within its batch's interval. That also proves that no transaction is
      // split across batches, because all of its changes have the same commit timestamp.
      if (change.commitTs <= this.#timestamp || change.commitTs > timestamp) {
        note(this.#disorder, `${name} is in the batch from ${this.#timestamp} to ${timestamp}`);
      }
      if (before !== undefined && compare(before, change) > 0) note(this.#disorder, `${name} is out of order`);
      if (this.#delivered.has(name)) note(this.#duplicates, `${name} was delivered twice`);
      this.#delivered.add(name);
      this.#write(name, change);
      before = change;
    }
    this.#timestamp = timestamp;
    this.#batches += 1;
  }

  check({ snapshots, writes, isComplete, hasPreviousValues = true }: FeedEvidence): Invariant[] {
    const expected = new Set(
      writes.filter(({ commitTs }) => commitTs > this.#after && commitTs <= this.#timestamp).map(nameOf),
    );
    const missing = [...expected].filter((name) => !this.#delivered.has(name));
    const invented = isComplete ? [...this.#delivered].filter((name) => !expected.has(name)) : [];
    const source = isComplete ? 'versions in the store' : 'acknowledged writes';
    return [
      invariant(
        'a snapshot plus the feed equals a later snapshot',
        `${this.#values.size} keys, compared at ${snapshots.length === 1 ? 'the last batch' : `${snapshots.length} batches`}`,
        snapshots.flatMap(({ timestamp, copy, pairs }) => differences(timestamp, copy, stateOf(pairs))),
      ),
      invariant(
        'every committed write is delivered exactly once',
        `${this.changes} changes against ${expected.size} ${source}`,
        [
          ...missing.map((name) => `${name} was not delivered`),
          ...invented.map((name) => `${name} was delivered but not committed`),
          ...this.#duplicates,
        ],
      ),
      invariant('changes arrive in commit order, in whole transactions', `${this.#batches} batches`, this.#disorder),
      ...(hasPreviousValues
        ? [
            invariant(
              'every previous value is the one that was replaced',
              `${this.changes} changes`,
              this.#wrongPrevious,
            ),
          ]
        : []),
    ];
  }

  #write(name: string, { key, value, previous }: FeedChange): void {
    const at = textOf(key);
    const replaced = this.#values.get(at);
    // TiKV's change events do not distinguish an empty previous value from a missing one, so treat both as equal.
    if ((textOf(previous) ?? '') !== (replaced ?? '')) {
      note(this.#wrongPrevious, `${name} replaced ${shown(replaced)}, not ${shown(textOf(previous))}`);
    }
    if (value === undefined) this.#values.delete(at);
    else this.#values.set(at, textOf(value));
  }
}

function invariant(name: string, detail: string, findings: readonly string[]): Invariant {
  return {
    name,
    result: findings.length === 0 ? 'held' : 'violated',
    detail,
    findings: findings.slice(0, maxFindings),
  };
}

function differences(timestamp: bigint, copy: CopyState, stored: CopyState): string[] {
  return [...new Set([...copy.keys(), ...stored.keys()])]
    .filter((key) => copy.get(key) !== stored.get(key))
    .map(
      (key) => `at ${timestamp}, ${shown(key)} is ${shown(stored.get(key))}, but the copy has ${shown(copy.get(key))}`,
    );
}

function compare(a: FeedChange, b: FeedChange): number {
  return Number(a.commitTs - b.commitTs) || Number(a.startTs - b.startTs) || Buffer.compare(a.key, b.key);
}

function nameOf({ kind, key, startTs, commitTs }: KnownWrite): string {
  return `the ${kind} of ${JSON.stringify(textOf(key))} by ${startTs} at ${commitTs}`;
}

function note(findings: string[], finding: string): void {
  if (findings.length < maxFindings) findings.push(finding);
}

function stateOf(pairs: readonly Pair[]): Map<string, string> {
  return new Map(pairs.map(({ key, value }) => [textOf(key), textOf(value)]));
}

function shown(text: string | undefined): string {
  if (text === undefined) return 'nothing';
  return text.length > 40 ? `${JSON.stringify(text.slice(0, 40))}… (${text.length} bytes)` : JSON.stringify(text);
}
