import { parseSchedule } from '@tikv-client/sql-schedule';
import { orderToCompare, settingStatements } from '@tikv-client/sql-schedule/internal';
import type { IsolationLevel, SqlServer } from '@tikv-client/sql-session';
import { compareRounds } from '../differential/compare-order.js';
import type { ComparedServer, ServerComparison } from '../differential/comparison.js';
import type { Example } from '../differential/describe-example.js';
import { format } from '../differential/describe-orders.js';
import { Findings } from '../differential/findings.js';
import { OutageError } from '../differential/outage.js';
import { databaseOf, ServerPair, sideOf } from '../differential/server-pair.js';
import { Budget } from './budget.js';
import type { FuzzServersOptions } from './budget.js';
import { generateSchedule } from './generate-schedule.js';
import { allLevels, offersLevel, probeLevels } from './probe-levels.js';
import { describeProgress } from './progress.js';
import { reuseConnections } from './reuse-connections.js';
import { SequentialRunner } from './sequential-runner.js';
import { broadEntryWarnings, isAccepted, signatureOf } from './signature.js';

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
  return await new Fuzzer([sideOf(first), sideOf(second)], options).run();
}

class Fuzzer {
  readonly #sides: Sides;
  readonly #options: FuzzServersOptions;
  readonly #findings: Findings;
  readonly #budget: Budget;
  readonly #counts = { tried: 0, accepted: 0, varying: 0, pending: 0 };
  readonly #errors: unknown[] = [];
  readonly #leftOut: string[] = [];
  /** The levels through which the schedules cycle. If the list is empty, the schedules set none. */
  #levels: readonly IsolationLevel[] = [];

  constructor(sides: Sides, options: FuzzServersOptions) {
    this.#sides = sides;
    this.#options = options;
    this.#findings = new Findings(sides, options.save);
    this.#budget = new Budget(options);
  }

  /** Workers mostly wait for the next poll of the lock views, which they share. */
  async run(): Promise<ServerComparison> {
    const database = databaseOf(this.#options);
    for (const warning of broadEntryWarnings(this.#options.accepted ?? [])) this.#findings.warn(warning);
    await this.#chooseLevels(database).catch((error: unknown) => this.#stop(error));
    if (this.#errors.length === 0)
      await Promise.all(Array.from({ length: this.#budget.workers }, (_, at) => this.#work(`${database}_${at}`)));
    if (this.#errors.length === 0 && this.#findings.result.verdict === 'different') await this.#replay(database);
    const result = this.#report();
    if (this.#errors.length > 0 && this.#findings.outage === undefined) throw this.#errors[0];
    return result;
  }

  async #chooseLevels(database: string): Promise<void> {
    if (this.#sides.some(({ isolation }) => isolation !== undefined)) return;
    const missing = [...(await this.#missingLevels(0, database)), ...(await this.#missingLevels(1, database))];
    const offered = allLevels.filter((level) => this.#sides.every(({ server }) => offersLevel(server, level)));
    const usable = offered.filter((level) => !missing.includes(level));
    // Replace a missing level in place, so that a seed keeps its schedules at the other levels.
    this.#levels = offered.flatMap((level, at) =>
      usable.includes(level) ? level : (usable[at % usable.length] ?? []),
    );
  }

  async #missingLevels(side: 0 | 1, database: string): Promise<IsolationLevel[]> {
    const name = this.#findings.names[side];
    const { server } = this.#sides[side];
    // As in the comparison, the settings apply to the sessions, and not to the setup.
    await using runner = new SequentialRunner({ server, side, name }, `${database}_probe`, this.#options);
    const missing = await probeLevels(server, runner, settingStatements(this.#sides[side]));
    // A failure at every level has another cause, such as a read-only session.
    if (missing.size === allLevels.length) return [];
    for (const [level, reason] of missing) this.#leftOut.push(`${level} on ${name}: ${reason}`);
    return [...missing.keys()];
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
      let hasTable = false;
      for (const { number, sharesTable } of this.#budget.schedules()) {
        if (this.#errors.length > 0) return;
        hasTable = await this.#compare(screening, pair, number, hasTable && sharesTable);
        this.#report();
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
    const level = this.#levels[number % this.#levels.length];
    const startsSnapshot = this.#sides.every(
      ({ isolation = level ?? 'REPEATABLE READ' }) => isolation === 'REPEATABLE READ',
    );
    // TiDB rejects LOCK IN SHARE MODE by default.
    const hasSharedLocks = this.#sides.every(({ server }) => server.product !== 'tidb');
    const schedule = parseSchedule(generateSchedule(seed, number, { level, hasSharedLocks, startsSnapshot }));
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
    if (isAccepted(keyOf(seen), accepted)) {
      this.#counts[seen.verdict === 'varies' ? 'varying' : 'accepted']++;
      return false;
    }
    this.#counts.pending++;
    try {
      this.#report();
      const example = await this.#findings.confirm(subject, order, round);
      if (example === undefined || example.verdict === 'varies') this.#counts.varying++;
      else if (isAccepted(keyOf(example), accepted)) this.#counts.accepted++;
      else await this.#findings.add(subject, example, keyOf(example));
    } finally {
      this.#counts.pending--;
    }
    return false;
  }

  #report(): ServerComparison {
    const { tried, accepted, varying, pending } = this.#counts;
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
    const result = { ...found, summary, leftOut: this.#leftOut, tried, upperBound: String(tried), isExhaustive: false };
    const state = { headline: progress, tried, hasFindings: count > 0, pending, hasTime: this.#budget.hasTime() };
    this.#options.onProgress?.(result, describeProgress(state));
    return result;
  }
}
