#!/usr/bin/env node
import { notifySystemd } from './notify-systemd.js';
import { runServer } from './run-server.js';
import { writeFreely } from './write-freely.js';
import type { CommandProcess } from './command-process.js';

/** Longest time between the signal and the end of the process: that of a call that gets no answer, and a little more. */
const stopMs = 8_000;

let signalled: NodeJS.Signals | undefined;
const stopped = new Promise<'signal'>((resolve) => {
  for (const signal of ['SIGTERM', 'SIGINT'] as const) {
    process.once(signal, () => {
      signalled = signal;
      resolve('signal');
      setTimeout(() => end(0), stopMs).unref();
    });
  }
});

const io: CommandProcess = {
  args: process.argv.slice(2),
  environment: process.env,
  writeOut: writeFreely(process.stdout),
  writeError: writeFreely(process.stderr),
  stopped,
  tellReady: () => notifySystemd(process.env, process.getuid?.() === 0),
  onUnexpected(tell) {
    // Whoever reads the log expects nothing else on either stream.
    process.removeAllListeners('warning');
    process.on('warning', (warning) => tell(warning.message, false));
    process.on('uncaughtException', (error) => {
      tell(error.stack ?? error.message, true);
      process.exit(1);
    });
  },
};

/** After a signal a process ends by that signal, as etcd does: whoever sent it can tell. The first process of a container cannot. */
function end(code: number): void {
  if (signalled === undefined || process.pid === 1) process.exit(code);
  process.removeAllListeners(signalled);
  process.kill(process.pid, signalled);
}

/** Loaded on demand, so that a server does not pay for them. */
const commands = new Map<string, (given: CommandProcess) => Promise<number>>([
  ['snapshot', async (given) => (await import('./run-snapshot.js')).runSnapshot(given)],
  ['migrate', async (given) => (await import('./run-migrate.js')).runMigrate(given)],
]);
const command = commands.get(io.args[0] ?? '') ?? runServer;
command(io).then(end, (error: unknown) => {
  io.writeError(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exit(1);
});
