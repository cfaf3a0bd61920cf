import type { OrderEvent } from '@tikv-client/sql-schedule/internal';
import { SqlError } from '@tikv-client/sql-session';
import type { SqlValue, StepOutcome } from '@tikv-client/sql-session';
import { describeAnswer } from '../suite/answer.js';
import type { OrderGroup } from '../suite/result.js';
import { withoutClock } from './clock-values.js';
import { volatile } from './compare-runs.js';

/** An event, with the parts of its result that are compared. */
export interface Observation extends OrderEvent {
  /** The kind of result: `waits`, `succeeds`, or an error with its number. */
  readonly kind: string;
  /** Equal for results that count as equal. */
  readonly fingerprint: string;
  /** Whether the result depends on the time or the connection, so that a schedule cannot expect it. */
  readonly isVolatile: boolean;
}

/** One run of an order on each server. */
export type Round = readonly [readonly Observation[], readonly Observation[]];

/** The step at which two servers first disagree. */
export interface Disagreement {
  readonly verdict: OrderGroup['verdict'];
  /** The index of the step among a run's observations. */
  readonly at: number;
  /** Equal for the orders of one group. */
  readonly key: string;
}

const connectionClosed = 2006;
const connectionLost = 2013;

/** Applies the rules of `compareRuns` to an event that happened at about `now`, in milliseconds since the Unix epoch. */
export function observe(event: OrderEvent, now: number): Observation {
  const { outcome, text } = event;
  if (outcome === undefined) return { ...event, kind: 'waits', fingerprint: 'waits', isVolatile: false };
  if (!outcome.ok) {
    const errno = outcome.error instanceof SqlError ? outcome.error.errno : 0;
    // Which of these two the client reports depends only on when it notices the closed socket.
    const kind = `error ${errno === connectionClosed ? connectionLost : errno}`;
    return { ...event, kind, fingerprint: kind, isVolatile: false };
  }
  if (outcome.result.columns.length > 0 && volatile.test(text))
    return { ...event, kind: 'succeeds', fingerprint: 'volatile', isVolatile: true };
  const timeless = (value: SqlValue): SqlValue =>
    typeof value === 'string' ? (withoutClock(value, now) ?? value) : value;
  const rows = outcome.result.rows.map((row) =>
    Object.fromEntries(Object.entries(row).map(([column, value]) => [column, timeless(value)])),
  );
  const compared: StepOutcome = { ok: true, result: { ...outcome.result, rows } };
  const { fingerprint = '' } = describeAnswer(text, compared, false);
  return { ...event, kind: 'succeeds', fingerprint, isVolatile: withoutClock(event.result, now) !== undefined };
}

/**
 * Finds the first step at which each server repeats its own result in all rounds, and the two results differ. If there
 * is none, returns the first step whose result varies, if any.
 */
export function compareRounds(rounds: readonly Round[]): Disagreement | undefined {
  const [first = []] = rounds[0] ?? [];
  let varying: Disagreement | undefined;
  for (const [at, { text, isLate, line }] of first.entries()) {
    const step = JSON.stringify([line?.number, text, isLate]);
    const varies: Disagreement = { verdict: 'varies', at, key: step };
    const here = (side: 0 | 1): readonly Observation[] =>
      rounds.flatMap((round) => round[side][at] ?? []).filter((one) => one.text === text && one.line === line);
    const [ours, theirs] = [here(0), here(1)];
    // After a wait that varies, the runs send their lines in different orders.
    if (ours.length + theirs.length < 2 * rounds.length) return varying ?? varies;
    if (isSteady([...ours, ...theirs], 'fingerprint')) continue;
    const [one, other] = [ours[0]!, theirs[0]!];
    const part = one.kind === other.kind ? 'fingerprint' : 'kind';
    if (isSteady(ours, part) && isSteady(theirs, part)) {
      const isInferred = [ours, theirs].some((side) => side.every(maybeSlow));
      const verdict = isInferred ? 'unconfirmed' : 'differs';
      return { verdict, at, key: `${verdict} ${step} ${one.kind} ${other.kind}` };
    }
    varying ??= varies;
  }
  return varying;
}

/** Whether a statement was only seen not to respond: its wait was inferred, or the client's timeout killed it. */
function maybeSlow({ wait, outcome }: Observation): boolean {
  if (outcome?.ok !== false) return wait?.kind === 'unknown';
  return outcome.error instanceof SqlError && outcome.error.serverMessage.startsWith('no response within');
}

/** Whether the observations agree in this part. */
export function isSteady(observations: readonly (Observation | undefined)[], part: 'kind' | 'fingerprint'): boolean {
  return observations.every((one) => one?.[part] === observations[0]?.[part]);
}
