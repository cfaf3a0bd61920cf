import { InvalidArgumentError } from '@tikv-client/errors';
import { SqlError } from '@tikv-client/sql-session';
import type { SqlServer } from '@tikv-client/sql-session';
import type { ComparedServer, ComparisonOptions } from '../../differential/comparison.js';
import { OutageError } from '../../differential/outage.js';
import type { Outage, WatchedSide } from '../../differential/outage.js';
import { databaseOf, nameOf, sideOf } from '../../differential/server-pair.js';
import { Budget } from '../budget.js';
import type { FuzzServersOptions } from '../budget.js';
import { describeProgress } from '../progress.js';
import { SequentialRunner } from '../sequential-runner.js';
import type { Reuse } from '../sequential-runner.js';
import type { Executed } from './checks.js';
import { fuzzFeatures } from './features.js';
import type { FuzzFeature } from './features.js';
import { describeFinding, runCase } from './finding.js';
import type { Finding } from './finding.js';
import { FuzzLog } from './fuzz-log.js';
import type { FuzzServerResult } from './fuzz-log.js';
import { generateCase } from './generate-case.js';
import { signatureOf } from './grouping.js';
import { probeDialect, probeSettings, requiredSettings } from './probe-dialect.js';
import type { Dialect } from './probe-dialect.js';
import { scriptOf } from './script.js';
import { Shrinker } from './shrinker.js';

/** Options of {@link fuzzServer}. */
export interface FuzzServerOptions extends Omit<FuzzServersOptions, 'onProgress'> {
  /** The features that no schedule uses. Default: only those that the server lacks. */
  readonly exclude?: readonly FuzzFeature[] | undefined;
  /** Receives the result so far, and a few words about the progress. */
  readonly onProgress?: ((result: FuzzServerResult, progress: string) => void) | undefined;
}

/**
 * Generates tables and transactions from a seed, and checks one server's results against each other. Returns the groups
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
  /** The queue of findings with new signatures. No schedule starts meanwhile, so that load cannot shape a saved finding. */
  #shrinking: Promise<unknown> = Promise.resolve();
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
        await this.#shrinking;
      }
    } catch (error) {
      this.#errors.push(error);
      if (error instanceof OutageError && error.outage.verdict === 'crash') this.#log.addOutage(error.outage);
    }
  }

  /** Checks one schedule, and returns whether it left its tables for the next. */
  async #check(runner: SequentialRunner, dialect: Dialect, number: number, hasTables: boolean): Promise<boolean> {
    const testCase = generateCase(this.#options.seed ?? 1, number, dialect);
    const script = scriptOf(testCase, this.#side.server.product);
    let lastRun: readonly Executed[] = [];
    const run = (reuse: Reuse): ReturnType<typeof runCase> =>
      runCase(runner, testCase, script, reuse, (lines) => void (lastRun = lines));
    const first = await run(hasTables ? 'tables' : 'connections');
    // Used tables carry state that a saved schedule would lack, such as deleted rows that are not yet purged.
    const found = first !== undefined && hasTables ? await run('connections') : first;
    this.#log.checkReadBack(testCase, lastRun);
    this.#log.tried++;
    if (found instanceof SqlError) this.#log.addDeclined(testCase, found);
    else if (found !== undefined) await this.#confirm(runner, found);
    else if (first !== undefined && !(first instanceof SqlError)) this.#log.addUnconfirmed(first);
    return found === undefined;
  }

  async #confirm(runner: SequentialRunner, finding: Finding): Promise<void> {
    this.#pending++;
    try {
      this.#report();
      await this.#group(runner, finding);
    } catch (error) {
      this.#log.warn(
        `${finding.testCase.title} failed the check "${finding.check}", but its shrinking was interrupted`,
      );
      this.#report();
      throw error;
    } finally {
      this.#pending--;
    }
  }

  async #group(runner: SequentialRunner, finding: Finding): Promise<void> {
    const shrinker = new Shrinker(runner, this.#side.server.product, finding);
    const signature = signatureOf(await shrinker.shrinkFeatures());
    if (this.#log.countIfKnown(signature)) return;
    const shrunk = this.#shrinking.then(async () => {
      if (this.#log.countIfKnown(signature)) return;
      const smallest = await shrinker.shrinkFully();
      if (smallest === undefined) this.#log.addUnconfirmed(finding);
      else if (!this.#log.countIfKnown(signatureOf(smallest))) this.#log.add(describeFinding(smallest, this.#side));
    });
    this.#shrinking = shrunk.catch(() => undefined);
    await shrunk;
  }

  /** Returns whether the workers stopped only for timeouts that load caused. Rejects if a hang repeats alone. */
  async #mayResume(): Promise<boolean> {
    const errors = this.#errors.splice(0);
    if (this.#log.hasOutage) return false;
    for (const error of errors) {
      if (!(error instanceof OutageError)) throw error;
      await this.#repeatAlone(error.outage);
    }
    return errors.length > 0;
  }

  async #repeatAlone(outage: Outage): Promise<void> {
    await using runner = this.#runnerFor('alone');
    try {
      await runner.runSchedule(outage.schedule, 'nothing');
    } catch (error) {
      // A server that is still stuck stops the repetition early, so the first run is the better evidence.
      throw error instanceof OutageError && error.outage.step === undefined ? new OutageError(outage) : error;
    }
    this.#log.warn(
      `${outage.schedule.title} timed out, but finished when it ran alone; raise the timeout, or use fewer workers`,
    );
  }

  #runnerFor(suffix: string): SequentialRunner {
    return new SequentialRunner(this.#side, `${this.#database}_${suffix}`, this.#runOptions);
  }

  #report(): FuzzServerResult {
    const { result, headline, tried } = this.#log;
    const state = { headline, tried, hasFindings: result.verdict === 'wrong', pending: this.#pending };
    this.#options.onProgress?.(result, describeProgress({ ...state, hasTime: this.#budget.hasTime() }));
    return result;
  }
}
