import type { StatementRecord, TestResult } from '../suite/result.js';
import { withoutRunTag } from '../suite/schema-name.js';
import { withoutClock } from './clock-values.js';

/** One of two runs that are compared. */
export interface ComparedRun {
  /** What it ran on, with its version. */
  readonly server: string;
  /** A test may be here several times: then it is known which of its answers vary. */
  readonly tests: readonly TestResult[];
  /** Further rounds, which tell what varies; their verdicts do not count. */
  readonly again?: readonly TestResult[] | undefined;
}

/** What changed between two runs of the same tests, one before and one after an upgrade say: plain data. */
export interface RunComparison {
  readonly before: string;
  readonly now: string;
  /** Whether there is anything in the next three. */
  readonly changed: boolean;
  /** In the order of the run before. */
  readonly changes: readonly TestChange[];
  /** Ids of tests that only the run before has. */
  readonly gone: readonly string[];
  /** Ids of tests that only the later run has. */
  readonly added: readonly string[];
  /** Ids of tests with answers that are new in each run: those are not compared, their verdicts are. */
  readonly varying: readonly string[];
  /** Tests that both have. */
  readonly tests: number;
  /** Answers of theirs that could be compared. */
  readonly answers: number;
}

export interface TestChange {
  readonly id: string;
  readonly title: string;
  /** `passed`, or `failed` and `skipped` with the reason, where the two are not the same. */
  readonly verdicts?: readonly [before: string, now: string] | undefined;
  readonly answers: readonly ResultChange[];
}

/** A statement of a test that is answered otherwise, in the notation of schedules. */
export interface ResultChange {
  readonly session: string;
  readonly statement: string;
  readonly before: string;
  /** What no run before was answered. */
  readonly now: string;
  /** How many of the later runs were answered what no run before was; absent if all were. */
  readonly share?: { readonly runs: number; readonly of: number } | undefined;
}

/** Who asks for such things gets another answer each time, or wants to know the version. */
const volatile =
  /\b(?:connection_id|now|sysdate|curdate|current_date|utc_date|curtime|current_time|current_timestamp|localtime|localtimestamp|utc_time|utc_timestamp|unix_timestamp|uuid|uuid_short|rand|version)\s*\(|\bcurrent_(?:date|time|timestamp)\b|@@(?:global\.)?(?:version|hostname|port|server_uuid|pseudo_thread_id|timestamp)|\bprocesslist\b/i;

/** Compares verdicts, and the answers to the same statement of the same session; what a test asks only one of the servers has nothing to be compared with. */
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

/** Whether its answers are compared: where sessions race by design they are not. */
export function isSteady({ tags }: Pick<TestResult, 'tags'>): boolean {
  return !tags.includes('nondeterministic');
}

/** A test that ran several times has failed if it did once. */
function verdictOf(rounds: readonly TestResult[]): { readonly outcome: string; readonly text: string } {
  const worst = rounds.find(({ outcome }) => outcome === 'failed') ?? rounds[0];
  const { outcome = 'skipped', reason } = worst ?? {};
  return { outcome, text: reason === undefined ? outcome : `${outcome}: ${withoutRunTag(reason)}` };
}

/** The same statement, asked once or several times in a row, with what came. */
interface Asked {
  readonly session: string;
  readonly statement: string;
  readonly answers: readonly Answer[];
}

interface Answer {
  readonly fingerprint: string;
  readonly told: string;
  /** What is told, without the times in it; undefined where there are none, or not all of the answer is told. */
  readonly timeless: string | undefined;
}

function compareAnswers(
  before: readonly TestResult[],
  now: readonly TestResult[],
): { readonly changed: readonly ResultChange[]; readonly same: number; readonly varying: number } {
  const [old, fresh] = [questionsOf(before), questionsOf(now)];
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
      changed.push({ ...pick(one), before: told(one), now: told(other), ...share });
    }
  }
  return { changed, ...counts };
}

/**
 * Numbers that a server draws, say: none came twice before, and now it is not one and the same. A race between a few answers is
 * something else, and explains no further one. Given are answers of which none came both before and now.
 */
function isNewEachRun(before: readonly Asked[], now: readonly Asked[]): boolean {
  const cameTwice = before.some((one, at) => before.slice(at + 1).some((other) => isSame(one, other)));
  const [first, ...rest] = now;
  return !cameTwice && (rest.length === 0 ? before.length > 1 : rest.some((each) => !isSame(each, first)));
}

/** By session, text and how often it was asked before: where a test asks one server something more, the rest still finds its match. */
function questionsOf(rounds: readonly TestResult[]): ReadonlyMap<string, readonly Asked[]> {
  const found = new Map<string, Asked[]>();
  for (const { statements, startedAt } of rounds) {
    const seen = new Map<string, number>();
    for (const asked of inARow(statements, startedAt)) {
      const text = JSON.stringify([asked.session, asked.statement]);
      const times = (seen.get(text) ?? 0) + 1;
      seen.set(text, times);
      const key = `${times} ${text}`;
      found.set(key, [...(found.get(key) ?? []), asked]);
    }
  }
  return found;
}

function inARow(statements: readonly StatementRecord[], startedAt: number): readonly Asked[] {
  const asked: { session: string; statement: string; answers: Answer[] }[] = [];
  const latest = new Map<string, (typeof asked)[number]>();
  for (const record of statements) {
    const { fingerprint, answer = '' } = record;
    if (fingerprint === undefined || (record.rows !== undefined && volatile.test(record.statement))) continue;
    const statement = withoutRunTag(record.statement);
    const text = withoutRunTag(answer);
    const timeless = answer.includes('…') ? undefined : withoutClock(text, startedAt + record.startedMs);
    const given = { fingerprint, told: text, timeless };
    const before = latest.get(record.session);
    if (before?.statement === statement) before.answers.push(given);
    else {
      const next = { session: record.session, statement, answers: [given] };
      asked.push(next);
      latest.set(record.session, next);
    }
  }
  return asked;
}

/** Who asks until an answer fits asks more often one time than the other: then the last answer counts. */
function isSame({ answers }: Asked, other: Asked | undefined): boolean {
  const others = other?.answers ?? [];
  return answers.length === others.length
    ? answers.every((answer, at) => isSameAnswer(answer, others[at]))
    : isSameAnswer(answers.at(-1), others.at(-1));
}

function isSameAnswer(one: Answer | undefined, other: Answer | undefined): boolean {
  if (one === undefined || other === undefined) return false;
  return one.fingerprint === other.fingerprint || (one.timeless !== undefined && one.timeless === other.timeless);
}

function pick({ session, statement }: Asked): Pick<Asked, 'session' | 'statement'> {
  return { session, statement };
}

function told({ answers }: Asked): string {
  return answers.map((answer) => answer.told).join('; then ');
}
