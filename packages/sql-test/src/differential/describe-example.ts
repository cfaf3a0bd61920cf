import type { Schedule } from '@tikv-client/sql-schedule';
import { describeOutcome, describeValue, writeEvent, writeOrder } from '@tikv-client/sql-schedule/internal';
import type { Order } from '@tikv-client/sql-schedule/internal';
import type { SqlResult } from '@tikv-client/sql-session';
import type { OrderGroup } from '../suite/result.js';
import { describeAnswer } from '../suite/answer.js';
import { shorten } from '../suite/show.js';
import { isSteady } from './compare-order.js';
import type { Disagreement, Observation, Round } from './compare-order.js';

const maxTextLength = 300;
const maxAlternatives = 3;

/** An order in which two servers disagree, with the runs that show it. */
export interface Example extends Disagreement {
  readonly order: Order;
  readonly rounds: readonly Round[];
}

/** The steps up to the disagreement, each with its result on both servers. A result that varies lists alternatives. */
export function sideBySide({ rounds, at }: Example): OrderGroup['example'] {
  return rounds[0]![0].slice(0, at + 1).flatMap(({ text, session, isLate, wait }, place) => {
    const isUneventful = session === undefined || (isLate && wait !== undefined);
    if (place < at && isUneventful) return [];
    const resultOn = (side: 0 | 1): string => {
      const byFingerprint = rounds.map((round) => {
        const one = round[side][place];
        if (one?.text !== text) return ['', 'not reached'] as const;
        return [one.fingerprint, resultOf(one, place === at ? round[1 - side]![place] : undefined)] as const;
      });
      const distinct = [...new Map(byFingerprint).values()];
      return [...distinct.slice(0, maxAlternatives), ...(distinct.length > maxAlternatives ? ['…'] : [])].join(' or ');
    };
    const step = shorten(text, maxTextLength);
    return [{ step: isLate ? `${step} (after its wait)` : step, results: [resultOn(0), resultOn(1)] as const }];
  });
}

/** Formats a result. If it is long, the rows that `other` has too are left out, so that the difference is visible. */
function resultOf({ text, outcome, result, isLate, captures }: Observation, other?: Observation): string {
  if (outcome === undefined) return isLate ? `still ${result}` : result;
  // `result` has the schedule's names for its schemas, but neither captured values nor the number of warnings.
  if (!outcome.ok || outcome.result.columns.length === 0 || captures === true)
    return describeAnswer(text, outcome, false).answer ?? '';
  if (result.length <= maxTextLength || other?.outcome?.ok !== true) return shorten(result, maxTextLength);
  const theirs = new Set(other.outcome.result.rows.map(keyOf));
  const rows = outcome.result.rows.filter((row) => !theirs.has(keyOf(row)));
  const common = `${outcome.result.rows.length - rows.length} rows that both have`;
  if (rows.length === 0) return common;
  return `${shorten(describeOutcome({ ok: true, result: { ...outcome.result, rows } }), maxTextLength)}, and ${common}`;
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
    const repeats = isSteady(
      rounds.map(([run]) => run[place]),
      'fingerprint',
    );
    const isOpen = outcome?.ok === true && captures !== true && (isVolatile || !repeats);
    if (place !== at) return writeEvent(isOpen ? { ...event, result: 'done' } : event);
    const comment = `# On ${otherServer}, ${session === undefined ? 'this query' : session} gets: ${resultOf(theirs[at]!, event)}`;
    if (isLate && outcome === undefined) return [comment];
    const result = isOpen ? 'done' : captures === true ? describeOutcome(outcome!) : event.result;
    return [comment, `${isLate ? `${session}:` : text} => ${result}`];
  });
  return writeOrder(schedule, order, lines);
}
