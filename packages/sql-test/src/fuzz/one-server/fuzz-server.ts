import { InvalidArgumentError } from '@tikv-client/errors';
import { SqlError } from '@tikv-client/sql-session';
import type { SqlServer } from '@tikv-client/sql-session';
import type { ComparedServer, ComparisonOptions } from '../../differential/comparison.js';
import { OutageError } from '../../differential/outage.js';
import type { Outage, WatchedSide } from '../../differential/outage.js';
import { databaseOf, nameOf, sideOf } from '../../differential/server-pair.js';
import { Budget } from '../budget.js';
import type { FuzzServersOptions } from '../budget.js';
import { schedulesPerTable } from '../generate-schedule.js';
import { runProbe } from '../probe-levels.js';
import { describeProgress } from '../progress.js';
import { SequentialRunner } from '../sequential-runner.js';
import type { Reuse } from '../sequential-runner.js';
import type { CaseKind, Finding } from './case-kind.js';
import type { Case } from './case.js';
import type { ChangeCase } from './changes/change-case.js';
import { changes } from './changes/changes.js';
import { featuresOfLastChange } from './changes/definition.js';
import { generateChange } from './changes/generate-change.js';
import type { Executed } from './checks.js';
import { fuzzFeatures } from './features.js';
import type { FuzzFeature } from './features.js';
import { describeFinding, runCase } from './finding.js';
import { FuzzLog } from './fuzz-log.js';
import type { FuzzServerResult } from './fuzz-log.js';
import { generateCase } from './generate-case.js';
import { parseSignature, signatureOf } from './grouping.js';
import { probeDialect, probeSettings, requiredSettings } from './probe-dialect.js';
import type { Dialect } from './probe-dialect.js';
import { Shrinker } from './shrinker.js';
import type { ShrinkerParts } from './shrinker.js';
import type { TestCase } from './test-case.js';
import { transactions } from './transactions.js';

/** Options of {@link fuzzServer}. */
export interface FuzzServerOptions extends Omit<FuzzServersOptions, 'onProgress'> {
  /** The features that no schedule uses. Default: only those that the server lacks. */
  readonly exclude?: readonly FuzzFeature[] | undefined;
  /** Receives the result so far, and a few words about the progress. */
  readonly onProgress?: ((result: FuzzServerResult, progress: string) => void) | undefined;
}

/**
 * Generates tables, transactions and schema changes from a seed, and checks one server's results against each other. Returns the groups
 * of wrong results, each with a shrunk schedule. A crash or a hang is a result too. The target's `isolation` applies to
 * the writer. Rejects with InvalidArgumentError, or with SqlError if no table can be created or a setting fails.
 *
 * @example
 * const { verdict, groups } = await fuzzServer(server, { durationMs: 300_000, exclude: ['partitions'] });
 */
export async function fuzzServer(
  target: SqlServer | ComparedServer,
  options: FuzzServerOptions = {},
): Promise<FuzzServerResult> {
  const side = sideOf(target);
  const { exclude = [] } = options;
  if (!Array.isArray(exclude) || !exclude.every((name: FuzzFeature) => fuzzFeatures.includes(name)))
    throw InvalidArgumentError.of('exclude', `a list of features (${fuzzFeatures.join(', ')})`, exclude);
  const reserved = reservedSettingIn(side);
  if (reserved !== undefined)
    throw InvalidArgumentError.of(
      `settings.${reserved}`,
      'absent, because the checks set it',
      side.settings?.[reserved],
    );
  return await new Fuzzer(side, options).run();
}

/** Returns the name of a variable in the settings that the checks must set themselves, if there is one. */
export function reservedSettingIn({ settings = {} }: Pick<ComparedServer, 'settings'>): string | undefined {
  return Object.keys(settings).find((name) => Object.hasOwn(requiredSettings, name.toLowerCase()));
}

class Fuzzer {
  readonly #options: FuzzServerOptions;
  readonly #runOptions: ComparisonOptions;
  readonly #budget: Budget;
  readonly #database: string;
  readonly #log: FuzzLog;
  /** The errors that have stopped workers. The other workers stop after their current schedule. */
  readonly #errors: unknown[] = [];
  /**
   * The queues of findings with new signatures. No schedule starts while the queue `alone` works, so that load, which
   * delays InnoDB's purge, cannot shape a saved finding. Schema changes, and all runs on TiDB, are too slow for such a
   * pause, so each of their signatures has its own queue.
   */
  readonly #shrinking = new Map<string, Promise<unknown>>();
  /** The features of the schema changes that have hung. Later schedules leave them out. */
  readonly #hanging = new Set<FuzzFeature>();
  /** The cases with schema changes that have timed out, by title. */
  readonly #timedOut = new Map<string, ChangeCase>();
  /** A hung job blocks its schema, so the number of restarts after timeouts is part of the schemas' names. */
  #round = 0;
  #pending = 0;
  #side: ComparedServer & WatchedSide;

  constructor(side: ComparedServer, options: FuzzServerOptions) {
    this.#side = { ...side, side: 0, name: nameOf(side) };
    this.#options = options;
    this.#runOptions = { ...options, onProgress: undefined };
    this.#budget = new Budget(options);
    this.#database = databaseOf(this.#runOptions);
    this.#log = new FuzzLog(options);
  }

  async run(): Promise<FuzzServerResult> {
    try {
      await this.#addRequiredSettings();
      const dialect = await this.#probe();
      this.#log.leftOut = dialect.leftOut;
      const queues = Array.from({ length: this.#budget.workers }, () => this.#budget.schedules());
      do await Promise.all(queues.map((queue, worker) => this.#work(dialect, queue, worker)));
      while (await this.#mayResume());
    } catch (error) {
      if (!(error instanceof OutageError)) throw error;
      this.#log.addOutage(error.outage);
    }
    return this.#report();
  }

  async #addRequiredSettings(): Promise<void> {
    await using runner = this.#runnerFor('probe');
    this.#side = { ...this.#side, settings: { ...this.#side.settings, ...(await probeSettings(runner)) } };
  }

  async #probe(): Promise<Dialect> {
    await using runner = this.#runnerFor('probe');
    return await probeDialect(this.#side, runner, this.#options.exclude ?? []);
  }

  async #work(dialect: Dialect, queue: ReturnType<Budget['schedules']>, worker: number): Promise<void> {
    await using runner = this.#runnerFor(String(worker));
    try {
      for (let hasTables = false; this.#errors.length === 0;) {
        const next = queue.next();
        if (next.done === true) return;
        hasTables = await this.#check(runner, dialect, next.value.number, hasTables && next.value.sharesTable);
        this.#report();
        await this.#shrinking.get('alone');
      }
    } catch (error) {
      this.#errors.push(error);
      if (error instanceof OutageError && error.outage.verdict === 'crash') this.#log.addOutage(error.outage);
    }
  }

  /** Checks one schedule, and returns whether it left its tables for the next. Every second table has its schema changed. */
  async #check(runner: SequentialRunner, dialect: Dialect, number: number, hasTables: boolean): Promise<boolean> {
    const { seed = 1 } = this.#options;
    if (dialect.features.includes('schema-changes') && Math.floor(number / schedulesPerTable) % 2 === 1) {
      const features = dialect.features.filter((feature) => !this.#hanging.has(feature));
      await this.#checkChange(runner, generateChange(seed, number, features));
      return false;
    }
    const testCase = generateCase(seed, number, dialect);
    const parts = this.#partsFor(transactions, runner);
    let lastRun: readonly Executed[] = [];
    const run = (reuse: Reuse): Promise<Finding<TestCase> | SqlError | undefined> =>
      runCase(parts, testCase, reuse, (lines) => void (lastRun = lines));
    const first = await run(hasTables ? 'tables' : 'connections');
    // Used tables carry state that a saved schedule would lack, such as deleted rows that are not yet purged.
    const found = first !== undefined && hasTables ? await run('connections') : first;
    this.#log.checkReadBack(testCase, lastRun);
    await this.#note(parts, testCase, found);
    if (found === undefined && first !== undefined && !(first instanceof SqlError)) this.#log.addUnconfirmed(first);
    return found === undefined;
  }

  async #checkChange(runner: SequentialRunner, testCase: ChangeCase): Promise<void> {
    const parts = this.#partsFor(changes, runner);
    try {
      await this.#note(parts, testCase, await runCase(parts, testCase, 'connections'));
    } catch (error) {
      this.#timedOut.set(testCase.title, testCase);
      throw error;
    }
  }

  #partsFor<Kind extends Case>(kind: CaseKind<Kind>, runner: SequentialRunner): ShrinkerParts<Kind> {
    return { kind, runner, product: this.#side.server.product, hasTime: this.#budget.hasTimeToShrink };
  }

  async #note<Kind extends Case>(
    parts: ShrinkerParts<Kind>,
    testCase: Kind,
    found: Finding<Kind> | SqlError | undefined,
  ): Promise<void> {
    this.#log.tried++;
    if (found instanceof SqlError) this.#log.addDeclined(testCase, found);
    if (found === undefined || found instanceof SqlError) return;
    this.#pending++;
    try {
      this.#report();
      await this.#group(parts, found);
    } catch (error) {
      this.#log.warn(`${testCase.title} failed the check "${found.check}", but its shrinking was interrupted`);
      this.#report();
      throw error;
    } finally {
      this.#pending--;
    }
  }

  async #group<Kind extends Case>(parts: ShrinkerParts<Kind>, finding: Finding<Kind>): Promise<void> {
    const log = this.#log;
    const shrinker = new Shrinker(parts, finding);
    for (const known of log.knownWithin(signatureOf(finding))) {
      if (!(await shrinker.needsOnly(parseSignature(known).features))) continue;
      // The first such finding is shrunk further, in case it shows a broader bug than the accepted one.
      if (log.hasSeen(known) && log.countIfKnown(known)) return;
      break;
    }
    const signature = signatureOf(await shrinker.shrinkFeatures());
    if (log.countIfKnown(signature)) return;
    const queue = parts.kind.isPaced || parts.product === 'tidb' ? signature : 'alone';
    const shrunk = (this.#shrinking.get(queue) ?? Promise.resolve()).then(async () => {
      if (!log.countIfKnown(signature)) await this.#save(parts.kind, shrinker, finding);
    });
    this.#shrinking.set(
      queue,
      shrunk.catch(() => undefined),
    );
    await shrunk;
  }

  async #save<Kind extends Case>(kind: CaseKind<Kind>, shrinker: Shrinker<Kind>, finding: Finding): Promise<void> {
    const smallest = await shrinker.shrinkFully();
    if (smallest === undefined) return this.#log.addUnconfirmed(finding);
    const signature = signatureOf(smallest);
    if (this.#log.countIfKnown(signature)) return;
    const remarks = shrinker.isCutShort
      ? ['The time ran out before this schedule and its signature were fully shrunk.']
      : [];
    const lines = kind.present?.(smallest.lines) ?? smallest.lines;
    this.#log.add(describeFinding({ ...smallest, lines }, this.#side, remarks));
  }

  /** Returns whether the workers stopped only for timeouts that load caused, or for a schema change that hangs alone. */
  async #mayResume(): Promise<boolean> {
    const errors = this.#errors.splice(0);
    if (this.#log.hasCrash) return false;
    this.#round++;
    for (const error of errors) {
      if (!(error instanceof OutageError)) throw error;
      const hang = await this.#repeatAlone(error.outage);
      if (hang !== undefined) return await this.#avoid(hang);
    }
    return errors.length > 0;
  }

  /** Returns the outage if it repeats. */
  async #repeatAlone(outage: Outage): Promise<Outage | undefined> {
    await using runner = this.#runnerFor('alone');
    try {
      await runner.runSchedule(outage.schedule, 'nothing');
    } catch (error) {
      if (!(error instanceof OutageError)) throw error;
      // A server that is still stuck stops the repetition early, so the first run is the better evidence.
      return error.outage.step === undefined ? outage : error.outage;
    }
    this.#log.warn(
      `${outage.schedule.title} timed out, but finished when it ran alone; raise the timeout, or use fewer workers`,
    );
    return undefined;
  }

  /** Records a hang. Returns whether the run can continue without the kinds of schema change that it involved. */
  async #avoid(hang: Outage): Promise<boolean> {
    this.#log.addOutage(hang);
    const testCase = this.#timedOut.get(hang.schedule.title);
    if (testCase === undefined || hang.verdict === 'crash' || !this.#budget.hasTime()) return false;
    await using runner = this.#runnerFor('probe');
    // A stuck job can occupy the server's only worker for such changes.
    const outcomes = await runProbe(runner, ['ALTER TABLE t ADD KEY (id)']).catch((error: unknown) => {
      if (!(error instanceof OutageError)) throw error;
    });
    if (outcomes === undefined) return false;
    const sent = [...hang.events.map(({ text }) => text), hang.step].join('\n');
    const fresh = featuresOfLastChange(testCase, sent).filter((feature) => !this.#hanging.has(feature));
    for (const feature of fresh) this.#hanging.add(feature);
    this.#log.leftOut = [...this.#log.leftOut, ...fresh.map((feature) => `${feature}: hung in ${hang.schedule.title}`)];
    return true;
  }

  #runnerFor(suffix: string): SequentialRunner {
    return new SequentialRunner(
      this.#side,
      `${this.#database}_${suffix}${this.#round === 0 ? '' : `r${this.#round}`}`,
      this.#runOptions,
    );
  }

  #report(): FuzzServerResult {
    const { result, headline, tried } = this.#log;
    const state = { headline, tried, hasFindings: result.verdict === 'wrong', pending: this.#pending };
    this.#options.onProgress?.(result, describeProgress({ ...state, hasTime: this.#budget.hasTime() }));
    return result;
  }
}
