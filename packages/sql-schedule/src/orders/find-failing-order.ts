import { SeededRandom } from '@tikv-client/runtime';
import type { Random } from '@tikv-client/runtime';
import type { SqlServer } from '@tikv-client/sql-session';
import { checkServer } from '@tikv-client/sql-session/internal';
import { parseSchedule } from '../syntax/parse-schedule.js';
import type { Schedule } from '../syntax/parse-schedule.js';
import { implicitCollation, resolveCollation } from '../sandbox/collation.js';
import { assertAllowed, planSandbox } from '../sandbox/plan-sandbox.js';
import type { RunScheduleOptions } from '../run/schedule-run.js';
import { orderOf } from './order-of.js';
import { OrderRunner } from './order-runner.js';
import { sessionsOf } from './run-order.js';
import type { Order, OrderResult, RunOrderOptions, StatementLine } from './run-order.js';
import { shrinkOrder } from './shrink-order.js';
import { walkOrders } from './walk-orders.js';
import type { OrderCoverage, Visit } from './walk-orders.js';
import { writeEvent, writeOrder } from './write-order.js';

/** Options of {@link findFailingOrder}. */
export interface FindFailingOrderOptions
  extends Partial<RunOrderOptions>, Pick<RunScheduleOptions, 'allow' | 'onUndo' | 'onCleanupFailure'> {
  /** The number of interleavings to try. Default 100, or 2,000 with `exhaustive`. */
  readonly orders?: number | undefined;
  /**
   * Whether to try every interleaving once, or a sample if there are more than `orders`. An interleaving then ends as
   * soon as all sessions with work left are blocked, and its `finally:` lines are not checked. Default false.
   */
  readonly exhaustive?: boolean | undefined;
  /** With `exhaustive`: called before the first interleaving, and after each one. */
  readonly onProgress?: ((coverage: OrderCoverage) => void) | undefined;
  /** Called before each run of an interleaving, including the runs that shrink a failure. */
  readonly onRun?: (() => void) | undefined;
  /** The seed that selects the interleavings. Default 1. */
  readonly seed?: number | string | undefined;
  /** The maximum number of runs spent on shrinking a failure. Default 200. */
  readonly maxShrinkRuns?: number | undefined;
  /** @deprecated Use `maxShrinkRuns`. */
  readonly maxPlays?: number | undefined;
}

/** The result of {@link findFailingOrder}. */
export interface FoundOrder {
  /**
   * The number of distinct interleavings tried, including the order in which the schedule is written. It is 1 if a
   * serial order already fails.
   */
  readonly orders: number;
  /** With `exhaustive`: how much was covered. Absent if a serial order already fails. */
  readonly coverage?: OrderCoverage | undefined;
  /** The failure, or absent if every rule (an `always:` or `finally:` line) held in every interleaving tried. */
  readonly failure?:
    | {
        /** The smallest schedule that still fails, with the server's results. */
        readonly text: string;
        readonly rule: string;
        readonly expected: string;
        readonly actual: string;
        /** Whether it fails even when the sessions run serially. */
        readonly inTurn: boolean;
      }
    | undefined;
}

/**
 * Searches for an interleaving of a schedule's sessions that violates its `always:` or `finally:` lines. Each session
 * keeps the order of its own lines.
 *
 * A failure is shrunk as long as it still fails concurrently and passes serially. Rejects with ScheduleSyntaxError if
 * the schedule has no rule or only one session, and with SandboxError as `runSchedule` does.
 */
export function findFailingOrder(
  server: SqlServer,
  text: string | Schedule,
  options: FindFailingOrderOptions = {},
): Promise<FoundOrder> {
  return searchOrders(server, text, options);
}

/** As `findFailingOrder`. `onShrink` receives the coverage of an exhaustive search before its failure is shrunk. */
export async function searchOrders(
  server: SqlServer,
  text: string | Schedule,
  options: FindFailingOrderOptions & { readonly onShrink?: ((coverage: OrderCoverage) => void) | undefined },
): Promise<FoundOrder> {
  checkServer(server);
  const { orders, seed = 1, exhaustive = false, onProgress } = options;
  const schedule = typeof text === 'object' ? text : parseSchedule(text);
  const written = orderOf(schedule);
  assertAllowed(planSandbox(schedule, options));
  const collation = await resolveCollation(server, schedule.collation, options.signal);
  const mode = { purpose: 'check', mayEndInWait: exhaustive } as const;
  await using runner = new OrderRunner(server, { ...schedule, collation }, { ...options, ...mode });
  const failureOf = ([order, { events, broken }]: Failed, inTurn: boolean): FoundOrder['failure'] => ({
    text: writeOrder({ title: schedule.title, collation: collation ?? implicitCollation }, order, [
      ...events.flatMap(writeEvent),
      `${broken!.rule.text} => ${broken!.expected}`,
    ]),
    rule: broken!.rule.text,
    expected: broken!.expected,
    actual: broken!.actual,
    inTurn,
  });
  for (const order of serialOrders(written)) {
    const result = await runner.run(order);
    if (result.broken !== undefined) return { orders: 1, failure: failureOf([order, result], true) };
  }
  let failed: Failed | undefined;
  const visit: Visit = async (order) => {
    const result = await runner.run(order);
    if (result.broken !== undefined) failed = [order, result];
    return { result, stop: failed !== undefined };
  };
  const coverage = exhaustive ? await walkOrders(written, { maxOrders: orders, seed, onProgress }, visit) : undefined;
  const tried = coverage?.tried ?? (await tryRandomOrders(written, orders ?? 100, seed, visit));
  const found = { orders: tried, ...(coverage && { coverage }) };
  if (failed === undefined) return found;
  if (coverage !== undefined) options.onShrink?.(coverage);
  const smallest = await shrink(failed, runner, options.maxShrinkRuns ?? options.maxPlays);
  return { ...found, failure: failureOf(smallest, false) };
}

type Failed = readonly [Order, OrderResult];

/** Tries the written order and then random ones, and returns their number. A seed selects the same in every release. */
async function tryRandomOrders(written: Order, count: number, seed: number | string, visit: Visit): Promise<number> {
  const random = new SeededRandom(String(seed)).fork('orders');
  const seen = new Set<string>();
  // A short schedule may have fewer interleavings than requested.
  for (let attempts = 0; seen.size < count && attempts < count * 10; attempts++) {
    const order = attempts === 0 ? written : { ...written, lines: randomOrder(written.lines, random) };
    const name = order.lines.map(({ session }) => session).join();
    if (seen.has(name)) continue;
    seen.add(name);
    if ((await visit(order)).stop === true) break;
  }
  return seen.size;
}

/**
 * The two orders that run one session after another, first to last and last to first. If a rule holds in both, its
 * violation in an interleaving is attributed to concurrency.
 */
function serialOrders(order: Order): readonly Order[] {
  const names = sessionsOf(order.lines);
  return [names, names.toReversed()].map((turns) => ({
    ...order,
    lines: turns.flatMap((name) => order.lines.filter(({ session }) => session === name)),
  }));
}

/** Picks an interleaving uniformly at random. */
function randomOrder(lines: readonly StatementLine[], random: Random): readonly StatementLine[] {
  const left = [...lines];
  return lines.map(() => {
    const { session } = left[random.below(left.length)]!;
    return left.splice(
      left.findIndex((line) => line.session === session),
      1,
    )[0]!;
  });
}

/** Shrinks an order as long as it breaks the same rule, and its serial orders break none. */
function shrink([failed, result]: Failed, runner: OrderRunner, maxRuns: number | undefined): Promise<Failed> {
  const reproduce = async (order: Order): Promise<OrderResult | undefined> => {
    const again = await runner.run(order);
    if (again.broken?.rule !== result.broken?.rule) return undefined;
    for (const one of serialOrders(order)) if ((await runner.run(one)).broken !== undefined) return undefined;
    return again;
  };
  return shrinkOrder(failed, result, reproduce, maxRuns);
}
