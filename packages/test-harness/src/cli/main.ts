#!/usr/bin/env node
// The `tikv-harness` program: flags, signals, terminal, files. Everything else is in the library.
import { createRequire } from 'node:module';
import { systemClock } from '@tikv-client/runtime';
import type { Logger } from '@tikv-client/runtime';
import { Secrets } from '@tikv-client/sql-session/internal';
import { logSettings } from '../config/settings.js';
import { announcement } from '../report/announcement.js';
import { modesOf } from '../run/options.js';
import { replayCommand } from '../run/replay.js';
import { runDemo } from '../run/run-demo.js';
import { formatSummary } from '../report/summary.js';
import { forTerminal } from '../report/printable.js';
import { ConsoleProgress } from './console-progress.js';
import { isWrongCall } from './io.js';
import type { DemoRequest } from './demo-flags.js';
import { withLog } from './open-log.js';
import { openTarget } from './open-target.js';
import { parseFlags } from './parse-flags.js';
import { watchStrayErrors } from './stray-errors.js';
import { prepareOutputs, writeOutputs } from './write-outputs.js';

watchStrayErrors((error) => {
  fail(error);
  process.exit();
});
main().catch(fail);

function fail(error: unknown): void {
  const expected = isWrongCall(error);
  const message = error instanceof Error ? error.message : String(error);
  const stack = process.env['TIKV_HARNESS_STACK'] === undefined || !(error instanceof Error) ? '' : `\n${error.stack}`;
  process.stderr.write(
    forTerminal(expected ? `${message}\n` : `unexpected: ${message} (TIKV_HARNESS_STACK=1 shows where)${stack}\n`),
  );
  process.exitCode = expected ? 2 : 1;
}

// Whoever reads no further, such as head, has seen enough.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code === 'EPIPE') process.exit(0);
  throw error;
});

async function main(): Promise<void> {
  const { version } = createRequire(import.meta.url)('../../package.json') as { readonly version: string };
  const request = await parseFlags(process.argv.slice(2), version);
  if (request.kind === 'exit') {
    (request.code === 0 ? process.stdout : process.stderr).write(request.text);
    process.exitCode = request.code;
    return;
  }
  if (request.kind === 'command') {
    process.exitCode = await request.begin({
      print: (line) => process.stdout.write(`${line}\n`),
      say: (line) => process.stderr.write(`${line}\n`),
      progress: process.stderr,
      environment: process.env,
      signal: interruption(),
      interactive: process.stdin.isTTY && process.stdout.isTTY,
    });
    return;
  }
  const { options, log: flags } = request;
  const given = { flags, environment: process.env };
  process.exitCode = await withLog(
    {
      given,
      known: logSettings,
      command: replayCommand(options, request.login?.user),
      secrets: new Secrets().add(request.login?.password),
    },
    (log) => demo(request, log),
  );
}

async function demo(request: DemoRequest, logger: Logger | undefined): Promise<number> {
  const { options, login } = request;
  const outputs = prepareOutputs(request, new Date());
  if (options.pd !== undefined && options.mode === undefined && modesOf(options).join() === 'raw') {
    process.stdout.write(
      'raw workloads only, as the cluster is taken to run API version 1; --mode txn runs the transactional ones\n',
    );
  }
  print(`${announcement(options)}\n`);
  const progress = new ConsoleProgress(process.stdout);
  const result = await runDemo(options, {
    clock: systemClock,
    openTarget: (where) => openTarget(where, { logger, login }),
    runEtcd: async (...args) => (await import('../run/run-etcd.js')).runEtcd(...args),
    signal: interruption(),
    replay: replayCommand(options, login?.user),
    logger,
    onProgress: (state) => progress.update(state),
    onWorkload: (workload) => progress.workload(workload),
    onStep: (what) => progress.step(what),
  });
  progress.stop();
  print(`\n${formatSummary(result)}`);
  for (const line of writeOutputs(result, outputs)) print(line);
  return result.interrupted ? 130 : result.ok ? 0 : 1;
}

function print(line: string): void {
  process.stdout.write(`${forTerminal(line)}\n`);
}

/** The first SIGINT or SIGTERM asks for a graceful end, the second ends at once. */
function interruption(): AbortSignal {
  const controller = new AbortController();
  const stop = (): void => {
    if (controller.signal.aborted) process.exit(130);
    process.stderr.write('\nstopping after the calls under way; once more to stop at once\n');
    controller.abort(new Error('interrupted'));
  };
  process.on('SIGINT', stop);
  process.on('SIGTERM', stop);
  return controller.signal;
}
