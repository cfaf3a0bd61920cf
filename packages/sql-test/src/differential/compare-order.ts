import { isStatementTimeout } from '@tikv-client/sql-session/internal';
import type { Observation, ResultSet, Round } from './observe.js';

/** The step at which two servers first disagree. */
export interface Disagreement {
  readonly verdict: 'differs' | 'varies' | 'unconfirmed';
  /** The index of the step among a run's observations. */
  readonly at: number;
}

/** `differs` means that each server repeated its own result, and that the two results differ. */
type Agreement = 'same' | 'differs' | 'varies';

/** Something that was seen in each round, for each server. */
type Samples<Item> = readonly [readonly Item[], readonly Item[]];

/** Finds the first step that differs. If there is none, returns the first step whose result varies, if any. */
export function compareRounds(rounds: readonly Round[]): Disagreement | undefined {
  const [first = []] = rounds[0] ?? [];
  let varying: Disagreement | undefined;
  for (const [at, { text, line }] of first.entries()) {
    const here = (side: 0 | 1): readonly Observation[] =>
      rounds.flatMap((round) => round[side][at] ?? []).filter((one) => one.text === text && one.line === line);
    const samples = [here(0), here(1)] as const;
    // After a wait that varies, the runs send their lines in different orders.
    if (samples.flat().length < 2 * rounds.length) return varying ?? { verdict: 'varies', at };
    const agreement = compareStep(samples);
    if (agreement === 'differs')
      return { verdict: samples.some((side) => side.every(maybeSlow)) ? 'unconfirmed' : 'differs', at };
    if (agreement === 'varies') varying ??= { verdict: 'varies', at };
  }
  return varying;
}

export function compareStep(samples: Samples<Observation>): Agreement {
  if (samples.flat().some(({ kind }) => kind === 'skipped')) return 'same';
  const outline = compareBy(samples, ({ kind, sets }) => [kind, sets.map(({ width }) => width)]);
  if (outline !== 'same') return outline;
  const [ours, theirs] = samples;
  const all = new Set(
    ours[0]!.sets.map((_, at) => compareSets([ours.map(({ sets }) => sets[at]!), theirs.map(({ sets }) => sets[at]!)])),
  );
  return all.has('differs') ? 'differs' : all.has('varies') ? 'varies' : 'same';
}

/** A value that varies hides neither the number of rows, nor the other columns, nor the other rows. */
function compareSets(samples: Samples<ResultSet>): Agreement {
  const compareColumns = (columns: readonly number[]): Agreement =>
    compareBy(samples, (set) => project(set, columns).toSorted());
  const { width, sortColumns } = samples[0][0]!;
  const columns = Array.from({ length: width }, (_, at) => at);
  const content = compareColumns(columns);
  // Rows with equal sort keys may come in any order, and the collation may ignore case.
  const order = compareBy(samples, (set) => project(set, sortColumns).map((key) => key.toLowerCase()));
  if (content === 'same' || order === 'differs') return order;
  if (compareColumns(columns.filter((at) => compareColumns([at]) !== 'varies')) === 'differs') return 'differs';
  const [ours = [], theirs = []] = samples.map((side) => side.map((set) => new Set(project(set, columns))));
  return hasOwnRow(ours, theirs) && hasOwnRow(theirs, ours) ? 'differs' : content;
}

/** Whether one server returned a row in every round that the other never returned. */
function hasOwnRow(ours: readonly ReadonlySet<string>[], theirs: readonly ReadonlySet<string>[]): boolean {
  return [...ours[0]!].some((row) => ours.every((rows) => rows.has(row)) && !theirs.some((rows) => rows.has(row)));
}

function project({ rows }: ResultSet, columns: readonly number[]): string[] {
  return rows.map((row) => columns.map((at) => row[at]).join());
}

function compareBy<Item>(samples: Samples<Item>, partOf: (item: Item) => unknown): Agreement {
  const [ours = [], theirs = []] = samples.map((side) => [...new Set(side.map((one) => JSON.stringify(partOf(one))))]);
  if (ours.length > 1 || theirs.length > 1) return 'varies';
  return ours[0] === theirs[0] ? 'same' : 'differs';
}

/** Whether a statement was only seen not to respond: its wait was inferred, or the client's timeout killed it. */
export function maybeSlow({ wait, outcome }: Observation): boolean {
  if (outcome?.ok !== false) return wait?.kind === 'unknown';
  return isStatementTimeout(outcome.error);
}
