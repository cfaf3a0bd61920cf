import { parseSchedule, runSchedule, ScheduleError } from '@tikv-client/sql-schedule';
import type { ResultDetails, RunScheduleOptions, Schedule, ScheduleWarning } from '@tikv-client/sql-schedule';
import { lineAfterWriting, pinCollation, recordParsedSchedule, writeAnswers } from '@tikv-client/sql-schedule/internal';
import { SqlError } from '@tikv-client/sql-session';
import { defineTest } from '../../suite/test.js';
import type { Test, TestContext } from '../../suite/test.js';
import { conditionsOf } from './schedule-conditions.js';
import { isExclusive, ScheduleReporter } from './schedule-reporter.js';
import type { ScheduleSource } from './schedule-reporter.js';

export interface ScheduleTestOptions extends ScheduleSource {
  readonly suite: string;
  /** If it sets anything, the schedule runs only under these settings. */
  readonly settings?: Pick<RunScheduleOptions, 'isolation' | 'settings'> | undefined;
  /** The parsed schedule, if the caller already has it. */
  readonly parsed?: Schedule | undefined;
  /**
   * Receives the text with results filled in for lines that had none. `isComplete` is false if the run stopped early.
   */
  readonly rewrite?: Rewrite | undefined;
  /** Called before `rewrite` with the same arguments, and also if the run stopped before it had a result to write. */
  readonly onRecorded?: ((text: string, isComplete: boolean, details: readonly ResultDetails[]) => void) | undefined;
}

type Rewrite = (text: string, isComplete: boolean) => void;

/**
 * Creates a schedule's tests: one with the server's defaults, and one for each combination of isolation level and
 * settings that a `when` clause names. Throws ScheduleSyntaxError.
 */
export function scheduleTests(
  id: string,
  text: string,
  { suite, rewrite, onRecorded, parsed, settings = {}, ...source }: ScheduleTestOptions,
): readonly Test[] {
  const schedule = parsed ?? parseSchedule(text);
  const title = schedule.title === '' ? id : schedule.title;
  const tags = isExclusive(schedule, source) ? ['exclusive'] : [];
  const conditions =
    Object.keys(settings).length > 0 ? [{ suffix: '', needs: [], options: settings }] : conditionsOf(schedule);
  return conditions
    .filter(({ suffix }) => rewrite === undefined || suffix === '')
    .map(({ suffix, needs, options }) =>
      defineTest({
        id: `${id}${suffix}`,
        suite,
        title: suffix === '' ? title : `${title} (${suffix.slice(1)})`,
        tags,
        needs: [...schedule.needs, ...needs],
        run: async (t) => {
          const reporter = new ScheduleReporter(t, source);
          if (rewrite === undefined)
            await runOnce(t, reporter, schedule, { ...options, database: t.schema, onCheck: counter(t) });
          else await rerun(t, reporter, parseSchedule(await record(t, reporter, text, schedule, rewrite, onRecorded)));
        },
      }),
    );
}

/**
 * The limit on reruns. It takes about 30 runs to detect, with 95% probability, a result that differs in one run of ten.
 */
const maxReruns = 40;
const playingMs = 10_000;

/**
 * Reruns a schedule that was just recorded, to detect results that depend on a race. A race is possible only if a
 * session waits for a lock, so a schedule with a wait is rerun many times, and any other schedule once. The test's
 * timeout restarts for each run.
 */
async function rerun(t: TestContext, reporter: ScheduleReporter, written: Schedule): Promise<void> {
  const waits = written.lines.some(({ variants }) =>
    variants.some(({ expected }) => expected.some(({ type }) => type === 'waits')),
  );
  const end = t.clock.monotonic() + playingMs;
  t.restartTimeout();
  await runOnce(t, reporter, written, { database: t.schema, onCheck: counter(t) }, ', on a rerun');
  for (let runs = 2; waits && runs <= maxReruns && t.clock.monotonic() < end; runs++) {
    t.restartTimeout();
    await inNewSchema(t, `again${runs}`, (database) =>
      runOnce(t, reporter, written, { database }, `, on rerun ${runs}`),
    );
  }
}

function counter(t: TestContext): () => void {
  return () => t.expect.holds(true, 'the result matches the schedule');
}

async function record(
  t: TestContext,
  reporter: ScheduleReporter,
  source: string,
  schedule: Schedule,
  rewrite: Rewrite,
  onRecorded: ScheduleTestOptions['onRecorded'],
): Promise<string> {
  const { text, parsed } = await pinCollation(t.server, source, schedule, t.signal);
  const warnings: ScheduleWarning[] = [];
  const details: ResultDetails[] = [];
  const write = (written: string, isComplete: boolean): void => {
    onRecorded?.(written, isComplete, details);
    rewrite(written, isComplete);
    reporter.fileWasRewritten();
  };
  try {
    const written = await inNewSchema(t, 'first', (database) =>
      recordParsedSchedule(t.server, text, parsed, {
        ...reporter.options,
        database,
        onResult: (one) => details.push(one),
        onWarning: (warning) => warnings.push(warning),
      }),
    );
    write(written, true);
    return written;
  } catch (error) {
    if (!(error instanceof ScheduleError)) throw error;
    const { found, line, text: failed, expected, actual, explanation, sent } = error;
    if (found.length > 0) write(writeAnswers(text, found), false);
    else onRecorded?.(text, false, details);
    throw reporter.failure({ line: lineAfterWriting(line, found), text: failed, expected, actual, explanation, sent });
  } finally {
    for (const warning of warnings) reporter.warn(warning);
  }
}

/** Runs `work` in a new schema, because each run needs an empty one. */
async function inNewSchema<Result>(
  t: TestContext,
  name: string,
  work: (database: string) => Promise<Result>,
): Promise<Result> {
  const database = `${t.schema}_${name}`;
  {
    await using connection = await t.server.connect({ name, signal: t.signal });
    // Match the test's own schema, so that SHOW CREATE TABLE and string comparisons give the same results.
    await connection.query(`CREATE DATABASE ${database} CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`);
  }
  t.afterwards(`DROP DATABASE IF EXISTS ${database}`);
  return work(database);
}

/** The error numbers for an unknown, a global and a read-only variable. */
const notOfSessions: ReadonlySet<number> = new Set([1193, 1229, 1238]);

/** Runs a schedule once. `when` is set for a rerun of a just-recorded schedule, where a mismatch indicates a race. */
async function runOnce(
  t: TestContext,
  reporter: ScheduleReporter,
  schedule: Schedule,
  options: RunScheduleOptions,
  when?: string,
): Promise<void> {
  try {
    await runSchedule(t.server, schedule, {
      ...options,
      ...reporter.options,
      onWarning: (warning) => reporter.warn(warning),
    });
  } catch (error) {
    if (error instanceof SqlError && notOfSessions.has(error.errno) && error.statement.startsWith('SET SESSION '))
      t.skip(`${t.server.product} does not allow ${error.statement}: ${error.serverMessage}`);
    if (!(error instanceof ScheduleError)) throw error;
    if (when === undefined || error.actual.startsWith('no response')) throw reporter.failure(error, when);
    throw reporter.failure(error, `${when} (if the sessions race, write: => ${error.expected} or ${error.actual})`);
  }
}
