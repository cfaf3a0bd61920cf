import { systemClock, systemRandom } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { runSchedule, ScheduleError } from '@tikv-client/sql-schedule';
import type { RunScheduleOptions, Schedule } from '@tikv-client/sql-schedule';
import { dropSchema, OrderRunner, recreateSchema } from '@tikv-client/sql-schedule/internal';
import type { Order, OrderResult } from '@tikv-client/sql-schedule/internal';
import type { SqlServer } from '@tikv-client/sql-session';
import { checkServer } from '@tikv-client/sql-session/internal';
import { randomRunTag, schemaNameOf } from '../suite/schema-name.js';
import type { ComparedServer, ComparisonOptions } from './comparison.js';
import { observe } from './observe.js';
import type { Round } from './observe.js';
import { defaultTimeoutMs, OutageError, watchRun } from './outage.js';

type Both<Item> = readonly [Item, Item];

/** A replay on the second server is expected to fail, often by staying blocked. */
const secondReplayMs = 3_000;

export function sideOf(given: SqlServer | ComparedServer): ComparedServer {
  const side = typeof given === 'object' && given !== null && 'server' in given ? given : { server: given };
  checkServer(side.server);
  return side;
}

export function databaseOf({ database }: ComparisonOptions): string {
  return database ?? schemaNameOf('compare', randomRunTag(systemRandom));
}

/** A short name, such as `mariadb 10.11.6` or `tidb v8.5.1 with tidb_txn_mode=optimistic`. */
export function nameOf(side: ComparedServer): string {
  const { product, version } = side.server;
  const settings = describeSettings(side);
  return `${product} ${/TiDB-(\S+)/.exec(version)?.[1] ?? version.split('-')[0]}${settings && ` with ${settings}`}`;
}

/** Short names that tell two sides apart. */
export function namesOf(sides: Both<ComparedServer>): Both<string> {
  const [one = '', other = ''] = sides.map(nameOf);
  return one === other ? [`${one} (first)`, `${other} (second)`] : [one, other];
}

export function describeSettings({ isolation, settings }: ComparedServer): string {
  const all = { ...(isolation && { isolation: isolation.toLowerCase().replace(' ', '-') }), ...settings };
  return Object.entries(all)
    .map(([name, value]) => `${name}=${value}`)
    .join(',');
}

/**
 * Runs one order at a time on two servers. A call rejects with OutageError if a server crashes or hangs. Disposing of
 * the pair drops its schemas.
 */
export class ServerPair implements AsyncDisposable {
  readonly #sides: Both<ComparedServer>;
  readonly #names: Both<string>;
  readonly #databases: Both<string>;
  readonly #options: ComparisonOptions;
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  #loaded: { readonly schedule: Schedule; readonly runners: readonly OrderRunner[] } | undefined;

  constructor(sides: Both<ComparedServer>, databases: Both<string>, options: ComparisonOptions) {
    this.#sides = sides;
    this.#names = namesOf(sides);
    this.#databases = databases;
    this.#options = options;
    this.#clock = options.clock ?? systemClock;
    this.#timeoutMs = options.timeoutMs ?? defaultTimeoutMs;
  }

  /** Runs an order in empty schemas, or with `keepsTables` on the tables of the previous run. */
  async run(
    schedule: Schedule,
    order: Order,
    keepsTables = false,
  ): Promise<{ readonly results: Both<OrderResult>; readonly round: Round }> {
    if (this.#loaded?.schedule !== schedule) {
      const runners = ([0, 1] as const).map(
        (side) =>
          new OrderRunner(this.#sides[side].server, schedule, {
            ...this.#optionsOf(side),
            purpose: 'observe',
            mayEndInWait: true,
          }),
      );
      this.#loaded = { schedule, runners };
    }
    const { runners } = this.#loaded;
    const results = await this.#onBoth((side) =>
      watchRun({ side, name: this.#names[side] }, { schedule, order }, this.#options, (hooks) =>
        runners[side]!.run(order, { ...hooks, keepsTables }),
      ),
    );
    const now = this.#clock.now();
    const [ours = [], theirs = []] = results.map(({ events }) => events.map((event) => observe(event, now)));
    return { results, round: [ours, theirs] };
  }

  /** Runs the text that was written for an order as an ordinary schedule, and returns whether it passes on each side. */
  replay(text: string, schedule: Schedule, order: Order): Promise<Both<boolean>> {
    return this.#onBoth((side) =>
      watchRun({ side, name: this.#names[side] }, { schedule, order }, this.#options, async ({ signal }) => {
        const { server } = this.#sides[side];
        await using connection = await server.connect({ name: 'schema', signal });
        await recreateSchema(connection, this.#databases[side], signal);
        const timeoutMs = Math.min(this.#timeoutMs / 2, side === 0 ? Infinity : secondReplayMs);
        try {
          await runSchedule(server, text, { ...this.#optionsOf(side), signal, timeoutMs });
          return true;
        } catch (error) {
          if (error instanceof ScheduleError) return false;
          throw error;
        }
      }),
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#onBoth(async (side) => {
      for (const failure of await dropSchema(this.#sides[side].server, this.#databases[side]))
        this.#optionsOf(side).onCleanupFailure?.(failure);
    });
  }

  #optionsOf(side: 0 | 1): RunScheduleOptions & { readonly database: string; readonly clock: Clock } {
    const { isolation, settings } = this.#sides[side];
    const onCleanupFailure = (failure: string): void =>
      this.#options.onCleanupFailure?.(`${this.#names[side]}: ${failure}`);
    return {
      isolation,
      settings,
      database: this.#databases[side],
      allow: this.#options.allow,
      clock: this.#clock,
      onCleanupFailure,
    };
  }

  /** Works on both sides at once, unless they may share a schema because two addresses lead to one server. */
  async #onBoth<Result>(work: (side: 0 | 1) => Promise<Result>): Promise<Both<Result>> {
    const [first, second] = this.#sides;
    if (first.server.version === second.server.version && this.#databases[0] === this.#databases[1])
      return [await work(0), await work(1)];
    const both = [work(0), work(1)] as const;
    for (const one of await Promise.allSettled(both))
      if (one.status === 'rejected' && one.reason instanceof OutageError) throw one.reason;
    return Promise.all(both);
  }
}
