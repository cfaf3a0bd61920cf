import type { Clock } from '@tikv-client/runtime';
import type { Schedule } from '@tikv-client/sql-schedule';
import {
  chooseCollation,
  orderToCompare,
  OrderRunner,
  shrinkOrder,
  walkOrders,
} from '@tikv-client/sql-schedule/internal';
import type { Order, OrderResult, OrderRunnerOptions, WalkOptions } from '@tikv-client/sql-schedule/internal';
import { SqlError } from '@tikv-client/sql-session';
import type { SqlServer } from '@tikv-client/sql-session';
import type { OrderGroup } from '../suite/result.js';
import { compareRounds, observe } from './compare-order.js';
import type { Observation, Round } from './compare-order.js';
import { sideBySide, writeExample } from './describe-example.js';
import type { Example } from './describe-example.js';

/** A difference must repeat this often. Two fair coins, such as deadlock victims, pass that once in 2^19 orders. */
const confirmingRounds = 10;
/** While shrinking, a second round tells a difference from a random value before it. */
const shrinkingRounds = 2;
const unknownSchema = 1049;

export interface CompareServersOptions extends WalkOptions, Omit<OrderRunnerOptions, 'onUndo'> {
  /** The schema to work in. It has the same name on both servers, so that results which contain it are equal. */
  readonly database: string;
  readonly clock: Clock;
  /** Receives a group each time it is found or gains an order. `key` identifies the group. */
  readonly onGroup: (key: string, group: OrderGroup) => void;
  /** Receives each error that suggests a mistake in the schedule, and each result that could not be compared. */
  readonly onWarning?: ((warning: string) => void) | undefined;
}

type Servers = readonly [SqlServer, SqlServer];

/** Short names that tell two servers apart, such as `mariadb 10.11.6` and `tidb v8.5.1`. */
export function namesOf(servers: Servers): readonly [string, string] {
  const [one = '', other = ''] = servers.map(
    ({ product, version }) => `${product} ${/TiDB-(\S+)/.exec(version)?.[1] ?? version.split('-')[0]}`,
  );
  return one === other ? [`${one} (first)`, `${other} (second)`] : [one, other];
}

/** Runs every order of a schedule on two servers, and reports the groups of orders in which they disagree. */
export async function compareServers(
  servers: Servers,
  written: Schedule,
  options: CompareServersOptions,
): Promise<void> {
  const schedule = { ...written, collation: await chooseCollation(servers, written.collation, options.signal) };
  const names = namesOf(servers);
  const runnerOn = (side: 0 | 1): OrderRunner =>
    new OrderRunner(servers[side], schedule, {
      ...options,
      purpose: 'observe',
      mayEndInWait: true,
      onCleanupFailure: (failure) => options.onCleanupFailure?.(`${names[side]}: ${failure}`),
    });
  await using first = runnerOn(0);
  await using second = runnerOn(1);
  const comparison = new Comparison([first, second], names, schedule, options);
  try {
    await walkOrders(orderToCompare(schedule), options, (order) => comparison.visit(order));
  } catch (error) {
    if (!(error instanceof SqlError)) throw error;
    throw new Error(`on ${comparison.currentServer}: ${error.message}`, { cause: error });
  }
}

class Comparison {
  /** The name of the server that was used last. */
  currentServer = '';
  readonly #runners: readonly [OrderRunner, OrderRunner];
  readonly #names: readonly [string, string];
  readonly #schedule: Schedule;
  readonly #options: CompareServersOptions;
  /** Its size depends on the number of lines, not on the number of orders. */
  readonly #groups = new Map<string, OrderGroup>();

  constructor(
    runners: readonly [OrderRunner, OrderRunner],
    names: readonly [string, string],
    schedule: Schedule,
    options: CompareServersOptions,
  ) {
    this.#runners = runners;
    this.#names = names;
    this.#schedule = schedule;
    this.#options = options;
  }

  /** Compares one order. Its run on the first server decides which orders follow. */
  async visit(order: Order): Promise<{ readonly result: OrderResult }> {
    const result = await this.#run(0, order);
    const round = this.#roundOf(result, await this.#run(1, order));
    this.#warnOfCommonErrors(round);
    this.#warnOfUncomparedSteps(round);
    const example = await this.#repeat(order, [round], confirmingRounds, (key) => this.#groups.has(key));
    if (example === undefined) return { result };
    let shown = example;
    try {
      if (example.verdict === 'differs' && !this.#groups.has(example.key)) shown = await this.#shrink(example);
    } finally {
      // The difference is confirmed, so report it even if shrinking is interrupted or fails.
      const known = this.#groups.get(example.key) ?? this.#describe(shown);
      const group = { ...known, orders: known.orders + 1 };
      this.#groups.set(example.key, group);
      this.#options.onGroup(example.key, group);
    }
    return { result };
  }

  /** Adds rounds while the servers appear to differ, until there are `count`, or `isEnough` accepts the group. */
  async #repeat(
    order: Order,
    earlier: readonly Round[],
    count: number,
    isEnough: (key: string) => boolean = () => false,
  ): Promise<Example | undefined> {
    const rounds = [...earlier];
    for (;;) {
      if (rounds.length > 0) {
        const found = compareRounds(rounds);
        if (found === undefined) return undefined;
        if (found.verdict === 'varies' || rounds.length >= count || isEnough(found.key))
          return { ...found, order, rounds };
      }
      // One server after the other, because both addresses may lead to the same server.
      rounds.push(this.#roundOf(await this.#run(0, order), await this.#run(1, order)));
    }
  }

  #describe(example: Example): OrderGroup {
    const { verdict } = example;
    const steps = sideBySide(example);
    const schedule = verdict === 'differs' ? writeExample(this.#schedule, example, this.#names[1]) : undefined;
    return { verdict, step: steps.at(-1)!.step, orders: 0, example: steps, schedule };
  }

  async #shrink(found: Example): Promise<Example> {
    const { order, rounds, at, key } = found;
    const reproduce = async (
      candidate: Order,
      earlier: readonly Round[],
      count: number,
    ): Promise<Example | undefined> => {
      const again = await this.#repeat(candidate, earlier, count);
      return again?.key === key ? again : undefined;
    };
    // Start from the lines that were sent up to the difference, in the order in which they were sent.
    const sent = rounds[0]![0].slice(0, at + 1).filter(({ isLate }) => !isLate);
    const start = { ...order, lines: sent.flatMap(({ line }) => order.lines.filter((one) => one === line)) };
    const [smallest, shown] = await shrinkOrder<Example | undefined>(start, undefined, (candidate) =>
      reproduce(candidate, [], shrinkingRounds),
    );
    // Shrinking can turn a difference into a race, so the result is confirmed like any other.
    return (await reproduce(smallest, shown?.rounds ?? [], confirmingRounds)) ?? found;
  }

  async #run(side: 0 | 1, order: Order): Promise<OrderResult> {
    this.currentServer = this.#names[side];
    const result = await this.#runners[side].run(order);
    if (result.hasUncancelledWait)
      this.#options.onWarning?.(
        `on ${this.#names[side]}, a blocked statement could not be cancelled at the end of an order, so that order's tables are not compared`,
      );
    return result;
  }

  #roundOf(ours: OrderResult, theirs: OrderResult): Round {
    const now = this.#options.clock.now();
    const observed = ({ events }: OrderResult): readonly Observation[] => events.map((event) => observe(event, now));
    return [observed(ours), observed(theirs)];
  }

  #warnOfUncomparedSteps(round: Round): void {
    for (const { text, wait, fingerprint } of round.flat()) {
      if (wait?.kind === 'unknown')
        this.#options.onWarning?.(
          `"${text}" counts as blocked, but may only be slow: no lock view reports its wait (the user may lack the PROCESS privilege)`,
        );
      if (fingerprint === 'volatile' && /\bfrom\b/i.test(text))
        this.#options.onWarning?.(
          `the rows of "${text}" are not compared, because it reads the time, a random value or the server's identity; move that into a separate query`,
        );
    }
  }

  /** Two servers agree on a typo too, and the comparison would then prove nothing. */
  #warnOfCommonErrors([ours, theirs]: Round): void {
    for (const [at, { text, line, outcome, kind }] of ours.entries()) {
      if (outcome?.ok !== false || !(outcome.error instanceof SqlError) || theirs[at]?.kind !== kind) continue;
      const isSuspect =
        line === undefined ? outcome.error.errno !== unknownSchema : outcome.error.class === 'statement';
      if (isSuspect) this.#options.onWarning?.(`"${text}" fails with ${kind} on both servers`);
    }
  }
}
