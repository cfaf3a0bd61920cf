import { InvalidArgumentError } from '@tikv-client/errors';
import { systemClock } from '@tikv-client/runtime';
import { parseSchedule } from '@tikv-client/sql-schedule';
import { orderToCompare } from '@tikv-client/sql-schedule/internal';
import type { IsolationLevel, SqlServer } from '@tikv-client/sql-session';
import { compareRounds } from '../differential/compare-order.js';
import type { ComparedServer, ComparisonOptions, ServerComparison } from '../differential/comparison.js';
import type { Example } from '../differential/describe-example.js';
import { format } from '../differential/describe-orders.js';
import { Findings } from '../differential/findings.js';
import { databaseOf, OutageError, ServerPair, sideOf } from '../differential/server-pair.js';
import { generateSchedule, schedulesPerTable } from './generate-schedule.js';
import { reuseConnections } from './reuse-connections.js';
import { signatureOf } from './signature.js';

/** Options of {@link fuzzServers}. */
export interface FuzzServersOptions extends Omit<ComparisonOptions, 'allow'> {
  /** How long to start new schedules, in milliseconds. Default 60,000, or no limit if `schedules` is set. */
  readonly durationMs?: number | undefined;
  /** The maximum number of schedules. Default: no limit. */
  readonly schedules?: number | undefined;
  /** The number of schedules that run concurrently. Each needs up to nine connections on each side. Default 8. */
  readonly workers?: number | undefined;
  /** The signatures of known differences, which are only counted. */
  readonly accepted?: readonly string[] | undefined;
}

type Sides = readonly [ComparedServer, ComparedServer];

/**
 * Generates schedules from a seed, runs one order of each on two servers, and returns the groups of differences. A
 * crash or a hang is a result too. Rejects with SqlError if a table cannot be created or a setting fails.
 *
 * @example
 * const { verdict, groups } = await fuzzServers(mariadb, mysql, { durationMs: 300_000 });
 */
export async function fuzzServers(
  first: SqlServer | ComparedServer,
  second: SqlServer | ComparedServer,
  options: FuzzServersOptions = {},
): Promise<ServerComparison> {
  for (const name of ['durationMs', 'schedules', 'workers'] as const) {
    const value = options[name];
    if (value !== undefined && !(Number.isSafeInteger(value) && value > 0))
      throw InvalidArgumentError.of(name, 'a positive integer', value);
  }
  return await new Fuzzer([sideOf(first), sideOf(second)], options).run();
}

class Fuzzer {
  readonly #sides: Sides;
  readonly #options: FuzzServersOptions;
  readonly #findings: Findings;
  readonly #hasTime: () => boolean;
  readonly #counts = { tried: 0, accepted: 0, varying: 0 };
  readonly #errors: unknown[] = [];
  #tables = 0;

  constructor(sides: Sides, options: FuzzServersOptions) {
    const { clock = systemClock, durationMs = options.schedules === undefined ? 60_000 : Infinity } = options;
    const end = clock.monotonic() + durationMs;
    this.#sides = sides;
    this.#options = options;
    this.#findings = new Findings(sides, options.save);
    this.#hasTime = () => clock.monotonic() < end;
  }

  /** Workers mostly wait for the next poll of the lock views, which they share. */
  async run(): Promise<ServerComparison> {
    const database = databaseOf(this.#options);
    await Promise.all(Array.from({ length: this.#options.workers ?? 8 }, (_, at) => this.#work(`${database}_${at}`)));
    if (this.#errors.length === 0 && this.#findings.result.verdict === 'different') await this.#replay(database);
    const result = this.#report();
    if (this.#errors.length > 0 && this.#findings.outage === undefined) throw this.#errors[0];
    return result;
  }

  async #work(database: string): Promise<void> {
    const [first, second] = this.#sides;
    await using ours = reuseConnections(first.server);
    await using theirs = reuseConnections(second.server);
    const databases = [`${database}a`, `${database}b`] as const;
    await using pair = new ServerPair(this.#sides, databases, this.#options);
    const screening = new ServerPair(
      [
        { ...first, server: ours },
        { ...second, server: theirs },
      ],
      databases,
      this.#options,
    );
    try {
      for (;;) {
        const start = this.#tables++ * schedulesPerTable;
        let hasTable = false;
        for (let number = start; number < start + schedulesPerTable; number++) {
          if (number >= (this.#options.schedules ?? Infinity) || this.#errors.length > 0 || !this.#hasTime()) return;
          hasTable = await this.#compare(screening, pair, number, hasTable);
          this.#report();
        }
      }
    } catch (error) {
      this.#stop(error);
    }
  }

  async #replay(database: string): Promise<void> {
    await using pair = new ServerPair(this.#sides, [`${database}_a`, `${database}_b`], this.#options);
    await this.#findings.replayAlone(pair).catch((error: unknown) => this.#stop(error));
  }

  #stop(error: unknown): void {
    this.#errors.push(error);
    if (error instanceof OutageError) this.#findings.addOutage(error.outage);
  }

  /** Compares one schedule, and returns whether it left its table for the next. */
  async #compare(screening: ServerPair, pair: ServerPair, number: number, hasTable: boolean): Promise<boolean> {
    const { seed = 1, accepted = [] } = this.#options;
    const levels = levelsOf(this.#sides);
    const level = levels[number % levels.length];
    // TiDB rejects LOCK IN SHARE MODE by default.
    const hasSharedLocks = this.#sides.every(({ server }) => server.product !== 'tidb');
    const schedule = parseSchedule(generateSchedule(seed, number, { level, hasSharedLocks }));
    const order = orderToCompare(schedule);
    let { round } = await screening.run(schedule, order, hasTable);
    this.#counts.tried++;
    // A difference must show on a new table and new connections, as in a replay. Deleted rows, for example, take part
    // in locking until they are purged.
    if (compareRounds([round]) !== undefined) ({ round } = await pair.run(schedule, order));
    this.#findings.note(round, order.lines);
    const found = compareRounds([round]);
    if (found === undefined) return true;
    const keyOf = (example: Example): string => signatureOf(example, level);
    const subject = { pair, schedule, keyOf, pinned: order.lines.filter(({ sql }) => sql.startsWith('SET')) };
    const seen = { ...found, order, rounds: [round] };
    const example = accepted.includes(keyOf(seen)) ? seen : await this.#findings.confirm(subject, order, round);
    if (example === undefined || example.verdict === 'varies') this.#counts.varying++;
    else if (accepted.includes(keyOf(example))) this.#counts.accepted++;
    else await this.#findings.add(subject, example, keyOf(example));
    return false;
  }

  #report(): ServerComparison {
    const { tried, accepted, varying } = this.#counts;
    const { result: found, outage } = this.#findings;
    const count = found.groups.filter(({ verdict }) => verdict === 'differs').length;
    const differences = `${count} ${accepted > 0 ? 'new ' : ''}${count === 1 ? 'kind' : 'kinds'} of difference`;
    const headline =
      count > 0
        ? differences
        : found.verdict === 'inconclusive'
          ? 'inconclusive'
          : `no ${accepted > 0 ? 'new ' : ''}difference`;
    const progress = `${headline} in ${format(tried)} ${tried === 1 ? 'schedule' : 'schedules'}`;
    const summary = [
      outage?.message,
      progress,
      accepted > 0 && `${format(accepted)} had an accepted difference`,
      varying > 0 && `results vary between runs in ${format(varying)}`,
    ]
      .filter(Boolean)
      .join('; ');
    const result = { ...found, summary, tried, upperBound: String(tried), isExhaustive: false };
    this.#options.onProgress?.(result, this.#hasTime() ? progress : `${progress}; shrinking and replaying`);
    return result;
  }
}

/** The levels that both servers have. If a side has its own level, the schedules set none. */
function levelsOf(sides: Sides): readonly (IsolationLevel | undefined)[] {
  if (sides.some(({ isolation }) => isolation !== undefined)) return [undefined];
  const levels: IsolationLevel[] = ['REPEATABLE READ', 'READ COMMITTED'];
  if (sides.every(({ server }) => server.has('serializable'))) levels.push('SERIALIZABLE');
  if (sides.every(({ server }) => server.has('read-uncommitted'))) levels.push('READ UNCOMMITTED');
  return levels;
}
