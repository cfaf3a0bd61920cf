import { deadlineAfter, systemClock, waitWithin } from '@tikv-client/runtime';
import type { SqlServer } from '@tikv-client/sql-session';
import type { ComparisonOptions } from '../../differential/comparison.js';
import type { OrdersResult, TestResult } from '../../suite/result.js';
import { runTest } from '../../suite/run-test.js';
import type { RunTestDeps, RunTestOptions } from '../../suite/run-test.js';
import { defineTest } from '../../suite/test.js';
import type { Test, TestContext, TestDefinition } from '../../suite/test.js';

/** What a search through orders needs beyond a test's context. */
export interface SearchContext {
  /** The server under test. Unlike `t.server`, it need not log statements. */
  readonly server: SqlServer;
  /** The server to compare it with. */
  readonly against?: SqlServer | undefined;
  /** Receives the result so far, and a few words about the progress. */
  readonly report: (result: OrdersResult, progress: string) => void;
  readonly onCleanupFailure: (failure: string) => void;
}

/** A test that runs a schedule in many orders. Use `runOrdersTest` to get what it covered and found. */
export interface OrdersTest extends Test {
  /** The line to print before the search starts, with the upper bound of the number of orders. */
  readonly announcement: string | undefined;
  readonly search: (t: TestContext, context: SearchContext) => Promise<void>;
}

export interface RunOrdersTestOptions extends RunTestOptions {
  /** The server to compare with. */
  readonly against?: SqlServer | undefined;
  readonly onProgress?: ((progress: string) => void) | undefined;
}

const cleanupMs = 30_000;

export function defineOrdersTest(
  definition: Omit<TestDefinition, 'run'> & Pick<OrdersTest, 'announcement' | 'search'>,
): OrdersTest {
  const run = (t: TestContext): Promise<void> =>
    definition.search(t, { server: t.server, report: () => undefined, onCleanupFailure: (failure) => t.warn(failure) });
  return { ...definition, ...defineTest({ ...definition, run }) };
}

/** The options that tie a comparison or a run of generated schedules to its test. */
export function searchOptionsOf(
  t: TestContext,
  { report, onCleanupFailure }: SearchContext,
): Omit<ComparisonOptions, 'onProgress'> & {
  readonly onProgress: (result: OrdersResult & { readonly warnings: readonly string[] }, progress: string) => void;
} {
  return {
    database: `${t.schema}_order`,
    clock: t.clock,
    signal: t.signal,
    onCleanupFailure,
    onRun: () => t.restartTimeout(),
    onProgress({ warnings, ...result }, progress) {
      for (const warning of warnings) t.warn(warning);
      report(result, progress);
    },
  };
}

export function isOrdersTest(test: Test): test is OrdersTest {
  return 'search' in test;
}

/** As `runTest`. The result has `orders` even if the search was interrupted or timed out. */
export async function runOrdersTest(
  test: OrdersTest,
  server: SqlServer,
  { against, onProgress, ...options }: RunOrdersTestOptions,
  deps: RunTestDeps = {},
): Promise<TestResult> {
  const { clock = systemClock } = deps;
  const failures = new Set<string>();
  let orders: OrdersResult | undefined;
  let searching = Promise.resolve();
  const context: SearchContext = {
    server,
    against,
    report(result, progress) {
      orders = result;
      onProgress?.(progress);
    },
    onCleanupFailure: (failure) => void failures.add(failure),
  };
  const run = (t: TestContext): Promise<void> => (searching = test.search(t, context));
  const result = await runTest({ ...test, run }, server, options, deps);
  // `runTest` abandons a search that was interrupted, and cleans up only on its own server.
  const late = (): Error => new Error(`the search did not stop within ${cleanupMs} ms, and may have left its schemas`);
  await waitWithin(
    searching.catch(() => undefined),
    clock,
    { deadline: deadlineAfter(clock, cleanupMs) },
    late,
  ).catch((error: Error) => failures.add(error.message));
  const cleanupFailures = [...(result.cleanupFailures ?? []), ...failures];
  return { ...result, ...(orders && { orders }), ...(cleanupFailures.length > 0 && { cleanupFailures }) };
}
