import { SeededRandom, systemClock } from '@tikv-client/runtime';
import type { Random } from '@tikv-client/runtime';
import { smallestPart } from '@tikv-client/simulator';
import { SqlError } from '@tikv-client/sql-session';
import type { SqlServer } from '@tikv-client/sql-session';
import { checkServer } from '@tikv-client/sql-session/internal';
import { parseSchedule, ScheduleSyntaxError } from '../syntax/parse-schedule.js';
import type { QueryLine, Schedule } from '../syntax/parse-schedule.js';
import { implicitCollation, resolveCollation } from '../sandbox/collation.js';
import { assertAllowed, planSandbox } from '../sandbox/plan-sandbox.js';
import { dropSchema, Sandbox } from '../sandbox/sandbox.js';
import type { RunScheduleOptions } from '../run/schedule-run.js';
import { runOrder } from './run-order.js';
import type { Order, OrderResult, RunOrderOptions, StatementLine } from './run-order.js';

/** Options of {@link findFailingOrder}. */
export interface FindFailingOrderOptions
  extends Partial<RunOrderOptions>, Pick<RunScheduleOptions, 'allow' | 'onUndo' | 'onCleanupFailure'> {
  /** The number of interleavings to try. Default 100. */
  readonly orders?: number | undefined;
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
export async function findFailingOrder(
  server: SqlServer,
  text: string | Schedule,
  options: FindFailingOrderOptions = {},
): Promise<FoundOrder> {
  checkServer(server);
  const { orders = 100, seed = 1, clock = systemClock } = options;
  const maxRuns = options.maxShrinkRuns ?? options.maxPlays ?? 200;
  const schedule = typeof text === 'object' ? text : parseSchedule(text);
  const written = orderOf(schedule);
  const database = options.database ?? `orders_${Math.trunc(clock.now())}`;
  const planned = planSandbox(schedule, options);
  assertAllowed(planned);
  const collation = await resolveCollation(server, schedule.collation, options.signal);
  const plan = { ...planned, collation };
  const report = (failures: readonly string[]): void => {
    for (const failure of failures) options.onCleanupFailure?.(failure);
  };
  const uniqueName = `orders_${Math.trunc(clock.now())}`;
  const run = async (order: Order): Promise<OrderResult> => {
    const sandbox = new Sandbox({ server, plan, database, uniqueName, clock, onUndo: options.onUndo });
    try {
      return await runOrder(server, order, sandbox, { ...options, clock, database });
    } finally {
      report(await sandbox.close());
    }
  };
  const failureOf = (
    order: Order,
    { transcript: lines, broken }: OrderResult,
    inTurn: boolean,
  ): FoundOrder['failure'] => ({
    text: textOf(schedule.title, collation ?? implicitCollation, order, [
      ...lines,
      `${broken!.rule.text} => ${broken!.expected}`,
    ]),
    rule: broken!.rule.text,
    expected: broken!.expected,
    actual: broken!.actual,
    inTurn,
  });
  try {
    for (const order of serialOrders(written)) {
      const result = await run(order);
      if (result.broken !== undefined) return { orders: 1, failure: failureOf(order, result, true) };
    }
    const random = new SeededRandom(String(seed)).fork('orders');
    const seen = new Set<string>();
    // A short schedule may have fewer interleavings than requested.
    for (let attempts = 0; seen.size < orders && attempts < orders * 10; attempts++) {
      const order = attempts === 0 ? written : { ...written, lines: randomOrder(written.lines, random) };
      const name = order.lines.map(({ session }) => session).join();
      if (seen.has(name)) continue;
      seen.add(name);
      const result = await run(order);
      if (result.broken === undefined) continue;
      const [smallest, last] = await shrink(order, result, run, maxRuns);
      return { orders: seen.size, failure: failureOf(smallest, last, false) };
    }
    return { orders: seen.size };
  } finally {
    report(await dropSchema(server, database));
  }
}

/** Extracts the lines to interleave. Throws ScheduleSyntaxError if the schedule has no rule or only one session. */
export function orderOf({ setup, lines, always, finally: last }: Schedule): Order {
  const other = lines.find((line) => line.type === 'event' || (line.type === 'statement' && line.eventually));
  if (other !== undefined)
    throw new ScheduleSyntaxError(other.number, `only plain statements can be interleaved, not "${other.text}"`);
  const statements = lines.filter((line): line is StatementLine => line.type === 'statement');
  if (new Set(statements.map(({ session }) => session)).size < 2)
    throw new ScheduleSyntaxError(1, 'interleaving needs at least two sessions');
  const rules = { always: always.filter(isRule), finally: last.filter(isRule) };
  if (rules.always.length + rules.finally.length === 0)
    throw new ScheduleSyntaxError(
      1,
      'interleaving needs a rule to check: add a line such as finally: SELECT SUM(coins) FROM purse => 10',
    );
  return { setup, lines: statements, ...rules };
}

const isRule = ({ variants }: QueryLine): boolean => variants.length > 0;

/**
 * The two orders that run one session after another, first to last and last to first. If a rule holds in both, its
 * violation in an interleaving is attributed to concurrency.
 */
function serialOrders(order: Order): readonly Order[] {
  const names = [...new Set(order.lines.map(({ session }) => session))];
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

/** Removes unnecessary lines, then minimizes the number of switches between sessions. */
async function shrink(
  failed: Order,
  result: OrderResult,
  run: (order: Order) => Promise<OrderResult>,
  maxRuns: number,
): Promise<readonly [Order, OrderResult]> {
  let smallest: readonly [Order, OrderResult] = [failed, result];
  let runs = 0;
  const fails = async (order: Order): Promise<boolean> => {
    runs++;
    try {
      const again = await run(order);
      if (again.broken?.rule !== result.broken?.rule) return false;
      for (const one of serialOrders(order)) if ((await run(one)).broken !== undefined) return false;
      smallest = [order, again];
      return true;
    } catch (error) {
      // The candidate is invalid, for example because it lacks the line that creates its table.
      if (error instanceof SqlError && error.class !== 'connection') return false;
      throw error;
    }
  };
  const parts = [...failed.setup.map((line) => [line]), ...partsOf(failed.lines)];
  const without = (kept: readonly (readonly object[])[]): Order => {
    const lines = new Set(kept.flat());
    const { setup, lines: all } = failed;
    return { ...failed, setup: setup.filter((one) => lines.has(one)), lines: all.filter((one) => lines.has(one)) };
  };
  await smallestPart(parts, async (kept) => fails(without(kept)), maxRuns / 2);
  for (let from = 0; from < smallest[0].lines.length && runs < maxRuns;) {
    const [order] = smallest;
    const joined = joinAt(order.lines, from);
    if (joined === undefined || !(await fails({ ...order, lines: joined }))) from++;
  }
  return smallest;
}

/**
 * The units that shrinking may remove: single statements, and each transaction's BEGIN and COMMIT or ROLLBACK as a
 * pair.
 */
function partsOf(lines: readonly StatementLine[]): StatementLine[][] {
  const parts: StatementLine[][] = [];
  const open = new Map<string, StatementLine[]>();
  for (const line of lines) {
    const frame = open.get(line.session);
    if (frame !== undefined && /^(?:COMMIT|ROLLBACK)\b(?!\s+TO)/i.test(line.sql)) {
      frame.push(line);
      open.delete(line.session);
      continue;
    }
    parts.push([line]);
    if (/^(?:BEGIN|START\s+TRANSACTION)\b/i.test(line.sql)) open.set(line.session, parts.at(-1)!);
  }
  return parts;
}

/**
 * Moves the next line of the session at `place` directly after that line. Returns undefined unless the move reduces the
 * number of switches between sessions.
 */
function joinAt(lines: readonly StatementLine[], place: number): readonly StatementLine[] | undefined {
  const { session } = lines[place]!;
  const next = lines.findIndex((line, at) => at > place && line.session === session);
  if (next <= place + 1) return undefined;
  const joined = [
    ...lines.slice(0, place + 1),
    lines[next]!,
    ...lines.slice(place + 1, next),
    ...lines.slice(next + 1),
  ];
  return changes(joined) < changes(lines) ? joined : undefined;
}

function changes(lines: readonly StatementLine[]): number {
  return lines.filter(({ session }, at) => at > 0 && lines[at - 1]?.session !== session).length;
}

function textOf(title: string, collation: string, { setup }: Order, transcript: readonly string[]): string {
  return [
    ...(title === '' ? [] : [`# ${title}`]),
    `collation: ${collation}`,
    ...setup.map((line) => line.text),
    ...transcript,
    '',
  ].join('\n');
}
