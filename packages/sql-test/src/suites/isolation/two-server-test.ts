import type { Schedule } from '@tikv-client/sql-schedule';
import { countOrders, separatePreparation } from '@tikv-client/sql-schedule/internal';
import type { SessionSettings } from '@tikv-client/sql-schedule/internal';
import { compareServers } from '../../differential/compare-servers.js';
import type { ComparedServer, ComparisonOptions, ServerComparison } from '../../differential/comparison.js';
import { describeBound } from '../../differential/describe-orders.js';
import { namesOf } from '../../differential/server-pair.js';
import { fuzzServers } from '../../fuzz/fuzz-servers.js';
import type { FuzzServersOptions } from '../../fuzz/budget.js';
import { ExpectationError } from '../../suite/expectations.js';
import type { TestContext } from '../../suite/test.js';
import { defineOrdersTest, searchOptionsOf } from './orders-test.js';
import type { OrdersTest, SearchContext } from './orders-test.js';
import { replacingSaved } from './replace-saved.js';
import type { SavingOptions } from './replace-saved.js';
import { isExclusive } from './schedule-reporter.js';
import type { ScheduleSource } from './schedule-reporter.js';

interface SharedOptions extends Pick<ComparisonOptions, 'timeoutMs'>, SavingOptions {
  /** The settings of each side's sessions. */
  readonly settings?: readonly [SessionSettings, SessionSettings];
}

export interface TwoServerTestOptions extends SharedOptions, Pick<ScheduleSource, 'allow'> {
  /** Above this many orders, a sample of this size is tried. */
  readonly maxOrders: number;
}

/**
 * Creates a test that runs every order of a schedule on two servers, and fails if they differ. Throws
 * ScheduleSyntaxError if the schedule has a line that cannot be interleaved.
 */
export function twoServerTest(id: string, schedule: Schedule, options: TwoServerTestOptions): OrdersTest {
  const { title, needs } = schedule;
  return defineOrdersTest({
    id,
    suite: 'schedules',
    title: title === '' ? id : title,
    tags: ['nondeterministic', ...(isExclusive(schedule, options) ? ['exclusive'] : [])],
    needs,
    announcement: describeBound(countOrders(separatePreparation(schedule).steps.lines), options.maxOrders),
    async search(t, context) {
      const sides = sidesOf(t, context, options);
      const missing = needs.filter((capability) => !sides[1].server.has(capability));
      if (missing.length > 0) t.skip(`${namesOf(sides)[1]} does not support ${missing.join(', ')}`);
      const seed = t.random.below(2 ** 32);
      const all = { ...options, ...searchOptionsOf(t, context), seed };
      check(t, await replacingSaved(options, (saving) => compareServers(...sides, schedule, { ...all, ...saving })));
    },
  });
}

/** Creates a test that runs generated schedules on two servers, and fails on a difference that is not accepted. */
export function fuzzTest(options: SharedOptions & FuzzServersOptions): OrdersTest {
  return defineOrdersTest({
    id: 'fuzz',
    suite: 'schedules',
    title: 'Generated schedules have the same results on both servers',
    tags: ['nondeterministic'],
    announcement: undefined,
    async search(t, context) {
      const sides = sidesOf(t, context, options);
      const all = { ...options, ...searchOptionsOf(t, context) };
      check(t, await replacingSaved(options, (saving) => fuzzServers(...sides, { ...all, ...saving })));
    },
  });
}

function sidesOf(
  t: TestContext,
  { server, against }: SearchContext,
  { settings }: SharedOptions,
): [ComparedServer, ComparedServer] {
  if (against === undefined) return t.skip('there is no second server to compare with');
  return [
    { server, ...settings?.[0] },
    { server: against, ...settings?.[1] },
  ];
}

function check(t: TestContext, { verdict, summary, servers, groups: [first] }: ServerComparison): void {
  if (verdict === 'same') return t.expect.holds(true, 'the servers agree');
  if (verdict === 'crash' || verdict === 'hang') throw new Error(`${verdict}: ${summary}`);
  if (first?.verdict === 'differs') {
    const [ours, theirs] = first.example.at(-1)!.results;
    throw new ExpectationError(first.step, `${ours} as on ${servers[0]}`, `${theirs} on ${servers[1]}`);
  }
  throw new Error(
    first?.verdict === 'unconfirmed'
      ? `inconclusive: "${first.step}" stays pending on one server, but no lock view reports a wait; the statement may be slow, or the user may lack the PROCESS privilege`
      : 'inconclusive: nothing was compared, because each step failed on both servers, was skipped, varied, or has no result to compare',
  );
}
