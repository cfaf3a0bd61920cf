#!/usr/bin/env node
// The `tikv-harness` program. It connects `runHarness` to the process: arguments, streams, signals and the exit code.
import { createRequire } from 'node:module';
import { messageOf } from '../config/error-text.js';
import { forTerminal } from '../report/printable.js';
import { watchStrayErrors } from './execute/stray-errors.js';
import type { CliIo } from './io.js';
import { runHarness } from './run-harness.js';
import { isUsageError } from './usage-error.js';

watchStrayErrors((error) => {
  fail(error);
  process.exit();
});
// A reader such as `head` may close the pipe early, which is not a failure.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code === 'EPIPE') process.exit(0);
  throw error;
});
main().catch(fail);

async function main(): Promise<void> {
  const { version } = createRequire(import.meta.url)('../../package.json') as { readonly version: string };
  // The handlers are installed after parsing, so that Ctrl-C still kills a test module that hangs while it loads.
  let interruption: AbortSignal | undefined;
  const io: CliIo = {
    print: (line) => process.stdout.write(`${line}\n`),
    printStatus: (line) => process.stderr.write(`${line}\n`),
    progress: process.stderr,
    stdout: process.stdout,
    environment: process.env,
    get signal() {
      return (interruption ??= abortOnSignals());
    },
    interactive: process.stdin.isTTY && process.stdout.isTTY,
  };
  process.exitCode = await runHarness(process.argv.slice(2), io, version);
}

function fail(error: unknown): void {
  const isExpected = isUsageError(error);
  const message = messageOf(error);
  const stack = process.env['TIKV_HARNESS_STACK'] === undefined || !(error instanceof Error) ? '' : `\n${error.stack}`;
  const text = isExpected
    ? message
    : `unexpected error: ${message} (set TIKV_HARNESS_STACK=1 for a stack trace)${stack}`;
  process.stderr.write(forTerminal(`${text}\n`));
  process.exitCode = isExpected ? 2 : 1;
}

/** The first SIGINT or SIGTERM aborts the returned signal. The second exits immediately. */
function abortOnSignals(): AbortSignal {
  const controller = new AbortController();
  const stop = (): void => {
    if (controller.signal.aborted) process.exit(130);
    process.stderr.write('\nstopping after the calls in flight; press Ctrl-C again to exit immediately\n');
    controller.abort(new Error('interrupted'));
  };
  process.on('SIGINT', stop);
  process.on('SIGTERM', stop);
  return controller.signal;
}
