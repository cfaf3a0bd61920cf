// Pasted bug reports often show their statements twice: once as steps to reproduce, and again with output.
import { describeReported } from './describe-reported.js';
import { checkCount } from './limits.js';
import { hasResult, isResult, isSession } from './model.js';
import type { Candidate, Ignored, Reported, Step } from './model.js';
import type { Reject } from './problems.js';
import {
  changesNothing,
  createdTable,
  endsTransaction,
  fingerprint,
  isPlainRead,
  isQuery,
  isVersionQuery,
  verbOf,
} from './sql-shape.js';

export interface Unique {
  readonly steps: readonly Candidate[];
  readonly ignored: readonly Ignored[];
  /** The line numbers of output that was dropped with a repeated statement, and that no remaining step has. */
  readonly unread: readonly number[];
  /** The output of a quoted query that is among the steps more than once. */
  readonly lone: readonly Reported[];
}

/**
 * Keeps each step once, and attaches the output of its repetition. A new step whose session is unknown (`doubt` is
 * set) is kept too, so that the caller can reject it.
 */
export function dropRepetitions(candidates: readonly Candidate[], reject: Reject): Unique {
  // Some issue templates put the results before the steps.
  const hasSteps = candidates.some(({ section, session }) => !isResult(section) && isSession(session));
  const stepsFirst = candidates.toSorted((a, b) => Number(isResult(a.section)) - Number(isResult(b.section)));
  const all = hasSteps ? stepsFirst : candidates;
  const isOneSession = candidates.every(({ session, isNamed }) => !isNamed && session === 'session1');
  const kept: Candidate[] = [];
  const ignored: Ignored[] = [];
  const unread: number[] = [];
  const lone: Reported[] = [];
  const ignore = ({ line, until, sql, reported }: Step, reason: string, known: Step['reported'] = []): void => {
    ignored.push({ line, until, reason });
    const texts = known.map(describeReported);
    for (const one of isVersionQuery(sql) ? [] : reported)
      if (!texts.includes(describeReported(one))) unread.push(one.line);
  };
  const merge = (repeated: readonly Candidate[], places: readonly number[]): void => {
    for (const [at, again] of repeated.entries()) {
      const place = places[at] ?? 0;
      const first = kept[place] as Candidate;
      const [shown, shownAgain] = [first, again].map(({ reported }) => reported.map(describeReported).join());
      if (again.section === 'actual' && shown === shownAgain) kept[place] = { ...first, reported: again.reported };
      else if (!hasResult(first) && again.reported.length > 0) {
        const waited = again.reported.some(({ type }) => type === 'waits') ? [] : first.reported;
        kept[place] = { ...first, reported: [...waited, ...again.reported] };
      }
      ignore(again, `repeats line ${first.line}`, kept[place]?.reported);
    }
  };
  let firstSession = -1;
  let excerpts = 0;
  for (let at = 0; at < all.length;) {
    const next = all[at] as Candidate;
    const whole = firstSession < 0 ? undefined : wholeRepetition(kept, firstSession, all, at, reject);
    if (whole !== undefined) {
      merge(all.slice(at, at + whole.length), whole);
      at += whole.length;
    } else if (isVersionQuery(next.sql) && (next.section === 'version' || next.doubt !== undefined)) {
      ignore(next, 'a query for the version');
      at++;
    } else if (firstSession >= 0 && hasSteps && isResult(next.section)) {
      checkCount('blocks of SQL among its results', ++excerpts, next.line);
      let end = at;
      while (all[end]?.block === next.block) end++;
      const excerpt = all.slice(at, end);
      const places = placesOf(excerpt, kept);
      const quoted = isOneSession && places === undefined ? quotedPart(excerpt, kept) : undefined;
      if (isOneSession && next.section === 'expected')
        for (const one of excerpt) ignore(one, 'SQL among the expected results');
      else if (Array.isArray(places)) merge(excerpt, places);
      else if (quoted !== undefined) {
        merge(quoted.repeated, quoted.places);
        for (const one of quoted.skipped) ignore(one, 'is among quoted steps, but is not a step');
        for (const one of quoted.added) kept.push(one);
      } else if (
        isOneSession &&
        places === 'ambiguous' &&
        excerpt.every(({ sql }) => isQuery(sql)) &&
        endsIn(excerpt, kept)
      )
        for (const one of excerpt) {
          ignore(one, 'quotes one of several equal steps', one.reported);
          for (const reported of one.reported) lone.push({ ...reported, quotes: keyOf(one) });
        }
      else if (places === 'ambiguous') for (const one of excerpt) ignore(one, 'quotes a step, but it is unclear which');
      else if (excerpt.some((one) => !isPlainRead(one.sql) || (one.isNamed && one.section === 'expected')))
        rejectDifference(excerpt, kept, reject);
      else
        for (const one of excerpt) {
          if (one.section === 'actual' && one.doubt === undefined) kept.push(one);
          else ignore(one, 'a query among the results; to run it, move it to the steps and name its session');
        }
      at += excerpt.length;
    } else {
      const waiting = next.doubt === undefined ? placeOfWaiting(kept, next) : -1;
      if (waiting >= 0) {
        merge([next], [waiting]);
        at++;
        continue;
      }
      if (firstSession < 0 && isSession(next.session) && next.session !== 'init') firstSession = kept.length;
      kept.push(next);
      at++;
    }
  }
  return { steps: kept, ignored, unread, lone };
}

const keys = new WeakMap<Step, string>();

/**
 * A step's SQL, normalized for comparison. It is computed on demand, because most of a long setup is never compared.
 */
function keyOf(step: Step): string {
  const key = keys.get(step) ?? fingerprint(step.sql);
  keys.set(step, key);
  return key;
}

function isSame(first: Candidate, again: Candidate | undefined): boolean {
  return (
    again !== undefined &&
    keyOf(first) === keyOf(again) &&
    (!again.isNamed || !isSession(first.session) || first.session === again.session)
  );
}

/**
 * If the statements from `all[at]` on repeat all of `kept`, with or without the setup, returns their indexes in `kept`.
 */
function wholeRepetition(
  kept: readonly Candidate[],
  firstSession: number,
  all: readonly Candidate[],
  at: number,
  reject: Reject,
): number[] | undefined {
  const next = all[at] as Candidate;
  for (const from of new Set([0, firstSession])) {
    if (!isSame(kept[from] as Candidate, next) || all.length - at < kept.length - from) continue;
    const isNewBlock = next.block !== kept.at(-1)?.block;
    if (!isSame(kept.at(-1) as Candidate, all[at + kept.length - from - 1])) continue;
    const original = kept.slice(from);
    if (!original.every((one, place) => isSame(one, all[at + place]))) continue;
    const again = all.slice(at, at + original.length);
    const hasOutput = (steps: readonly Step[]): boolean =>
      steps.some(({ reported }) => reported.some(({ type }) => type !== 'waits'));
    if (
      original.some(({ sql }) => createdTable(sql) !== undefined) ||
      (isNewBlock && next.section !== 'steps' && original.length > 1) ||
      (hasOutput(again) && !hasOutput(original) && original.length > 1)
    )
      return original.map((_, place) => from + place);
    if (isNewBlock && new Set(original.map(({ session }) => session)).size > 1) {
      reject(
        next.line,
        `this block repeats the steps from line ${original[0]?.line}; delete it, or join the blocks to run the steps twice`,
      );
      return original.map((_, place) => from + place);
    }
  }
  return undefined;
}

/**
 * Returns the index of the blocked step that `next` repeats, or -1. Reporters often copy a blocked statement twice:
 * first without its output, and later with it.
 */
function placeOfWaiting(kept: readonly Candidate[], next: Candidate): number {
  if (!next.reported.some(({ type }) => type !== 'waits') || isPlainRead(next.sql)) return -1;
  const place = kept.findLastIndex(({ session }) => session === next.session);
  const first = kept[place];
  if (
    first === undefined ||
    keyOf(first) !== keyOf(next) ||
    place === kept.length - 1 ||
    first.reported.some(({ type }) => type !== 'waits')
  )
    return -1;
  const before = kept.findLast(({ session }, at) => at < place && session === next.session) ?? kept[place - 1];
  return first.reported.length > 0 || (before?.reported.length ?? 0) > 0 ? place : -1;
}

/**
 * Returns the indexes of the steps that an excerpt (a block of SQL in the report's results) quotes. Returns `ambiguous`
 * if the excerpt has several interpretations, and undefined if it does not match steps in their order.
 */
function placesOf(excerpt: readonly Candidate[], kept: readonly Candidate[]): number[] | 'ambiguous' | undefined {
  let place = -1;
  const earliest = excerpt.map((one) => (place = kept.findIndex((step, at) => at > place && isSame(step, one))));
  if (earliest.includes(-1)) return undefined;
  place = kept.length;
  const latest = excerpt
    .toReversed()
    .map((one) => (place = kept.findLastIndex((step, at) => at < place && isSame(step, one))));
  if (latest.toReversed().join() !== earliest.join()) return 'ambiguous';
  // An excerpt that has only queries is ambiguous if later steps may change the data. It could quote the earlier steps
  // with the same text, or be a new read of the final state.
  const later = kept.slice((earliest.at(-1) ?? 0) + 1);
  const isNamed = excerpt.every((one) => one.isNamed);
  const isFinal = later.every(({ sql }) => isPlainRead(sql) || (isNamed && endsTransaction(sql)));
  return isFinal || !excerpt.every(({ sql }) => isPlainRead(sql)) ? earliest : 'ambiguous';
}

function isWrite({ sql }: Step): boolean {
  return !changesNothing(sql) && !/^(?:set|use|execute|prepare)\b/i.test(sql);
}

/** Whether every statement of an excerpt is also among the steps after the last write. */
function endsIn(excerpt: readonly Candidate[], kept: readonly Candidate[]): boolean {
  const final = new Set(kept.slice(kept.findLastIndex(isWrite) + 1).map(keyOf));
  return excerpt.every((one) => final.has(keyOf(one)));
}

interface Continuation {
  /** The statements that quote steps, and the indexes of those steps. */
  readonly repeated: readonly Candidate[];
  readonly places: readonly number[];
  /** The queries and preparations between them that the steps lack. */
  readonly skipped: readonly Candidate[];
  /** The new last steps. */
  readonly added: readonly Candidate[];
}

/**
 * Reads an excerpt that continues the steps of a single session, and may first quote some of them. Returns undefined if
 * it may be a variant of the steps instead, because running both would change the data twice.
 */
function quotedPart(excerpt: readonly Candidate[], kept: readonly Candidate[]): Continuation | undefined {
  const known = new Set(kept.map(keyOf));
  const length = excerpt.findLastIndex((one) => isWrite(one) && known.has(keyOf(one))) + 1;
  const isExtra = (one: Step): boolean =>
    !known.has(keyOf(one)) && (changesNothing(one.sql) || /^(?:use|drop\s+table\s+if)\b/i.test(one.sql));
  const [start, added] = [excerpt.slice(0, length), excerpt.slice(length)];
  const repeated = start.filter((one) => !isExtra(one));
  const places = length === 0 ? [] : placesOf(repeated, kept);
  if (!Array.isArray(places)) return undefined;
  if (length > 0 && kept.slice((places.at(-1) ?? 0) + 1).some(({ sql }) => !changesNothing(sql))) return undefined;
  const lastVerb = length > 0 ? '' : verbOf(kept.findLast(isWrite)?.sql ?? '');
  const tables = new Set(kept.flatMap(({ sql }) => createdTable(sql) ?? []));
  const isVariant = ({ sql }: Step): boolean => verbOf(sql) === lastVerb || tables.has(createdTable(sql) ?? '');
  return added.some(isVariant) ? undefined : { repeated, places, skipped: start.filter(isExtra), added };
}

function rejectDifference(excerpt: readonly Candidate[], kept: readonly Candidate[], reject: Reject): void {
  const unmatched = excerpt.find((one) => !kept.some((step) => isSame(step, one))) ?? (excerpt[0] as Candidate);
  reject(
    unmatched.line,
    'the statements in this section of results differ from the steps above; delete them, or move them to the steps',
  );
}
