import type { OrderCoverage, Schedule } from '@tikv-client/sql-schedule';
import { countOrders, orderToCompare } from '@tikv-client/sql-schedule/internal';
import { compareServers, namesOf } from '../../differential/compare-servers.js';
import { comparedOrders, describeBound, describeProgress } from '../../differential/describe-orders.js';
import { ExpectationError } from '../../suite/expectations.js';
import type { OrderGroup } from '../../suite/result.js';
import { defineOrdersTest } from './orders-test.js';
import type { OrdersTest } from './orders-test.js';
import { isExclusive } from './schedule-reporter.js';
import type { ScheduleSource } from './schedule-reporter.js';

export interface TwoServerTestOptions extends ScheduleSource {
  /** Above this many orders, a sample of this size is tried. */
  readonly maxOrders: number;
  /** Called before the first order runs. */
  readonly onStart?: () => void;
  /** Saves the schedule of the difference with this number, from 1, and returns the file's path. */
  readonly write: (text: string, number: number) => string;
}

/**
 * Creates a test that runs every order of a schedule on two servers, and fails if they differ. Throws
 * ScheduleSyntaxError if the schedule has a line that cannot be interleaved.
 */
export function twoServerTest(
  id: string,
  schedule: Schedule,
  { maxOrders, onStart, write, ...source }: TwoServerTestOptions,
): OrdersTest {
  const { title, needs } = schedule;
  return defineOrdersTest({
    id,
    suite: 'schedules',
    title: title === '' ? id : title,
    tags: ['nondeterministic', ...(isExclusive(schedule, source) ? ['exclusive'] : [])],
    needs,
    announcement: describeBound(countOrders(orderToCompare(schedule).lines), maxOrders),
    async search(t, { servers, report, onCleanupFailure }) {
      if (servers === undefined) return t.skip('there is no second server to compare with');
      const names = namesOf(servers);
      const missing = needs.filter((capability) => !servers[1].has(capability));
      if (missing.length > 0) t.skip(`${names[1]} does not support ${missing.join(', ')}`);
      onStart?.();
      const groups = new Map<string, OrderGroup>();
      let files = 0;
      let first: OrderGroup | undefined;
      let covered: OrderCoverage | undefined;
      const update = (coverage: OrderCoverage): void => {
        const result = comparedOrders(coverage, names, [...groups.values()]);
        first = result.groups?.[0];
        report(result, `${describeProgress(coverage, maxOrders)}${files === 0 ? '' : ', found a difference'}`);
      };
      await compareServers(servers, schedule, {
        database: `${t.schema}_order`,
        maxOrders,
        seed: t.random.below(2 ** 32),
        allow: source.allow,
        clock: t.clock,
        signal: t.signal,
        onCleanupFailure,
        onRun: () => t.restartTimeout(),
        onWarning: (warning) => t.warn(warning),
        onGroup(key, group) {
          const file = groups.get(key)?.file ?? (group.schedule && write(group.schedule, ++files));
          groups.set(key, { ...group, file });
          // If shrinking was interrupted or failed, no progress report follows for this order.
          if (covered !== undefined) update({ ...covered, tried: covered.tried + 1 });
        },
        onProgress(coverage) {
          covered = coverage;
          update(coverage);
        },
      });
      if (first === undefined || first.verdict === 'varies') return t.expect.holds(true, 'the servers agree');
      if (first.verdict === 'unconfirmed')
        throw new Error(
          `inconclusive: "${first.step}" stays pending on one server, but no lock view reports a wait; the statement may be slow, or the user may lack the PROCESS privilege`,
        );
      const [ours, theirs] = first.example.at(-1)!.results;
      throw new ExpectationError(first.step, `${ours} as on ${names[0]}`, `${theirs} on ${names[1]}`);
    },
  });
}
