import type { Value } from '@tikv-client/checkers';
import type { Invariant } from '../workload/invariant.js';
import type { RegisterCall } from './register-call.js';

/** One change of one key, as a watch reports it. */
export interface Change {
  /** The revision of the change. A number is exact enough, because no run comes near 2^53 revisions. */
  readonly revision: number;
  /** The key that changed. */
  readonly key: string;
  /** The new value, or null for a deletion. */
  readonly value: Value;
}

/** The response of a store that numbers its changes. */
export interface RevisionedResponse {
  /** The revision that the call created, or the store's current revision if it changed nothing. */
  readonly revision: number;
  /** The value that a `get` or a failed `compareAndSwap` found. Null means absent. */
  readonly found?: Value | undefined;
  /** Whether a `compareAndSwap` or `delete` changed anything. */
  readonly changed?: boolean | undefined;
}

/** One call with its response. A call without a response may have taken effect, or still may. */
export interface RevisionedCall extends RegisterCall {
  /** The value that a `compareAndSwap` expects. */
  readonly expected: Value;
  /** When the call started, in milliseconds. */
  readonly began: number;
  /** When the response arrived, or Infinity if none did. */
  ended: number;
  /** The response, if one arrived. */
  answer: RevisionedResponse | undefined;
}

const shown = 3;

/**
 * Checks responses against `truth`, the complete list of changes in revision order. Each change has a unique revision.
 * Every response must match the state at its revision, and must not be older than a response that arrived before its
 * call began.
 */
export function checkRevisions(truth: readonly Change[], calls: readonly RevisionedCall[]): Invariant {
  const changes = new Changes(truth);
  const findings = [...changes.problems, ...calls.flatMap((call) => problemOf(call, changes) ?? [])];
  findings.push(...sharedRevisions(calls), ...tooOld(calls, changes));
  return {
    name: 'answers fit to revisions, and revisions to time',
    title: 'responses match their revisions, and revisions follow real time',
    result: findings.length === 0 ? 'held' : 'violated',
    detail: `${truth.length} changes, ${calls.filter(({ answer }) => answer !== undefined).length} responses`,
    findings: findings.slice(0, shown),
  };
}

/**
 * Checks that each watch delivered every change in `truth` once and in order. With `partly`, a watch may have stopped
 * early, after only the first changes.
 */
export function checkWatches(
  truth: readonly Change[],
  seen: ReadonlyArray<readonly Change[]>,
  { partly = false } = {},
): Invariant {
  const text = (change: Change | undefined): string => (change === undefined ? 'nothing' : JSON.stringify(change));
  const findings = seen.flatMap((changes, watch) => {
    const wrong = changes.findIndex((change, place) => text(change) !== text(truth[place]));
    const at = wrong < 0 ? changes.length : wrong;
    return wrong < 0 && (partly || at === truth.length)
      ? []
      : [`watch ${watch + 1}: expected ${text(truth[at])} at position ${at}, got ${text(changes[at])}`];
  });
  return {
    name: 'watches see every change once and in order',
    result: findings.length === 0 ? 'held' : 'violated',
    detail: `${truth.length} changes, ${seen.length} watches`,
    findings: findings.slice(0, shown),
  };
}

class Changes {
  readonly problems: string[] = [];
  readonly #ofValue = new Map<string, number>();
  readonly #ofKey = new Map<string, Change[]>();

  constructor(truth: readonly Change[]) {
    // The revision of an empty store.
    let last = 1;
    for (const change of truth) {
      const { revision, key, value } = change;
      if (revision <= last) this.problems.push(`revision ${revision} after ${last}`);
      last = revision;
      if (value !== null) {
        if (this.#ofValue.has(value)) this.problems.push(`${value} was written twice`);
        this.#ofValue.set(value, revision);
      }
      const before = this.#ofKey.get(key);
      if (before === undefined) this.#ofKey.set(key, [change]);
      else before.push(change);
    }
  }

  /** Returns a key's value at a revision. */
  at(key: string, revision: number): Value {
    return lastUpTo(this.#ofKey.get(key) ?? [], revision, (change) => change.revision)?.value ?? null;
  }

  /** Returns the revision at which a value was written, if it was. */
  revisionOf(value: string): number | undefined {
    return this.#ofValue.get(value);
  }
}

function problemOf({ kind, key, value, expected, answer }: RevisionedCall, changes: Changes): string | undefined {
  if (answer === undefined) return undefined;
  const { revision, found = null, changed = true } = answer;
  const what = `${kind} ${key} at revision ${revision}`;
  const before = changes.at(key, changed ? revision - 1 : revision);
  if (kind === 'get') {
    const there = changes.at(key, revision);
    return there === found ? undefined : `${what} found ${found}, but the value was ${there}`;
  }
  if (kind === 'delete') {
    if (changed && changes.at(key, revision) !== null) return `${what} was acknowledged, but the key still exists`;
    return (before !== null) === changed ? undefined : `${what}: deleted is ${changed}, but the value was ${before}`;
  }
  if (!changed) {
    if (before === expected) return `${what} failed, but the value was ${expected} as expected`;
    return before === found ? undefined : `${what} found ${found}, but the value was ${before}`;
  }
  if (changes.revisionOf(value) !== revision) return `${what}: ${value} was acknowledged, but is missing`;
  const isSwap = kind === 'compareAndSwap';
  return isSwap && before !== expected ? `${what} replaced ${before}, but expected ${expected}` : undefined;
}

/** Finds changes acknowledged at the same revision. Two deletions of one key could otherwise both match one change. */
function* sharedRevisions(calls: readonly RevisionedCall[]): Iterable<string> {
  const changed = new Map<number, RevisionedCall>();
  for (const call of calls) {
    const { kind, key, answer } = call;
    if (answer === undefined || kind === 'get' || answer.changed === false) continue;
    const other = changed.get(answer.revision);
    if (other === undefined) changed.set(answer.revision, call);
    else yield `${other.kind} ${other.key} and ${kind} ${key} were both acknowledged at revision ${answer.revision}`;
  }
}

/**
 * Finds stale revisions. A change must have a higher revision than every response that arrived before its call began. A
 * read must have at least the same revision.
 */
function* tooOld(calls: readonly RevisionedCall[], changes: Changes): Iterable<string> {
  const known: { readonly ended: number; readonly revision: number }[] = [];
  for (const { ended, answer } of calls.toSorted((a, b) => a.ended - b.ended)) {
    if (answer !== undefined) known.push({ ended, revision: Math.max(answer.revision, known.at(-1)?.revision ?? 1) });
  }
  for (const { kind, key, value, began, answer } of calls) {
    // A write without a response may still have taken effect. Its revision is then found by its value in `changes`.
    const revision = answer?.revision ?? changes.revisionOf(value);
    if (revision === undefined) continue;
    const before = lastUpTo(known, began, ({ ended }) => ended, false)?.revision ?? 1;
    const isChange = kind !== 'get' && answer?.changed !== false;
    if (isChange ? revision <= before : revision < before) {
      yield `${kind} ${key} has revision ${revision}, but ${before} was returned before it began`;
    }
  }
}

/** Returns the last of the sorted items whose position is at most `limit`, or less than it if not `inclusive`. */
function lastUpTo<T>(
  items: readonly T[],
  limit: number,
  placeOf: (item: T) => number,
  inclusive = true,
): T | undefined {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    const place = placeOf(items[middle]!);
    if (place < limit || (inclusive && place === limit)) low = middle + 1;
    else high = middle;
  }
  return items[low - 1];
}
