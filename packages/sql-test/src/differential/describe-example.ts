import type { Schedule } from '@tikv-client/sql-schedule';
import { describeOutcome, describeValue, writeEvent, writeOrder } from '@tikv-client/sql-schedule/internal';
import type { Order, OrderEvent } from '@tikv-client/sql-schedule/internal';
import type { SqlResult } from '@tikv-client/sql-session';
import type { OrderGroup } from '../suite/result.js';
import { describeAnswer, warned } from '../suite/answer.js';
import { shorten } from '../suite/show.js';
import type { Disagreement } from './compare-order.js';
import type { Round } from './observe.js';
import type { Outage } from './outage.js';

const maxTextLength = 300;
const maxAlternatives = 3;

/** An order in which two servers disagree, with the runs that show it. */
export interface Example extends Disagreement {
  readonly order: Order;
  readonly rounds: readonly Round[];
}

/** For each server, whether it chose a deadlock's victim at the disagreement, before the next line was sent. */
export function deadlocksAt({ rounds, at }: Example): boolean[] {
  return rounds[0]!.map((run) => {
    const next = run.findIndex(({ isLate }, place) => place > at && !isLate);
    return run.slice(at, next < 0 ? undefined : next).some(({ kind }) => kind === 'error 1213');
  });
}

export function categoryOf(example: Example): NonNullable<OrderGroup['category']> {
  const kinds = example.rounds[0]!.map((run) => run[example.at]?.kind);
  if (kinds.every((kind) => kind === 'succeeds')) return 'data';
  return kinds.includes('waits') && !deadlocksAt(example).includes(true) ? 'wait' : 'error';
}

/** The steps up to the disagreement, each with its result on both servers. A result that varies lists alternatives. */
export function sideBySide({ rounds, at }: Example): OrderGroup['example'] {
  return rounds[0]![0].slice(0, at + 1).flatMap(({ text, session, isLate, wait }, place) => {
    const isUneventful = session === undefined || (isLate && wait !== undefined);
    if (place < at && isUneventful) return [];
    const resultOn = (side: 0 | 1): string => {
      const results = rounds.map((round) => {
        const one = round[side][place];
        return one?.text === text ? resultOf(one, place === at ? round[1 - side]![place] : undefined) : 'not reached';
      });
      const distinct = [...new Set(results)];
      return [...distinct.slice(0, maxAlternatives), ...(distinct.length > maxAlternatives ? ['…'] : [])].join(' or ');
    };
    const step = shorten(text, maxTextLength);
    return [{ step: isLate ? `${step} (after its wait)` : step, results: [resultOn(0), resultOn(1)] as const }];
  });
}

/** Formats a result. If it is long, the rows that `other` has too are left out, so that the difference is visible. */
function resultOf({ text, outcome, result, isLate, captures }: OrderEvent, other?: OrderEvent): string {
  if (outcome === undefined) return isLate ? `still ${result}` : result;
  // `result` has the schedule's names for its schemas, but neither captured values nor the number of warnings.
  if (!outcome.ok || outcome.result.columns.length === 0 || captures === true)
    return describeAnswer(text, outcome, false).answer ?? '';
  const shown =
    result.length <= maxTextLength || other?.outcome?.ok !== true
      ? shorten(result, maxTextLength)
      : differingRows(outcome.result, other.outcome.result);
  const more = (outcome.result.moreResults ?? []).map((set) =>
    shorten(describeOutcome({ ok: true, result: { ...outcome.result, ...set } }), maxTextLength),
  );
  return `${[shown, ...more].join('; then ')}${warned(outcome.result.warnings)}`;
}

function differingRows(ours: SqlResult, theirs: SqlResult): string {
  const describe = (rows: SqlResult['rows']): string =>
    shorten(describeOutcome({ ok: true, result: { ...ours, rows } }), maxTextLength);
  const keys = theirs.rows.map(keyOf);
  const unmatched = new Map<string, number>();
  for (const key of keys) unmatched.set(key, (unmatched.get(key) ?? 0) + 1);
  const rows = ours.rows.filter((row) => {
    const key = keyOf(row);
    const count = unmatched.get(key) ?? 0;
    unmatched.set(key, count - 1);
    return count <= 0;
  });
  const common = `${ours.rows.length - rows.length} rows that both have`;
  if (rows.length > 0) return `${describe(rows)}, and ${common}`;
  const moved = ours.rows.length === keys.length ? ours.rows.findIndex((row, at) => keyOf(row) !== keys[at]) : -1;
  return moved < 0 ? common : `from row ${moved + 1} of ${keys.length}: ${describe(ours.rows.slice(moved))}`;
}

function keyOf(row: SqlResult['rows'][number]): string {
  return Object.values(row).map(describeValue).join(', ');
}

/** Writes an example as a schedule that passes on the first server. A comment gives the other server's result. */
export function writeExample(schedule: Schedule, { order, rounds, at }: Example, otherServer: string): string {
  const [ours, theirs] = rounds[0]!;
  const lines = ours.flatMap((event, place) => {
    const { text, session, outcome, isLate, isVolatile, captures } = event;
    if (session === undefined && place !== at) return [];
    // Before the difference, the schedule must pass on both servers, whatever their row order or JSON spacing.
    const runs = place < at ? rounds.flat() : rounds.map(([run]) => run);
    const repeats = runs.every((run) => run[place]?.result === event.result);
    const isOpen = outcome?.ok === true && captures !== true && (isVolatile || !repeats);
    if (place !== at) return writeEvent(isOpen ? { ...event, result: 'done' } : event);
    const comment = `# On ${otherServer}, ${session === undefined ? 'this query' : session} gets: ${resultOf(theirs[at]!, event)}`;
    if (isLate && outcome === undefined) return [comment];
    const result = isOpen ? 'done' : captures === true ? describeOutcome(outcome!) : event.result;
    return [comment, `${isLate ? `${session}:` : text} => ${result}`];
  });
  return writeOrder(schedule, order, lines);
}

/** Describes a crash or a hang by the lines that the server had received. */
export function describeOutage({ verdict, side, message, schedule, order, events, step }: Outage): OrderGroup {
  const row = (text: string, result: string): OrderGroup['example'][number] => ({
    step: shorten(text, maxTextLength),
    results: side === 0 ? [result, ''] : ['', result],
  });
  const sent = events.filter(({ session }) => session !== undefined);
  const isInSetup = order.setup.some(({ text }) => text === step);
  const lines = [
    ...sent.flatMap((event) =>
      writeEvent(event.outcome?.ok === true && event.captures !== true ? { ...event, result: 'done' } : event),
    ),
    `# ${message}, ${isInSetup ? 'during the setup' : 'during or after this line'}`,
    `${isInSetup ? order.lines[0]?.text : step} => done`,
  ];
  const last = row(
    step ?? 'connecting and creating the schema',
    verdict === 'crash' ? 'connections lost' : 'no response',
  );
  return {
    verdict,
    step: last.step,
    orders: 1,
    example: [...sent.filter(({ isLate }) => !isLate).map((event) => row(event.text, resultOf(event))), last],
    schedule: step === undefined ? undefined : writeOrder(schedule, order, lines),
  };
}

/** Whether `describeOutage` wrote this schedule, in this release or an earlier one. */
export function showsOutage(schedule: string): boolean {
  return /^# .+, during (?:the setup|or after this line)$/m.test(schedule);
}
