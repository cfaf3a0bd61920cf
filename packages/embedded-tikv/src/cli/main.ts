#!/usr/bin/env node
import { keepExitCodeAfterHangup } from '@tikv-client/runtime';
import { name as packageName, toolkitVersion, version } from '../../package.json';
import { runCluster } from './run-cluster.js';

/** After a stop signal, the process exits once its ports are closed, or with code 1 after this timeout. */
const stopMs = 10_000;

keepExitCodeAfterHangup();
let isStopping = false;
const stopped = new Promise<void>((resolve) => {
  const stop = (): void => {
    isStopping = true;
    resolve();
    setTimeout(() => process.exit(1), stopMs).unref();
  };
  process.once('SIGTERM', stop).once('SIGINT', stop);
  // A terminal that closes can send SIGHUP twice: through the shell and through the kernel.
  process.on('SIGHUP', stop);
});
// A process that reads our output and then exits, such as `head -1`, must not stop the cluster or change the exit code.
for (const output of [process.stdout, process.stderr]) output.on('error', () => undefined);

runCluster({
  args: process.argv.slice(2),
  version: toolkitVersion,
  writeOut: (text) => process.stdout.write(text),
  writeError: (text) => process.stderr.write(text),
  stopped,
}).then(
  (exitCode) => {
    process.exitCode = exitCode;
    // Scripts read the whole of stdout as the release, so the package's version goes to stderr.
    if (process.argv[2] === '--version') process.stderr.write(`${packageName} ${version}\n`);
    // Exiting frees the memory at once. A natural exit would tear down the data structures first.
    if (isStopping) process.exit();
  },
  (error: unknown) => {
    process.stderr.write(`error: ${error instanceof Error ? error.message : String(error)}\n`);
    process.exitCode = 1;
  },
);
