import { InvalidArgumentError } from '@tikv-client/errors';
import type { Clock, Random } from '@tikv-client/runtime';
import type { Capability, Session, SqlProduct, SqlServer } from '@tikv-client/sql-session';
import type { RunWorkflowOptions, WorkflowDefinition } from '@tikv-client/workflow';
import { networkFaultNames, processFaultNames } from '@tikv-client/workloads/internal';
import type { Expectations } from './expectations.js';
import type { Heal } from './test-faults.js';

/** The definition of a SQL test. */
export interface TestDefinition {
  /** The id, which must be unique in a run. It starts with a letter and contains letters, digits, `.`, `_` and `-`. */
  readonly id: string;
  /** The name of the suite that the test belongs to. */
  readonly suite: string;
  /** A one-line description for reports. */
  readonly title: string;
  /**
   * Tags for selecting tests. Two have a special meaning. An `exclusive` test changes global state, such as variables
   * or users, and runs alone. A `nondeterministic` test has races or unseeded randomness, so runs are compared only by
   * its outcome.
   */
  readonly tags?: readonly string[];
  /** The features that the server must have. Without them the test is skipped. */
  readonly needs?: readonly Capability[];
  /**
   * The faults that the test injects with `t.fault`, such as `kill-server` or `lost-answers`. Such a test runs alone.
   */
  readonly faults?: readonly string[];
  /** The test's body. */
  readonly run: (t: TestContext) => Promise<void>;
}

/** A validated test definition with its defaults filled in. */
export type Test = Required<TestDefinition>;

/** A value for each kind of server. If MySQL's is omitted, TiDB's is used. */
export type PerProduct<T> = Readonly<Record<Exclude<SqlProduct, 'mysql'>, T>> | Readonly<Record<SqlProduct, T>>;

/** The argument of a test's body. After the test, its sessions are closed and its schema is dropped. */
export interface TestContext {
  /** The server under test. Statements sent through it appear in the result. */
  readonly server: SqlServer;
  /** The name of the test's own empty schema, in which sessions start. */
  readonly schema: string;
  /** The assertions. */
  readonly expect: Expectations;
  /** A signal that aborts when the test fails or times out, or the run is interrupted. */
  readonly signal: AbortSignal;
  /** The clock to use for sleeping and timing. */
  readonly clock: Clock;
  /** A random source seeded from the run's seed and the test's id. */
  readonly random: Random;
  /** Opens a session for each name, all in the test's schema. */
  sessions<const Name extends string>(...names: readonly Name[]): Promise<Readonly<Record<Name, Session>>>;
  /**
   * Returns the row count `nominal` multiplied by the run's scale, but at least `least` (default 1), or `nominal` if
   * that is smaller. The test's result records when the count was reduced.
   */
  rows(nominal: number, least?: number): number;
  /** Selects the value for the server under test. */
  perProduct<T>(answers: PerProduct<T>): T;
  /**
   * Writes a file for the server, and returns its path or URL there. Without a `dataFolder`, the test is skipped if the
   * server cannot read the file.
   */
  file(name: string, chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<string>;
  /** Runs part of the test as a titled step for reports. Steps can be nested. */
  step<T>(title: string, work: () => Promise<T>): Promise<T>;
  /**
   * Runs a workflow with each state as a step, and returns its context. Completion counts as an assertion, and a
   * failure is thrown.
   */
  workflow<State extends string, Context>(
    definition: WorkflowDefinition<State, Context>,
    context: Context,
    options?: Pick<RunWorkflowOptions, 'maxSteps' | 'stateTimeoutMs'>,
  ): Promise<Context>;
  /** Injects a declared fault and returns a function that heals it. Remaining faults are healed after the test. */
  fault(name: string): Promise<Heal>;
  /** Adds a line, such as a rate or a count, to the result's notes. */
  note(line: string): void;
  /** Reports a reason to doubt the outcome, without changing it. Repeated warnings are reported once. */
  warn(line: string): void;
  /**
   * Registers a teardown statement for state outside the schema, such as users or global variables. The statements run
   * in reverse order of registration.
   */
  afterwards(statement: string): void;
  /** Restarts the test's timeout from now. A test that repeats its work calls it before each round. */
  restartTimeout(): void;
  /** Stops the test and reports it as skipped. */
  skip(reason: string): never;
}

/** Throws InvalidArgumentError if the argument is not a test. */
export function checkTest(test: TestDefinition): void {
  if (typeof (test as Partial<TestDefinition> | undefined)?.run !== 'function')
    throw InvalidArgumentError.of('test', 'an object with id, suite, title and a run function', test);
}

/**
 * Validates a test definition and fills in its defaults. Throws RangeError for an invalid id or unknown fault.
 *
 * @example
 * const test = defineTest({
 * id: 'one',
 * suite: 'smoke',
 * title: 'the server responds',
 * async run(t) {
 * const { A } = await t.sessions('A');
 * t.expect.value(await A.query('SELECT 1'), 1, 'the result');
 * },
 * });
 */
export function defineTest(definition: TestDefinition): Test {
  checkTest(definition);
  if (!/^[a-z][\w.-]*$/i.test(definition.id))
    throw new RangeError(
      `a test id must start with a letter and contain only letters, digits, ".", "_" and "-"; got "${definition.id}"`,
    );
  const known = [...networkFaultNames, ...processFaultNames];
  const unknown = definition.faults?.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new RangeError(`unknown fault "${unknown}"; known faults: ${known.join(', ')}`);
  return { tags: [], needs: [], faults: [], ...definition };
}
