#!/usr/bin/env node
// The `tikv-harness` program. It connects `runHarness` to the process: arguments, streams, signals and the exit code.
import { keepExitCodeAfterHangup } from '@tikv-client/runtime';
import { name as packageName, toolkitVersion, version } from '../../package.json';
import { forTerminal } from '../report/printable.js';
import { demoLauncher } from './demo-launcher.js';
import { watchStrayErrors } from './execute/stray-errors.js';
import type { CliIo } from './io.js';
import { runHarness } from './run-harness.js';
import { describeFailure, isUsageError } from './usage-error.js';

/** How long the clean-up after an unexpected error may take. */
const cleanupMs = 60_000;
/**
 * `timeout` and `npx` forward a signal, so it can arrive twice. A repeat within this time is ignored, instead of
 * counting as a second Ctrl-C.
 */
const duplicateSignalMs = 100;

const interruption = new AbortController();
const uncaught = new AbortController();
let isRunning = false;
let reportAgain: (() => Promise<unknown>) | undefined;
let isOutputClosed = false;

keepExitCodeAfterHangup();
watchStrayErrors((error) => {
  if (uncaught.signal.aborted) return;
  fail(error);
  uncaught.abort(error);
  interruption.abort(error);
  setTimeout(() => process.exit(), cleanupMs).unref();
  if (!isRunning) exitAfterUncaughtError();
});
// A write error on stdout or stderr must not stop the command, which still has to clean up, write its reports and set
// its exit code.
process.stderr.on('error', () => undefined);
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  // A reader such as `head` may close the pipe early, and a terminal may hang up. Neither is a failure.
  const hasReaderLeft = error.code === 'EPIPE' || error.code === 'ECONNRESET' || process.stdout.isTTY;
  if (!isOutputClosed && !hasReaderLeft) {
    process.stderr.write(`cannot write to standard output: ${error.message}\n`);
    process.exitCode ||= 1;
  }
  isOutputClosed = true;
});
void main()
  .catch(fail)
  .finally(() => {
    isRunning = false;
    if (uncaught.signal.aborted) exitAfterUncaughtError();
  });

async function main(): Promise<void> {
  const io: CliIo = {
    print: (line) => process.stdout.write(`${line}\n`),
    printStatus: (line) => process.stderr.write(`${line}\n`),
    progress: process.stderr,
    stdout: process.stdout,
    environment: process.env,
    demoLauncher: demoLauncher({ script: process.argv[1] ?? '', cwd: process.cwd(), environment: process.env }),
    isOutputClosed: () => isOutputClosed,
    // The handlers are installed after parsing, so that Ctrl-C still kills a test module that hangs while it loads.
    get signal() {
      if (!isRunning) abortOnSignals();
      isRunning = true;
      return interruption.signal;
    },
    uncaught: uncaught.signal,
    onReport: (again) => void (reportAgain = again),
    interactive: process.stdin.isTTY && process.stdout.isTTY,
  };
  const exitCode = await runHarness(process.argv.slice(2), io, toolkitVersion);
  // Scripts read the whole of stdout as the release, so the package's version goes to stderr.
  if (process.argv[2] === '--version') process.stderr.write(`${packageName} ${version}\n`);
  if (exitCode !== 0 && !uncaught.signal.aborted) process.exitCode = exitCode;
}

/** Corrects a report that preceded the error, and exits. The error's source, such as a timer, may still be active. */
function exitAfterUncaughtError(): void {
  if (reportAgain === undefined) process.exit();
  void reportAgain()
    .catch(fail)
    .finally(() => process.exit());
}

function fail(error: unknown): void {
  const isExpected = isUsageError(error);
  const message = describeFailure(error);
  const stack = process.env['TIKV_HARNESS_STACK'] === undefined || !(error instanceof Error) ? '' : `\n${error.stack}`;
  const text = isExpected ? message : `${message} (set TIKV_HARNESS_STACK=1 for a stack trace)${stack}`;
  process.stderr.write(forTerminal(`${text}\n`));
  process.exitCode = isExpected ? 2 : 1;
}

/** The first SIGINT, SIGTERM or SIGHUP interrupts the command. A later SIGINT or SIGTERM exits immediately. */
function abortOnSignals(): void {
  let firstAt: number | undefined;
  const stop = (signal: NodeJS.Signals): void => {
    if (firstAt === undefined) {
      firstAt = performance.now();
      process.stderr.write('\nstopping after the calls in flight; press Ctrl-C again to exit immediately\n');
      interruption.abort(new Error('interrupted'));
    } else if (signal !== 'SIGHUP' && performance.now() - firstAt > duplicateSignalMs) process.exit(130);
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, stop);
}
