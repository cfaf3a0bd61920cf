import { findFailingOrder, parseSchedule, runSchedule, ScheduleError } from '@tikv-client/sql-schedule';
import { orderOf } from '@tikv-client/sql-schedule/internal';
import { ExpectationError } from '../../suite/expectations.js';
import { defineTest } from '../../suite/test.js';
import type { Test } from '../../suite/test.js';
import { isExclusive, ScheduleReporter } from './schedule-reporter.js';
import type { ScheduleSource } from './schedule-reporter.js';

export interface InterleavingTestOptions extends ScheduleSource {
  readonly orders: number;
  /** Gets the smallest schedule that fails. */
  readonly write: (text: string) => void;
}

/** A schedule whose sessions are played in other orders. Throws ScheduleSyntaxError, also where there is nothing to judge by. */
export function interleavingTest(
  id: string,
  text: string,
  { orders, write, ...source }: InterleavingTestOptions,
): Test {
  const schedule = parseSchedule(text);
  orderOf(schedule);
  const { title, needs } = schedule;
  return defineTest({
    id,
    suite: 'schedules',
    title: title === '' ? id : title,
    tags: ['nondeterministic', ...(isExclusive(schedule, source) ? ['exclusive'] : [])],
    needs,
    async run(t) {
      const { server } = t;
      const reporter = new ScheduleReporter(t, source);
      const { options } = reporter;
      const database = `${t.schema}_order`;
      options.onUndo?.(`DROP DATABASE IF EXISTS ${database}`);
      const seed = t.random.below(2 ** 32);
      const { orders: played, failure } = await findFailingOrder(server, text, {
        database,
        orders,
        seed,
        ...options,
      });
      t.note(`${played} ${played === 1 ? 'order' : 'orders'} played`);
      const held = failure === undefined ? played : played - 1;
      for (let order = 1; order <= held; order++) t.expect.holds(true, `the rules hold in order ${order}`);
      if (failure === undefined) return;
      const { rule, expected, actual, inTurn } = failure;
      write(failure.text);
      // Its statements are the last that the test's report has then.
      const again = await runSchedule(server, failure.text, { ...options, database: t.schema }).then(
        () => 'held',
        (error: unknown) => error,
      );
      if (again === 'held') t.note('played once more it held: sessions race, so repeat it (--repeat 100)');
      const when = inTurn ? 'also when one session follows the other' : `in order ${played} of ${orders}`;
      const broken = [...schedule.always, ...schedule.finally].find((line) => line.text === rule);
      const origin = {
        source: broken && { file: source.file, line: reporter.lineOf(broken.number), text: rule },
        sent: again instanceof ScheduleError ? again.sent : undefined,
      };
      throw new ExpectationError(`${rule}, ${when}`, expected, actual, origin);
    },
  });
}
