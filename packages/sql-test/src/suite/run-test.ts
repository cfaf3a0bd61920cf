import { SeededRandom, systemClock, systemRandom, waitWithin } from '@tikv-client/runtime';
import type { Clock, Random } from '@tikv-client/runtime';
import { openSessions, SqlError } from '@tikv-client/sql-session';
import type { SqlConnection, SqlServer } from '@tikv-client/sql-session';
import { checkServer, versionAndStore } from '@tikv-client/sql-session/internal';
import { runWorkflow } from '@tikv-client/workflow';
import type { TargetFaults } from '@tikv-client/workloads';
import { DataFolder } from './data-folder.js';
import type { DataFolderOptions } from './data-folder.js';
import { ExpectationError, Expectations } from './expectations.js';
import type { Outcome, TestFailure, TestResult } from './result.js';
import { describeOpen } from './open-statements.js';
import { placeOfFailure } from './place-of-failure.js';
import { randomRunTag, schemaNameOf } from './schema-name.js';
import { StatementLog } from './statement-log.js';
import { StepLog } from './step-log.js';
import { TestFaults } from './test-faults.js';
import { withSteps } from './workflow-steps.js';
import { checkTest } from './test.js';
import type { Test, TestContext } from './test.js';

/** Options of {@link runTest}. */
export interface RunTestOptions extends DataFolderOptions {
  /** The seed of the test's random numbers. Default `1`. */
  readonly seed?: number | string | undefined;
  /** The factor applied to tests' row counts, greater than 0 and at most 1. Default 1. */
  readonly scale?: number | undefined;
  /** The timeout for the test, excluding teardown, in milliseconds. Default 60,000. */
  readonly timeoutMs?: number | undefined;
  /** The suffix of the schema's name, which separates concurrent runs on one server. Default: random. */
  readonly runTag?: string | undefined;
  /** Whether to leave the schema of a failed test on the server. Default false. */
  readonly keepFailedSchemas?: boolean | undefined;
  /** The faults that can be injected. A test that declares any other fault is skipped. Default: none. */
  readonly faults?: TargetFaults | undefined;
  /** Interrupts the test, which is then reported as skipped. Teardown still runs. */
  readonly signal?: AbortSignal | undefined;
}

/** Injected dependencies of {@link runTest}. */
export interface RunTestDeps {
  /** The clock for timeouts and timings. Default: the system clock. */
  readonly clock?: Clock | undefined;
  /** The source of the default `runTag`. A test's own random numbers come from the seed. */
  readonly random?: Random | undefined;
}

const teardownMs = 30_000;
/** ER_DBACCESS_DENIED_ERROR */
const schemaAccessDenied = 1044;
/** The errors with which a read-only server or session rejects a write. */
const readOnlyErrors = [1290, 1792, 1836];
const dataFolderAdvice = 'name a directory or bucket that it can read with --data-folder (option dataFolder)';

/**
 * Runs one test in a temporary schema. The result reports any failure. It rejects only with InvalidArgumentError, if
 * `test` or `server` is invalid.
 *
 * @example
 * const { outcome, reason } = await runTest(test, server, { timeoutMs: 10_000 });
 */
export async function runTest(
  test: Test,
  server: SqlServer,
  options: RunTestOptions = {},
  { clock = systemClock, random = systemRandom }: RunTestDeps = {},
): Promise<TestResult> {
  checkServer(server);
  checkTest(test);
  const startedAt = clock.now();
  const start = clock.monotonic();
  const run = new TestRun(test, server, options, clock, options.runTag ?? randomRunTag(random));
  const ending = await run.perform();
  return {
    id: test.id,
    suite: test.suite,
    title: test.title,
    tags: test.tags,
    ...ending,
    ...run.evidence(),
    startedAt,
    durationMs: clock.monotonic() - start,
  };
}

type Ending = Pick<TestResult, 'outcome' | 'reason' | 'failure'>;

class SkippedTest extends Error {}
class TestTimeoutError extends Error {
  during(statements: string): TestTimeoutError {
    return statements === '' ? this : new TestTimeoutError(`${this.message}: ${statements}`);
  }
}

class TestRun {
  readonly #test: Test;
  readonly #server: SqlServer;
  readonly #options: RunTestOptions;
  readonly #clock: Clock;
  readonly #start: number;
  readonly #seed: string;
  readonly #timeoutMs: number;
  readonly #schema: string;
  readonly #expect = new Expectations();
  readonly #steps: StepLog;
  readonly #statements: StatementLog;
  readonly #files: DataFolder;
  readonly #faults: TestFaults;
  readonly #end = new AbortController();
  readonly #opened: AsyncDisposable[] = [];
  readonly #afterwards: string[] = [];
  readonly #notes: string[] = [];
  readonly #warnings = new Set<string>();
  readonly #cleanupFailures: string[] = [];
  /**
   * Strips the prefix `TEST_ID/` from a connection name. The prefix distinguishes different tests' connections in logs.
   */
  readonly #nameOf = (name: string): string => name.slice(this.#test.id.length + 1);
  #size: TestResult['belowNominalSize'];
  #isSchemaDenied = false;
  /** When the test's body times out, on the monotonic clock. */
  #deadline = 0;

  constructor(test: Test, server: SqlServer, options: RunTestOptions, clock: Clock, runTag: string) {
    this.#test = test;
    this.#options = options;
    this.#clock = clock;
    this.#start = clock.monotonic();
    this.#seed = String(options.seed ?? 1);
    this.#timeoutMs = options.timeoutMs ?? 60_000;
    this.#schema = schemaNameOf(test.id, runTag);
    this.#steps = new StepLog(clock);
    this.#statements = new StatementLog(clock);
    this.#files = new DataFolder(options, clock);
    this.#faults = new TestFaults(test.faults, options.faults, new SeededRandom(this.#seed).fork(`${test.id}/faults`));
    this.#server = this.#statements.watch(server, (name = 'connection') => `${test.id}/${name}`);
  }

  evidence(): Omit<TestResult, keyof Ending | keyof Test | 'startedAt' | 'durationMs'> {
    return {
      assertions: this.#expect.held,
      belowNominalSize: this.#size,
      steps: this.#steps.results,
      notes: [...this.#notes],
      ...(this.#warnings.size > 0 && { warnings: [...this.#warnings] }),
      ...(this.#cleanupFailures.length > 0 && { cleanupFailures: [...this.#cleanupFailures] }),
      statements: this.#statements.records.map((each) => ({ ...each, session: this.#nameOf(each.session) })),
      statementsLeftOut: this.#statements.leftOut,
      seed: this.#seed,
    };
  }

  async perform(): Promise<Ending> {
    const missing = this.#test.needs.filter((each) => !this.#server.has(each));
    if (missing.length > 0) {
      return {
        outcome: 'skipped',
        reason: `${this.#server.product} ${versionAndStore(this.#server)} does not support ${missing.join(', ')}`,
      };
    }
    const { skipReason } = this.#faults;
    if (skipReason !== undefined) return { outcome: 'skipped', reason: skipReason };
    let admin: SqlConnection | undefined;
    let ending: Ending;
    try {
      admin = await this.#server.connect({ name: 'schema', signal: this.#options.signal });
      await this.#createSchema(admin);
      await this.#runWithinTime();
      ending =
        this.#expect.held === 0
          ? failed({ kind: 'assertion', message: 'the test made no assertions', steps: [] })
          : { outcome: 'passed' };
    } catch (error) {
      ending = this.#endingBy(error);
    }
    const atMs = this.#clock.monotonic() - this.#start;
    if (ending.failure !== undefined) ending = failed({ ...ending.failure, atMs });
    try {
      // Tear down even after an interrupt, so that nothing is left on the server.
      const limits = { deadline: this.#clock.monotonic() + teardownMs };
      const late = (): Error => new TestTimeoutError(`teardown took longer than ${teardownMs} ms`);
      await waitWithin(this.#tearDown(admin, ending.outcome), this.#clock, limits, late);
    } catch (error) {
      this.#cleanupFailures.push(describe(error).message);
    }
    return ending;
  }

  async #createSchema(admin: SqlConnection): Promise<void> {
    try {
      await admin.query(`CREATE DATABASE ${this.#schema} CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`);
    } catch (error) {
      this.#isSchemaDenied = error instanceof SqlError && [schemaAccessDenied, ...readOnlyErrors].includes(error.errno);
      if (error instanceof SqlError && error.errno === schemaAccessDenied) {
        this.#warnings.add('each test creates a temporary schema, so the user needs GRANT ALL ON `th\\_%`.*');
      }
      throw error;
    }
  }

  async #runWithinTime(): Promise<void> {
    try {
      const context = this.#context();
      context.restartTimeout();
      await this.#untilDeadline(this.#test.run(context));
    } catch (error) {
      // Record the lock waits before closing one session unblocks another.
      const open = await this.#statements.end(this.#server, this.#nameOf);
      const problem = error instanceof TestTimeoutError ? error.during(describeOpen(open, this.#nameOf)) : error;
      this.#end.abort(problem);
      throw problem;
    }
  }

  async #untilDeadline(work: Promise<void>): Promise<void> {
    const limits = { deadline: this.#deadline, signal: this.#options.signal };
    const late = (): Error => new TestTimeoutError(`the test took longer than ${this.#timeoutMs} ms`);
    try {
      await waitWithin(work, this.#clock, limits, late);
    } catch (error) {
      if (!(error instanceof TestTimeoutError) || this.#deadline === limits.deadline) throw error;
      await this.#untilDeadline(work);
    }
  }

  /** Attempts every clean-up step even if an earlier one fails, so that as little as possible is left on the server. */
  async #tearDown(admin: SqlConnection | undefined, outcome: Outcome): Promise<void> {
    const attempt = async (what: string, work: () => PromiseLike<unknown>): Promise<void> => {
      try {
        await work();
      } catch (error) {
        const message =
          error instanceof SqlError ? `error ${error.errno}: ${error.serverMessage}` : describe(error).message;
        this.#cleanupFailures.push(`${what}: ${message}`);
      }
    };
    await attempt('healing faults', () => this.#faults.end());
    await Promise.all(this.#opened.map((each) => attempt('closing sessions', () => each[Symbol.asyncDispose]())));
    await attempt('removing data files', () => this.#files.remove());
    if (admin === undefined) return;
    const kept = outcome === 'failed' && this.#options.keepFailedSchemas === true;
    const drop = kept || this.#isSchemaDenied ? [] : [`DROP DATABASE IF EXISTS ${this.#schema}`];
    let connection = admin;
    for (const statement of [...this.#afterwards.toReversed(), ...drop])
      await attempt(statement, async () => {
        try {
          await connection.query(statement);
        } catch (error) {
          if (!(error instanceof SqlError) || error.class !== 'connection') throw error;
          // The test may have killed the server, so reconnect.
          connection = await this.#server.connect({ name: 'schema' });
          await connection.query(statement);
        }
      });
    await connection.close();
  }

  #endingBy(error: unknown): Ending {
    if (error instanceof SkippedTest) return { outcome: 'skipped', reason: error.message };
    const isInterrupted = this.#options.signal?.aborted === true && !(error instanceof ExpectationError);
    if (isInterrupted) return { outcome: 'skipped', reason: 'interrupted' };
    const cause = error instanceof ExpectationError ? error.cause : error;
    if (this.#files.isUnreadable(cause)) {
      const problem = `the server cannot read the test's files (error ${cause.errno})`;
      // A folder that the user chose must work. Skipping would hide the mistake.
      if (this.#options.dataFolder === undefined)
        return { outcome: 'skipped', reason: `${problem}; ${dataFolderAdvice}` };
      this.#warnings.add(`${problem}; if it knows the folder by another name, pass --server-data-folder`);
    }
    const steps = this.#steps.stepsOf(error);
    if (error instanceof ExpectationError) {
      const { message, expected, actual, stack, origin: { source, sent } = {} } = error;
      const statement = sent && this.#statements.indexOf(sent.statement, `${this.#test.id}/${sent.session}`);
      const place = placeOfFailure(stack);
      return failed({ kind: 'assertion', message, steps, expected, actual, place, source, statement });
    }
    const kind = error instanceof TestTimeoutError ? 'timeout' : 'error';
    const statement = error instanceof SqlError ? this.#statements.indexOf(error.statement) : undefined;
    return failed({ ...describe(error), kind, steps, statement });
  }

  #context(): TestContext {
    return {
      server: this.#server,
      schema: this.#schema,
      expect: this.#expect,
      signal: this.#end.signal,
      clock: this.#clock,
      random: new SeededRandom(this.#seed).fork(this.#test.id),
      sessions: async (...names) => {
        const sessions = await openSessions(this.#server, names, {
          database: this.#schema,
          timeoutMs: this.#timeoutMs,
          signal: this.#end.signal,
          clock: this.#clock,
        });
        this.#opened.push(sessions);
        return sessions;
      },
      rows: (nominal, least = 1) => {
        const rows = Math.max(Math.min(least, nominal), Math.round(nominal * (this.#options.scale ?? 1)));
        if (rows < nominal && nominal > (this.#size?.nominalRows ?? 0)) this.#size = { nominalRows: nominal, rows };
        return rows;
      },
      perProduct: (values) => {
        const { product } = this.#server;
        if (product === 'mysql' && 'mysql' in values) return values.mysql;
        return product === 'mariadb' ? values.mariadb : values.tidb;
      },
      file: (name, chunks) => {
        if (this.#options.dataFolder === undefined && !isLocal(this.#server.address))
          throw new SkippedTest(`${this.#server.address} is not on this machine; ${dataFolderAdvice}`);
        return this.#files.write(name, chunks, this.#end.signal);
      },
      step: (title, work) => this.#steps.run(title, work),
      workflow: async (definition, context, options) => {
        const limits = { ...options, clock: this.#clock, signal: this.#end.signal };
        const { outcome, error } = await runWorkflow(withSteps(definition, this.#steps), context, limits);
        if (outcome === 'failed') throw error;
        this.#expect.holds(true, 'the workflow completes');
        return context;
      },
      fault: (name) => this.#faults.begin(name, this.#steps),
      note: (line) => {
        this.#notes.push(line);
      },
      warn: (line) => {
        this.#warnings.add(line);
      },
      afterwards: (statement) => {
        this.#afterwards.push(statement);
      },
      restartTimeout: () => {
        this.#deadline = this.#clock.monotonic() + this.#timeoutMs;
      },
      skip: (reason) => {
        throw new SkippedTest(reason);
      },
    };
  }
}

function failed(failure: TestFailure): Ending {
  return { outcome: 'failed', reason: failure.message, failure };
}

function describe(error: unknown): Pick<TestFailure, 'message' | 'stack' | 'place'> {
  if (!(error instanceof Error)) return { message: String(error) };
  return { message: error.message, stack: error.stack, place: placeOfFailure(error.stack) };
}

function isLocal(address: string): boolean {
  return /(^|[@/])(127\.0\.0\.1|localhost|\[::1\])(:|\/|$)/.test(address);
}
