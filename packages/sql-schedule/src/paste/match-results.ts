// Pairs the results in a pasted bug report with the statements of a run, and compares each pair.
import type { Expectation } from '../syntax/expectation.js';
import type { Executed } from './executed.js';
import { canGive } from './lone-results.js';
import type { Reading, Reported } from './model.js';
import { compareResult, isSameHeader, isSameMessage } from './same-result.js';
import type { Agreement } from './same-result.js';
import { verbOf } from './sql-shape.js';

export interface Match {
  readonly reported: Reported;
  readonly step: Executed;
  readonly actual: Expectation;
  readonly agreement: Agreement;
}

const lockWaitTimeout = 1205;

/** @param isComplete Whether the run reached the end. If not, a statement that waits might have ended later. */
export function matchResults(reading: Reading, steps: readonly Executed[], isComplete: boolean): Match[] {
  const compare = (reported: Reported, step: Executed): Match[] => {
    const isLeftWaiting = isComplete && step.last === undefined;
    const actual = reported.type === 'waits' || isLeftWaiting ? step.first : step.last;
    if (actual === undefined) return [];
    // A statement that still waits at the end would time out, as the reporter's did.
    const timesOut = isLeftWaiting && reported.type === 'error' && reported.code === lockWaitTimeout;
    const agreement = timesOut ? 'same' : compareResult(reported, actual, step.sql, reading);
    return [{ reported, step, actual, agreement }];
  };
  const own = steps.flatMap((step) => step.reported.flatMap((one) => (one.isLone === true ? [] : compare(one, step))));
  const open = steps.filter(({ reported }) => reported.every((one) => one.isLone === true || one.type === 'waits'));
  const lone = steps.flatMap((step) =>
    step.reported.filter((one) => one.isLone === true).map((reported) => ({ reported, step })),
  );
  const found = lone.flatMap(({ reported, step }) => {
    const all = open.filter(({ sql }) => canGive(sql, reported)).flatMap((one) => compare(reported, one));
    const provisional = all.find((one) => one.step === step);
    if (provisional === undefined)
      return all.filter(({ actual, agreement }) => actual.type === 'error' && agreement === 'same').slice(0, 1);
    if (reported.type === 'error') return matchError(provisional, all);
    if (reported.type === 'changed') return matchCount(provisional, all, step === steps.at(-1));
    return matchRows(
      provisional,
      all,
      lone.map((one) => one.reported),
    );
  });
  const hasSameError = found.some(({ reported, agreement }) => reported.type === 'error' && agreement === 'same');
  const checked = found.map((match) => {
    const { reported, agreement } = match;
    if (agreement !== 'different' || (reported.type === 'rows' && reported.columns !== undefined)) return match;
    if (reported.type === 'error' && hasSameError) return unknown(match, 'it may be an alternative to the other error');
    const line = reading.furtherStep;
    return line === undefined ? match : unknown(match, `it may belong to a step that line ${line} describes`);
  });
  return [...own, ...checked].toSorted((a, b) => a.step.index - b.step.index);
}

function unknown(match: Match, reason: string): Match {
  return { ...match, agreement: { unknown: reason } };
}

/**
 * A lone error belongs to the last statement, or to an earlier one that gives the same message. If no statement gives it,
 * the server differs wherever it belongs.
 */
function matchError(provisional: Match, all: readonly Match[]): Match {
  if (provisional.agreement === 'same') return provisional;
  const other = all.findLast(
    ({ reported, actual, agreement }) =>
      agreement === 'same' &&
      (reported.type !== 'error' || actual.type !== 'error' || isSameMessage(reported.message, actual.text) !== false),
  );
  if (other === undefined) return provisional;
  // An earlier statement may fail on purpose, while the bug is that a later one of its kind fails too.
  const later = all.find(
    ({ step, actual }) =>
      step.index > other.step.index && actual.type !== 'error' && verbOf(step.sql) === verbOf(other.step.sql),
  );
  return later === undefined ? other : unknown(other, `it may belong to line ${later.step.line} instead`);
}

/** A lone count of changed rows belongs to the last statement, or else to any write of the kind of the last write. */
function matchCount(provisional: Match, all: readonly Match[], isLast: boolean): Match {
  const verb = verbOf(provisional.step.sql);
  return isLast
    ? provisional
    : unanimous(
        provisional,
        all.filter(({ step }) => verbOf(step.sql) === verb),
      );
}

/** Lone rows belong to a query with their columns. As many grids as there are such queries belong to them in order. */
function matchRows(provisional: Match, all: readonly Match[], lone: readonly Reported[]): Match {
  const headerOf = (one: Reported): readonly string[] | undefined => (one.type === 'rows' ? one.columns : undefined);
  const header = headerOf(provisional.reported);
  const fitting = all.filter(({ step: { columns, last } }) => {
    if (last?.type !== 'rows') return last?.type === 'error' || last === undefined;
    return header === undefined || columns === undefined || isSameHeader(header, columns);
  });
  const isKind = (one: Reported): boolean =>
    header === undefined ? one.type === 'rows' || one.type === 'count' : isSameHeader(header, headerOf(one) ?? []);
  const alike = lone.filter(isKind);
  const inOrder = alike.length === fitting.length ? fitting[alike.indexOf(provisional.reported)] : undefined;
  if (inOrder !== undefined) return inOrder;
  const last = fitting.at(-1);
  if (last === undefined) return unknown(provisional, 'no query has its columns');
  if (alike.length > fitting.length) return unknown(last, 'the report has more such results than queries');
  // A report ends with the faulty query, or with a control that does not give the faulty rows.
  const isFinal = header !== undefined && provisional.reported === alike.at(-1) && last.agreement === 'same';
  return isFinal ? last : unanimous(last, fitting);
}

/** Accepts a match only if the outcome is the same for every statement that the result may belong to. */
function unanimous(match: Match, candidates: readonly Match[]): Match {
  const other = candidates.find(({ agreement }) => agreement !== match.agreement);
  return other === undefined || typeof match.agreement === 'object'
    ? match
    : unknown(match, `it may belong to line ${other.step.line} instead`);
}
