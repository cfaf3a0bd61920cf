import { InvalidArgumentError } from '@tikv-client/errors';
import type { Clock, Random } from '@tikv-client/runtime';
import type { Capability, Session, SqlProduct, SqlServer } from '@tikv-client/sql-session';
import type { RunWorkflowOptions, WorkflowDefinition } from '@tikv-client/workflow';
import { networkFaultNames, processFaultNames } from '@tikv-client/workloads/internal';
import type { Expectations } from './expectations.js';
import type { Heal } from './test-faults.js';

/** A test as it is written down. */
export interface TestDefinition {
  /** Letters, digits, `.`, `_` and `-`, first a letter; unique in a run. */
  readonly id: string;
  readonly suite: string;
  readonly title: string;
  /**
   * To select by. `exclusive`: changes what other tests see (global variables, users), and runs alone. `nondeterministic`: its sessions race,
   * or it draws something by itself; two runs are compared by its verdict alone.
   */
  readonly tags?: readonly string[];
  /** What the server has to be able to do: without it the test is skipped, and says so. */
  readonly needs?: readonly Capability[];
  /** What it does to its server with `t.fault`: `kill-server`, `lost-answers` and others. It runs alone then. */
  readonly faults?: readonly string[];
  readonly run: (t: TestContext) => Promise<void>;
}

export type Test = Required<TestDefinition>;

/** An answer for each server; MySQL's is TiDB's where it is left out. */
export type PerProduct<T> = Readonly<Record<Exclude<SqlProduct, 'mysql'>, T>> | Readonly<Record<SqlProduct, T>>;

/** What a test is given. Everything that it opens is closed after it, and its schema is dropped. */
export interface TestContext {
  readonly server: SqlServer;
  /** An empty schema of its own; sessions begin in it. */
  readonly schema: string;
  readonly expect: Expectations;
  /** Aborted when the test has taken too long, or the run ends. */
  readonly signal: AbortSignal;
  readonly clock: Clock;
  /** From the run's seed and the test's id. */
  readonly random: Random;
  /** Opens a session for each name, all in the test's schema. */
  sessions<const Name extends string>(...names: readonly Name[]): Promise<Readonly<Record<Name, Session>>>;
  /**
   * How many rows to use where the test is meant for `nominal`: fewer on a run that is scaled down, never below `least` (default 1).
   * The result says so then.
   */
  rows(nominal: number, least?: number): number;
  /** What this server is expected to answer. */
  perProduct<T>(answers: PerProduct<T>): T;
  /** Writes a file that the server can read, and tells its path. Skips the test where there is no folder that both see. */
  file(name: string, chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<string>;
  /** A part of the test with a title, for reports. May stand inside another. */
  step<T>(title: string, work: () => Promise<T>): Promise<T>;
  /**
   * Goes through the states of a workflow, each a step of the test. That it completes is an assertion; what keeps it from that ends the test.
   * The context comes back as the workflow has left it.
   */
  workflow<State extends string, Context>(
    definition: WorkflowDefinition<State, Context>,
    context: Context,
    options?: Pick<RunWorkflowOptions, 'maxSteps' | 'stateTimeoutMs'>,
  ): Promise<Context>;
  /** Lets one of the test's faults happen; the function that comes back ends it. What is not ended by then is over with the test. */
  fault(name: string): Promise<Heal>;
  /** A line for the reader of the result: a rate, a count. */
  note(line: string): void;
  /** Reports a reason to doubt the outcome, without changing it. Repeated warnings are reported once. */
  warn(line: string): void;
  /** A statement that undoes what dropping the schema does not: users, other schemas, global variables. Runs last first. */
  afterwards(statement: string): void;
  /** Ends the test here: neither passed nor failed. */
  skip(reason: string): never;
}

/** Throws InvalidArgumentError for what is no test at all. */
export function checkTest(test: TestDefinition): void {
  if (typeof (test as Partial<TestDefinition> | undefined)?.run !== 'function')
    throw InvalidArgumentError.of('test', 'an object with id, suite, title and a function run', test);
}

/** Checks a test's form. Throws RangeError. */
export function defineTest(definition: TestDefinition): Test {
  checkTest(definition);
  if (!/^[a-z][\w.-]*$/i.test(definition.id))
    throw new RangeError(`id of a test: letters, digits, ".", "_" and "-", first a letter; got "${definition.id}"`);
  const known = [...networkFaultNames, ...processFaultNames];
  const unknown = definition.faults?.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new RangeError(`there is no fault "${unknown}"; known: ${known.join(', ')}`);
  return { tags: [], needs: [], faults: [], ...definition };
}
