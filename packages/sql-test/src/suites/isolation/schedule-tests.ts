import { parseSchedule, recordSchedule, runSchedule, ScheduleError } from '@tikv-client/sql-schedule';
import type { RunScheduleOptions, ScheduleWarning } from '@tikv-client/sql-schedule';
import { lineAfterWriting, writeAnswers } from '@tikv-client/sql-schedule/internal';
import { SqlError } from '@tikv-client/sql-session';
import { defineTest } from '../../suite/test.js';
import type { Test, TestContext } from '../../suite/test.js';
import { conditionsOf } from './schedule-conditions.js';
import { isExclusive, ScheduleReporter } from './schedule-reporter.js';
import type { ScheduleSource } from './schedule-reporter.js';

export interface ScheduleTestOptions extends ScheduleSource {
  readonly suite: string;
  /** Gets the text with the answers that came where none was written. `isComplete` is false if the run stopped early. */
  readonly rewrite?: Rewrite | undefined;
}

type Rewrite = (text: string, isComplete: boolean) => void;

/** A schedule as tests: as the server is, and under what its lines speak of besides. Throws ScheduleSyntaxError. */
export function scheduleTests(
  id: string,
  text: string,
  { suite, rewrite, ...source }: ScheduleTestOptions,
): readonly Test[] {
  const schedule = parseSchedule(text);
  const title = schedule.title === '' ? id : schedule.title;
  const tags = isExclusive(schedule, source) ? ['exclusive'] : [];
  return conditionsOf(schedule)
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
            await play(t, reporter, text, { ...options, database: t.schema, onCheck: counter(t) });
          else await playAgain(t, reporter, await record(t, reporter, text, rewrite));
        },
      }),
    );
}

/** Answers that change sides one time in ten are found by some thirty plays. */
const mostPlays = 40;
const playingMs = 10_000;

/**
 * Plays what was just written down: where sessions race, other answers come. That takes two of them, one of which waits; anything else is
 * played once.
 */
async function playAgain(t: TestContext, reporter: ScheduleReporter, written: string): Promise<void> {
  const { lines } = parseSchedule(written);
  const waits = lines.some(({ variants }) =>
    variants.some(({ expected }) => expected.some(({ type }) => type === 'waits')),
  );
  const end = t.clock.monotonic() + playingMs;
  await play(t, reporter, written, { database: t.schema, onCheck: counter(t) }, ', played once more');
  for (let plays = 2; waits && plays <= mostPlays && t.clock.monotonic() < end; plays++)
    await inNewSchema(t, `again${plays}`, (database) =>
      play(t, reporter, written, { database }, `, played ${plays} times more`),
    );
}

function counter(t: TestContext): () => void {
  return () => t.expect.holds(true, 'the result is the one that is written');
}

async function record(t: TestContext, reporter: ScheduleReporter, text: string, rewrite: Rewrite): Promise<string> {
  const warnings: ScheduleWarning[] = [];
  const write = (written: string, isComplete: boolean): void => {
    rewrite(written, isComplete);
    reporter.fileWasRewritten();
  };
  try {
    const written = await inNewSchema(t, 'first', (database) =>
      recordSchedule(t.server, text, { ...reporter.options, database, onWarning: (warning) => warnings.push(warning) }),
    );
    write(written, true);
    return written;
  } catch (error) {
    if (!(error instanceof ScheduleError)) throw error;
    const { found, line, text: failed, expected, actual, explanation, sent } = error;
    if (found.length > 0) write(writeAnswers(text, found), false);
    throw reporter.failure({ line: lineAfterWriting(line, found), text: failed, expected, actual, explanation, sent });
  } finally {
    for (const warning of warnings) reporter.warn(warning);
  }
}

/** In a schema beside the test's, as each play needs an empty one. */
async function inNewSchema<Result>(
  t: TestContext,
  name: string,
  work: (database: string) => Promise<Result>,
): Promise<Result> {
  const database = `${t.schema}_${name}`;
  {
    await using connection = await t.server.connect({ name, signal: t.signal });
    // As the test's own is: SHOW CREATE TABLE and comparisons of texts answer the same.
    await connection.query(`CREATE DATABASE ${database} CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`);
  }
  t.afterwards(`DROP DATABASE IF EXISTS ${database}`);
  return work(database);
}

/** Unknown, global and read-only variables. */
const notOfSessions: ReadonlySet<number> = new Set([1193, 1229, 1238]);

/** `when`: for what was just written down, which has to come again: where sessions race, it does not. */
async function play(
  t: TestContext,
  reporter: ScheduleReporter,
  text: string,
  options: RunScheduleOptions,
  when?: string,
): Promise<void> {
  try {
    await runSchedule(t.server, text, {
      ...options,
      ...reporter.options,
      onWarning: (warning) => reporter.warn(warning),
    });
  } catch (error) {
    if (error instanceof SqlError && notOfSessions.has(error.errno) && error.statement.startsWith('SET SESSION '))
      t.skip(`${t.server.product} lets no session say ${error.statement}: ${error.serverMessage}`);
    if (!(error instanceof ScheduleError)) throw error;
    const advice = `${when} (where sessions race, write: => ${error.expected} or ${error.actual})`;
    throw reporter.failure(error, when === undefined ? '' : advice);
  }
}
