import { SeededRandom, systemClock } from '@tikv-client/runtime';
import type { Random } from '@tikv-client/runtime';
import { smallestPart } from '@tikv-client/simulator';
import { SqlError } from '@tikv-client/sql-session';
import type { SqlServer } from '@tikv-client/sql-session';
import { checkServer } from '@tikv-client/sql-session/internal';
import { parseSchedule, ScheduleSyntaxError } from '../syntax/parse-schedule.js';
import type { QueryLine, Schedule } from '../syntax/parse-schedule.js';
import { assertAllowed, planSandbox } from '../sandbox/plan-sandbox.js';
import { dropSchema, Sandbox } from '../sandbox/sandbox.js';
import type { RunScheduleOptions } from '../run/schedule-run.js';
import { playOrder } from './run-order.js';
import type { Order, PlayedOrder, PlayOrderOptions, StatementLine } from './run-order.js';

export interface FindFailingOrderOptions
  extends Partial<PlayOrderOptions>, Pick<RunScheduleOptions, 'allow' | 'onUndo' | 'onCleanupFailure'> {
  /** How many to play. Default 100. */
  readonly orders?: number | undefined;
  /** Default 1. */
  readonly seed?: number | string | undefined;
  /** Plays that may be spent on making what fails smaller. Default 200. */
  readonly maxPlays?: number | undefined;
}

/** What came of playing sessions in other orders. */
export interface FoundOrder {
  /** Different ones that were played, the one of the text among them. */
  readonly orders: number;
  /** Absent: every rule held in all of them. */
  readonly failure?:
    | {
        /** The smallest schedule that still fails, with the server's answers. */
        readonly text: string;
        readonly rule: string;
        readonly expected: string;
        readonly actual: string;
        /** It fails although no session works beside another. */
        readonly inTurn: boolean;
      }
    | undefined;
}

/**
 * Plays the sessions of a schedule in other orders than the one of its text, each with its own lines in their order, until one breaks what
 * its lines `always:` and `finally:` say. That one is made smaller for as long as it fails side by side and holds when one session follows
 * the other. Throws ScheduleSyntaxError where there is nothing to judge by, or nothing to reorder, and SandboxError like runSchedule.
 */
export async function findFailingOrder(
  server: SqlServer,
  text: string,
  options: FindFailingOrderOptions = {},
): Promise<FoundOrder> {
  checkServer(server);
  const { orders = 100, seed = 1, maxPlays = 200, clock = systemClock } = options;
  const schedule = parseSchedule(text);
  const written = orderOf(schedule);
  const database = options.database ?? `orders_${Math.trunc(clock.now())}`;
  const plan = planSandbox(schedule, options);
  assertAllowed(plan);
  const report = (failures: readonly string[]): void => {
    for (const failure of failures) options.onCleanupFailure?.(failure);
  };
  const uniqueName = `orders_${Math.trunc(clock.now())}`;
  const play = async (order: Order): Promise<PlayedOrder> => {
    const sandbox = new Sandbox({ server, plan, database, uniqueName, clock, onUndo: options.onUndo });
    try {
      return await playOrder(server, order, sandbox, { ...options, clock, database });
    } finally {
      report(await sandbox.close());
    }
  };
  const told = (order: Order, { told: lines, broken }: PlayedOrder, inTurn: boolean): FoundOrder['failure'] => ({
    text: textOf(schedule.title, order, [...lines, `${broken!.rule.text} => ${broken!.expected}`]),
    rule: broken!.rule.text,
    expected: broken!.expected,
    actual: broken!.actual,
    inTurn,
  });
  try {
    for (const order of inTurn(written)) {
      const played = await play(order);
      if (played.broken !== undefined) return { orders: 1, failure: told(order, played, true) };
    }
    const random = new SeededRandom(String(seed)).fork('orders');
    const seen = new Set<string>();
    // Short schedules have fewer orders than are asked for.
    for (let draws = 0; seen.size < orders && draws < orders * 10; draws++) {
      const order = draws === 0 ? written : { ...written, lines: drawOrder(written.lines, random) };
      const name = order.lines.map(({ session }) => session).join();
      if (seen.has(name)) continue;
      seen.add(name);
      const played = await play(order);
      if (played.broken === undefined) continue;
      const [smallest, last] = await shrink(order, played, play, maxPlays);
      return { orders: seen.size, failure: told(smallest, last, false) };
    }
    return { orders: seen.size };
  } finally {
    report(await dropSchema(server, database));
  }
}

/** What is to be played in other orders. Throws ScheduleSyntaxError where there is nothing to judge by, or nothing to reorder. */
export function orderOf({ setup, lines, always, finally: last }: Schedule): Order {
  const other = lines.find((line) => line.type === 'event' || (line.type === 'statement' && line.eventually));
  if (other !== undefined)
    throw new ScheduleSyntaxError(other.number, `in other orders sessions do statements alone, not "${other.text}"`);
  const statements = lines.filter((line): line is StatementLine => line.type === 'statement');
  if (new Set(statements.map(({ session }) => session)).size < 2)
    throw new ScheduleSyntaxError(1, 'one session has one order: another one has to work beside it');
  const rules = { always: always.filter(isRule), finally: last.filter(isRule) };
  if (rules.always.length + rules.finally.length === 0)
    throw new ScheduleSyntaxError(
      1,
      'nothing says what holds in every order: add a line such as finally: SELECT SUM(coins) FROM purse => 10',
    );
  return { setup, lines: statements, ...rules };
}

const isRule = ({ variants }: QueryLine): boolean => variants.length > 0;

/** One session after the other, in both directions: what holds then is broken by working side by side. */
function inTurn(order: Order): readonly Order[] {
  const names = [...new Set(order.lines.map(({ session }) => session))];
  return [names, names.toReversed()].map((turns) => ({
    ...order,
    lines: turns.flatMap((name) => order.lines.filter(({ session }) => session === name)),
  }));
}

/** Each order of the sessions is as likely as any other. */
function drawOrder(lines: readonly StatementLine[], random: Random): readonly StatementLine[] {
  const left = [...lines];
  return lines.map(() => {
    const { session } = left[random.below(left.length)]!;
    return left.splice(
      left.findIndex((line) => line.session === session),
      1,
    )[0]!;
  });
}

/** Leaves out what it does not take, then changes from session to session as rarely as it can. */
async function shrink(
  failed: Order,
  played: PlayedOrder,
  play: (order: Order) => Promise<PlayedOrder>,
  maxPlays: number,
): Promise<readonly [Order, PlayedOrder]> {
  let smallest: readonly [Order, PlayedOrder] = [failed, played];
  let plays = 0;
  const fails = async (order: Order): Promise<boolean> => {
    plays++;
    try {
      const again = await play(order);
      if (again.broken?.rule !== played.broken?.rule) return false;
      for (const one of inTurn(order)) if ((await play(one)).broken !== undefined) return false;
      smallest = [order, again];
      return true;
    } catch (error) {
      // Without the line that makes its table, say.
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
  await smallestPart(parts, async (kept) => fails(without(kept)), maxPlays / 2);
  for (let from = 0; from < smallest[0].lines.length && plays < maxPlays;) {
    const [order] = smallest;
    const joined = joinAt(order.lines, from);
    if (joined === undefined || !(await fails({ ...order, lines: joined }))) from++;
  }
  return smallest;
}

/** Statements, and each transaction's first and last line together: neither makes sense alone. */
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

/** The session that is left at this place does its next line before. Undefined where that saves no change of sessions. */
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

function textOf(title: string, { setup }: Order, told: readonly string[]): string {
  return [...(title === '' ? [] : [`# ${title}`]), ...setup.map((line) => line.text), ...told, ''].join('\n');
}
