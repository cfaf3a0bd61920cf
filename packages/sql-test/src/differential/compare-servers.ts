import { parseSchedule } from '@tikv-client/sql-schedule';
import type { OrderCoverage, Schedule } from '@tikv-client/sql-schedule';
import { chooseCollation, defaultMaxOrders, separatePreparation, walkOrders } from '@tikv-client/sql-schedule/internal';
import { CapabilityMissingError } from '@tikv-client/sql-session';
import type { SqlServer } from '@tikv-client/sql-session';
import type { ComparedServer, ComparisonOptions, ServerComparison } from './comparison.js';
import type { Example } from './describe-example.js';
import { comparedOrders, describeProgress } from './describe-orders.js';
import { Findings } from './findings.js';
import { OutageError } from './outage.js';
import { databaseOf, ServerPair, sideOf } from './server-pair.js';

/** Options of {@link compareServers}. */
export interface CompareServersOptions extends ComparisonOptions {
  /** Above this many orders, a sample of this size is tried. Default 2,000. */
  readonly maxOrders?: number | undefined;
}

/**
 * Runs every order of a schedule on two servers, and returns the groups of orders in which they disagree. A crash or a
 * hang is a result too. Rejects with SqlError if the setup or a setting fails, and with ScheduleSyntaxError,
 * SandboxError or CapabilityMissingError as `runSchedule` does.
 *
 * @example
 * const { verdict, groups } = await compareServers(mysql, { server: tidb, isolation: 'READ COMMITTED' }, text);
 */
export async function compareServers(
  first: SqlServer | ComparedServer,
  second: SqlServer | ComparedServer,
  text: string | Schedule,
  options: CompareServersOptions = {},
): Promise<ServerComparison> {
  const { maxOrders = defaultMaxOrders, seed, signal } = options;
  const sides = [sideOf(first), sideOf(second)] as const;
  const servers = sides.map(({ server }) => server);
  const {
    schedule: written,
    preparation,
    steps,
  } = separatePreparation(typeof text === 'object' ? text : parseSchedule(text));
  for (const server of servers)
    for (const need of written.needs) if (!server.has(need)) throw new CapabilityMissingError(need, server.version);
  const schedule = { ...written, collation: await chooseCollation(servers, written.collation, signal) };
  // The schema has one name on both servers, so that results which contain it are equal.
  const database = databaseOf(options);
  await using pair = new ServerPair(sides, [database, database], options);
  const subject = { pair, schedule, keyOf };
  const findings = new Findings(sides, options.save);
  let covered: OrderCoverage | undefined;
  const report = (coverage: OrderCoverage): ServerComparison => {
    covered = coverage;
    const result = { ...comparedOrders(coverage, findings), preparation: preparation.map((line) => line.text) };
    options.onProgress?.(
      result,
      `${describeProgress(coverage, maxOrders)}${result.verdict === 'different' ? ', found a difference' : ''}`,
    );
    return result;
  };
  let isShrinking = false;
  try {
    const coverage = await walkOrders(steps, { maxOrders, seed, onProgress: report }, async ({ lines }) => {
      const order = { ...steps, lines: [...preparation, ...lines] };
      const { results, round } = await pair.run(schedule, order);
      findings.note(round, lines);
      for (const [side, { hasUncancelledWait }] of results.entries())
        if (hasUncancelledWait)
          findings.warn(
            `on ${findings.names[side]}, a blocked statement could not be cancelled at the end of an order, so that order's tables are not compared`,
          );
      const example = await findings.confirm(subject, order, round);
      isShrinking = true;
      if (example !== undefined) await findings.add(subject, example);
      isShrinking = false;
      // The first server's waits decide which orders follow.
      return { result: { ...results[0], choices: results[0].choices.slice(preparation.length) } };
    });
    return report(coverage);
  } catch (error) {
    if (covered === undefined) throw error;
    if (error instanceof OutageError) findings.addOutage(error.outage);
    // A confirmed difference counts even if its shrinking was interrupted.
    const result = report({ ...covered, tried: covered.tried + Number(isShrinking) });
    if (error instanceof OutageError) return result;
    throw error;
  }
}

/** Orders are grouped by their first disagreeing step, and by the kinds of its results. */
function keyOf({ verdict, rounds, at }: Example): string {
  const [one, other] = rounds[0]!.map((run) => run[at]);
  const kinds = verdict === 'varies' ? [] : [one?.kind, other?.kind];
  return JSON.stringify([one?.line?.number, one?.text, one?.isLate, kinds]);
}
