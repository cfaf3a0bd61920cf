import type { StatementRecord, TestResult } from '../suite/result.js';
import { withoutRunTag } from '../suite/schema-name.js';
import { withoutClock } from './clock-values.js';

/** One of the two runs in a comparison. */
export interface ComparedRun {
  /** The server and its version. */
  readonly server: string;
  /** The results. A test that appears several times reveals which of its results vary. */
  readonly tests: readonly TestResult[];
  /**
   * Results of extra repetitions, which are used only to tell varying results from changed ones. Whether they passed or
   * failed is ignored.
   */
  readonly again?: readonly TestResult[] | undefined;
}

/** The differences between two runs of the same tests, for example before and after an upgrade. */
export interface RunComparison {
  /** The server of the earlier run. */
  readonly before: string;
  /** The server of the later run. */
  readonly now: string;
  /** Whether `changes`, `gone` or `added` is non-empty. */
  readonly changed: boolean;
  /** The tests that changed, in the order of the earlier run. */
  readonly changes: readonly TestChange[];
  /** The ids of tests that are only in the earlier run. */
  readonly gone: readonly string[];
  /** The ids of tests that are only in the later run. */
  readonly added: readonly string[];
  /**
   * The ids of tests that are tagged `nondeterministic` or have results that differ in every run. Those results are not
   * compared, but the outcomes are.
   */
  readonly varying: readonly string[];
  /** The number of tests in both runs. */
  readonly tests: number;
  /** The number of statement results that were compared. */
  readonly answers: number;
}

/** The differences in one test. */
export interface TestChange {
  /** The test's id. */
  readonly id: string;
  /** The test's title. */
  readonly title: string;
  /** Both outcomes, if they differ. `failed` and `skipped` include the reason. */
  readonly verdicts?: readonly [before: string, now: string] | undefined;
  /** The statements whose results changed. */
  readonly answers: readonly ResultChange[];
}

/** A statement whose result changed. Results are written as in a schedule file, such as `1 changed` or `error 1062`. */
export interface ResultChange {
  /** The session that sent the statement. */
  readonly session: string;
  /** The SQL text. */
  readonly statement: string;
  /** The result in the earlier run. */
  readonly before: string;
  /** A result in the later run that no repetition of the earlier run had. */
  readonly now: string;
  /** How many of the later run's repetitions had a new result, and out of how many. Absent if all did. */
  readonly share?: { readonly runs: number; readonly of: number } | undefined;
}

/** Statements whose result differs on every call, or depends on the server's identity. */
export const volatile =
  /\b(?:connection_id|now|sysdate|curdate|current_date|utc_date|curtime|current_time|current_timestamp|localtime|localtimestamp|utc_time|utc_timestamp|unix_timestamp|uuid|uuid_short|rand|version)\s*\(|\bcurrent_(?:date|time|timestamp)\b|@@(?:global\.)?(?:version|hostname|port|server_uuid|pseudo_thread_id|timestamp)|\bprocesslist\b/i;

/**
 * Compares two runs by their outcomes, and by the results of each session's statements. A statement that was sent in
 * only one run is ignored.
 */
export function compareRuns(before: ComparedRun, now: ComparedRun): RunComparison {
  const [old, fresh, again] = [before.tests, now.tests, now.again ?? []].map(byId) as [ById, ById, ById];
  const changes: TestChange[] = [];
  const varying: string[] = [];
  let answers = 0;
  for (const [id, earlier] of old) {
    const later = fresh.get(id);
    const [first] = earlier;
    if (later === undefined || first === undefined) continue;
    const verdicts = [verdictOf(earlier), verdictOf(later)] as const;
    const compared = isSteady(first)
      ? compareAnswers(earlier, [...later, ...(again.get(id) ?? [])])
      : { changed: [], same: 0, varying: 1 };
    answers += compared.same + compared.changed.length;
    if (compared.varying > 0) varying.push(id);
    const isOther = verdicts[0].outcome !== verdicts[1].outcome;
    if (!isOther && compared.changed.length === 0) continue;
    changes.push({
      id,
      title: first.title,
      ...(isOther && { verdicts: [verdicts[0].text, verdicts[1].text] }),
      answers: compared.changed,
    });
  }
  const gone = [...old.keys()].filter((id) => !fresh.has(id));
  const added = [...fresh.keys()].filter((id) => !old.has(id));
  return {
    before: before.server,
    now: now.server,
    changed: changes.length + gone.length + added.length > 0,
    changes,
    gone,
    added,
    varying,
    tests: old.size - gone.length,
    answers,
  };
}

type ById = ReadonlyMap<string, readonly TestResult[]>;

function byId(tests: readonly TestResult[]): ById {
  const found = new Map<string, TestResult[]>();
  for (const test of tests) found.set(test.id, [...(found.get(test.id) ?? []), test]);
  return found;
}

/** Whether a test's statement results are compared. They are not if its sessions race by design. */
export function isSteady({ tags }: Pick<TestResult, 'tags'>): boolean {
  return !tags.includes('nondeterministic');
}

/** A test that ran several times has failed if any round failed. */
function verdictOf(rounds: readonly TestResult[]): { readonly outcome: string; readonly text: string } {
  const worst = rounds.find(({ outcome }) => outcome === 'failed') ?? rounds[0];
  const { outcome = 'skipped', reason } = worst ?? {};
  return { outcome, text: reason === undefined ? outcome : `${outcome}: ${withoutRunTag(reason)}` };
}

/** One or more consecutive executions of a statement, with their results. */
interface Execution {
  readonly session: string;
  readonly statement: string;
  readonly answers: readonly Answer[];
}

interface Answer {
  readonly fingerprint: string;
  readonly text: string;
  /** The text with current dates and times replaced by `~`. Undefined if it contains none, or was truncated. */
  readonly timeless: string | undefined;
}

function compareAnswers(
  before: readonly TestResult[],
  now: readonly TestResult[],
): { readonly changed: readonly ResultChange[]; readonly same: number; readonly varying: number } {
  const [old, fresh] = [executionsOf(before), executionsOf(now)];
  const changed: ResultChange[] = [];
  const counts = { same: 0, varying: 0 };
  for (const [key, earlier] of old) {
    const later = fresh.get(key);
    const [one] = earlier;
    if (one === undefined || later === undefined) continue;
    const unseen = later.filter((each) => !earlier.some((known) => isSame(known, each)));
    const [other] = unseen;
    if (other === undefined) counts.same += 1;
    else if (unseen.length === later.length && isNewEachRun(earlier, later)) counts.varying += 1;
    else {
      const share = unseen.length < later.length && { share: { runs: unseen.length, of: later.length } };
      changed.push({ ...pick(one), before: textOf(one), now: textOf(other), ...share });
    }
  }
  return { changed, ...counts };
}

/**
 * Whether a statement returns a new result in each run, like a random number. That requires that no result repeats in
 * `before`, and that the results in `now` are not all equal. If `now` has only one execution, `before` must have
 * several. A race between a few possible results does not qualify. Call it only if `before` and `now` have no result in
 * common.
 */
function isNewEachRun(before: readonly Execution[], now: readonly Execution[]): boolean {
  const cameTwice = before.some((one, at) => before.slice(at + 1).some((other) => isSame(one, other)));
  const [first, ...rest] = now;
  return !cameTwice && (rest.length === 0 ? before.length > 1 : rest.some((each) => !isSame(each, first)));
}

/**
 * Groups statements by session, text and occurrence, so that an extra statement in one run does not misalign the rest.
 */
function executionsOf(rounds: readonly TestResult[]): ReadonlyMap<string, readonly Execution[]> {
  const found = new Map<string, Execution[]>();
  for (const { statements, startedAt } of rounds) {
    const seen = new Map<string, number>();
    for (const execution of inARow(statements, startedAt)) {
      const text = JSON.stringify([execution.session, execution.statement]);
      const times = (seen.get(text) ?? 0) + 1;
      seen.set(text, times);
      const key = `${times} ${text}`;
      found.set(key, [...(found.get(key) ?? []), execution]);
    }
  }
  return found;
}

function inARow(statements: readonly StatementRecord[], startedAt: number): readonly Execution[] {
  const executions: { session: string; statement: string; answers: Answer[] }[] = [];
  const latest = new Map<string, (typeof executions)[number]>();
  for (const record of statements) {
    const { fingerprint, answer = '' } = record;
    if (fingerprint === undefined || (record.rows !== undefined && volatile.test(record.statement))) continue;
    const statement = withoutRunTag(record.statement);
    const text = withoutRunTag(answer);
    const timeless = answer.includes('…') ? undefined : withoutClock(text, startedAt + record.startedMs);
    const given = { fingerprint, text, timeless };
    const before = latest.get(record.session);
    if (before?.statement === statement) before.answers.push(given);
    else {
      const next = { session: record.session, statement, answers: [given] };
      executions.push(next);
      latest.set(record.session, next);
    }
  }
  return executions;
}

/**
 * Whether two executions had the same results. A test that polls repeats a statement a varying number of times, so if
 * the counts differ, only the last results are compared.
 */
function isSame({ answers }: Execution, other: Execution | undefined): boolean {
  const others = other?.answers ?? [];
  return answers.length === others.length
    ? answers.every((answer, at) => isSameAnswer(answer, others[at]))
    : isSameAnswer(answers.at(-1), others.at(-1));
}

function isSameAnswer(one: Answer | undefined, other: Answer | undefined): boolean {
  if (one === undefined || other === undefined) return false;
  return one.fingerprint === other.fingerprint || (one.timeless !== undefined && one.timeless === other.timeless);
}

function pick({ session, statement }: Execution): Pick<Execution, 'session' | 'statement'> {
  return { session, statement };
}

function textOf({ answers }: Execution): string {
  return answers.map((answer) => answer.text).join('; then ');
}
