import { parseSchedule, runSchedule, ScheduleError } from '@tikv-client/sql-schedule';
import type { Schedule } from '@tikv-client/sql-schedule';
import { countOrders, orderOf, searchOrders } from '@tikv-client/sql-schedule/internal';
import { checkedOrders, describeBound, describeProgress } from '../../differential/describe-orders.js';
import { ExpectationError } from '../../suite/expectations.js';
import { defineOrdersTest } from './orders-test.js';
import type { OrdersTest } from './orders-test.js';
import { isExclusive, ScheduleReporter } from './schedule-reporter.js';
import type { ScheduleSource } from './schedule-reporter.js';

export interface InterleavingTestOptions extends ScheduleSource {
  readonly orders: number;
  /** Whether to try every order, if there are at most `orders`. */
  readonly exhaustive?: boolean | undefined;
  /** The parsed schedule, if the caller already has it. */
  readonly parsed?: Schedule | undefined;
  /** Receives the smallest failing schedule. */
  readonly write: (text: string) => void;
}

/**
 * Creates a test that tries many interleavings of a schedule's sessions. Throws ScheduleSyntaxError if the schedule is
 * invalid or cannot be interleaved, for example because it has no `always:` or `finally:` line to check.
 */
export function interleavingTest(
  id: string,
  text: string,
  { orders, exhaustive = false, write, parsed, ...source }: InterleavingTestOptions,
): OrdersTest {
  const schedule = parsed ?? parseSchedule(text);
  const { lines } = orderOf(schedule);
  const { title, needs } = schedule;
  return defineOrdersTest({
    id,
    suite: 'schedules',
    title: title === '' ? id : title,
    tags: ['nondeterministic', ...(isExclusive(schedule, source) ? ['exclusive'] : [])],
    needs,
    announcement: exhaustive ? describeBound(countOrders(lines), orders) : undefined,
    async search(t, { report }) {
      const { server } = t;
      const reporter = new ScheduleReporter(t, source);
      const { options } = reporter;
      const database = `${t.schema}_order`;
      options.onUndo?.(`DROP DATABASE IF EXISTS ${database}`);
      const seed = t.random.below(2 ** 32);
      const { orders: tried, failure } = await searchOrders(server, schedule, {
        database,
        orders,
        exhaustive,
        seed,
        ...options,
        onProgress: (sofar) => report(checkedOrders(sofar, false), describeProgress(sofar, orders)),
        // Report the violation now, because shrinking may be interrupted or fail.
        onShrink: (covered) => report(checkedOrders(covered, true), 'shrinking a violation'),
        onRun: exhaustive ? () => t.restartTimeout() : undefined,
      });
      t.note(`${tried} ${tried === 1 ? 'interleaving' : 'interleavings'} tried`);
      const held = failure === undefined ? tried : tried - 1;
      for (let order = 1; order <= held; order++) t.expect.holds(true, `the rules hold in interleaving ${order}`);
      if (failure === undefined) return;
      const { rule, expected, actual, inTurn } = failure;
      write(failure.text);
      // Rerun the failure, so that its statements come last in the test's report.
      const again = await runSchedule(server, failure.text, { ...options, database: t.schema }).then(
        () => 'held',
        (error: unknown) => error,
      );
      if (again === 'held')
        t.note('the rule held on a rerun: the sessions race, so use --repeat 100 to reproduce the failure');
      const when = inTurn
        ? 'even when the sessions run serially'
        : `in interleaving ${tried}${exhaustive ? '' : ` of ${orders}`}`;
      const broken = [...schedule.always, ...schedule.finally].find((line) => line.text === rule);
      const origin = {
        source: broken && { file: source.file, line: reporter.lineOf(broken.number), text: rule },
        sent: again instanceof ScheduleError ? again.sent : undefined,
      };
      throw new ExpectationError(`${rule}, ${when}`, expected, actual, origin);
    },
  });
}
