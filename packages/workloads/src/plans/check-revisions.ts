import type { Value } from '@tikv-client/checkers';
import type { Invariant } from '../workload/invariant.js';
import type { RegisterCall } from './register-call.js';

/** One change of one key, as watches tell it. No run comes near 2^53 revisions. */
export interface Change {
  readonly revision: number;
  readonly key: string;
  /** Null: deleted. */
  readonly value: Value;
}

export interface RevisionedResponse {
  /** Of a change the one that it made, else the newest one that the store knew. */
  readonly revision: number;
  /** What a `get` found, or a refused `compareAndSwap`; null: nothing. */
  readonly found?: Value | undefined;
  /** Whether a `compareAndSwap` or `delete` changed anything. */
  readonly changed?: boolean | undefined;
}

/** One call and what became of it. Without an answer it may or may not have been carried out, even later. */
export interface RevisionedCall extends RegisterCall {
  /** Of a `compareAndSwap`. */
  readonly expected: Value;
  readonly began: number;
  ended: number;
  answer: RevisionedResponse | undefined;
}

const shown = 3;

/**
 * All changes of the registers in the order of their revisions are the truth; each call changes one register, at a revision of its own. Every
 * answer has to fit to the truth at its own revision, and revisions to time: an answer is not older than what was answered before its
 * call began.
 */
export function checkRevisions(truth: readonly Change[], calls: readonly RevisionedCall[]): Invariant {
  const changes = new Changes(truth);
  const findings = [...changes.problems, ...calls.flatMap((call) => problemOf(call, changes) ?? [])];
  findings.push(...sharedRevisions(calls), ...tooOld(calls, changes));
  return {
    name: 'answers fit to revisions, and revisions to time',
    result: findings.length === 0 ? 'held' : 'violated',
    detail: `${truth.length} changes, ${calls.filter(({ answer }) => answer !== undefined).length} answers`,
    findings: findings.slice(0, shown),
  };
}

/** Whether watches have told every change once and in order. `partly`: up to wherever each has come. */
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
      : [`watch ${watch + 1}: ${text(changes[at])} where ${text(truth[at])} belongs, at ${at}`];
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

  /** What a key had at a revision. */
  at(key: string, revision: number): Value {
    return lastUpTo(this.#ofKey.get(key) ?? [], revision, (change) => change.revision)?.value ?? null;
  }

  /** When a value was written, if it was. */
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
    return there === found ? undefined : `${what} found ${found}, and it was ${there}`;
  }
  if (kind === 'delete') {
    if (changed && changes.at(key, revision) !== null) return `${what} was acknowledged, and it is not there`;
    return (before !== null) === changed ? undefined : `${what}: deleted is ${changed}, and it was ${before}`;
  }
  if (!changed) {
    if (before === expected) return `${what} was refused, and it was ${expected} as expected`;
    return before === found ? undefined : `${what} found ${found}, and it was ${before}`;
  }
  if (changes.revisionOf(value) !== revision) return `${what}: ${value} was acknowledged, and it is not there`;
  const isSwap = kind === 'compareAndSwap';
  return isSwap && before !== expected ? `${what} replaced ${before}, and expected ${expected}` : undefined;
}

/** Changes that were acknowledged at one revision. Two deletions of one key need this: the truth may have one of them, and that fits to both. */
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

/** A change has to be newer than all that was answered before its call began, a read as new as that. */
function* tooOld(calls: readonly RevisionedCall[], changes: Changes): Iterable<string> {
  const known: { readonly ended: number; readonly revision: number }[] = [];
  for (const { ended, answer } of calls.toSorted((a, b) => a.ended - b.ended)) {
    if (answer !== undefined) known.push({ ended, revision: Math.max(answer.revision, known.at(-1)?.revision ?? 1) });
  }
  for (const { kind, key, value, began, answer } of calls) {
    // A write that was never answered has its revision in the truth, if it took place.
    const revision = answer?.revision ?? changes.revisionOf(value);
    if (revision === undefined) continue;
    const before = lastUpTo(known, began, ({ ended }) => ended, false)?.revision ?? 1;
    const isChange = kind !== 'get' && answer?.changed !== false;
    if (isChange ? revision <= before : revision < before) {
      yield `${kind} ${key} has revision ${revision}, and ${before} was answered before it began`;
    }
  }
}

/** The last of ascending items whose place is at most `limit`, or below it. */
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
