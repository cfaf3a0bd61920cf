#!/usr/bin/env node
// The `tikv` program: connects the process's streams and signals to `runTikvCommand`.
import { fstatSync, writeFileSync } from 'node:fs';
import { keepExitCodeAfterHangup } from '@tikv-client/runtime';
import { name as packageName, toolkitVersion, version } from '../../package.json';
import { exitCodes } from '../command-error.js';
import type { CommandOutput } from '../context/io.js';
import { runTikvCommand } from './run.js';

keepExitCodeAfterHangup();
const interruption = new AbortController();
for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  // The first signal lets the command report its state and release its locks. The second one does not wait for that.
  process.on(name, () => {
    // A terminal that closes can send SIGHUP twice: through the shell and through the kernel.
    if (interruption.signal.aborted && name !== 'SIGHUP') process.exit(exitCodes.interrupted);
    interruption.abort(new Error('interrupted'));
  });
}

void runTikvCommand(process.argv.slice(2), {
  stdin: { [Symbol.asyncIterator]: () => process.stdin[Symbol.asyncIterator]() },
  stdout: outputOf(process.stdout),
  stderr: outputOf(process.stderr),
  env: process.env,
  signal: interruption.signal,
  version: toolkitVersion,
}).then((exitCode) => {
  // Scripts read the whole of stdout as the release, so the package's version goes to stderr.
  if (process.argv[2] === '--version' || process.argv[2] === '-V') process.stderr.write(`${packageName} ${version}\n`);
  // Exit explicitly, because an open stdin, or a stdout whose reader has stalled, would keep the process alive.
  process.stderr.write('', () => process.exit(exitCode));
});

function outputOf(stream: NodeJS.WriteStream & { readonly fd: number }): CommandOutput {
  // Node's stream for a file ignores a short write, so a full disk would truncate the last chunk without an error.
  if (fstatSync(stream.fd, { bigint: true }).isFile()) return { write: (chunk) => writeFileSync(stream.fd, chunk) };
  // Ignore the event, because the callback of each write receives the same error.
  stream.on('error', () => undefined);
  return {
    isTerminal: stream.isTTY,
    write: (chunk) =>
      new Promise((resolve, reject) => stream.write(chunk, (error) => (error ? reject(error) : resolve()))),
  };
}
