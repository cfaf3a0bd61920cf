import { keepExitCodeAfterHangup, systemClock } from '@tikv-client/runtime';
import { notifySystemd } from './notify-systemd.js';
import { tuneGc } from './tune-gc.js';
import { writeFreely } from './write-freely.js';
import type { CommandProcess } from './command-process.js';

/** The maximum time from a signal to the exit: the request timeout plus a margin. */
const stopMs = 8_000;

/** Runs a command as this process, and exits with the code that it resolves with. */
export function runProcess(command: (io: CommandProcess) => Promise<number>): void {
  keepExitCodeAfterHangup();
  let signalled: NodeJS.Signals | undefined;
  const stopped = new Promise<'signal'>((resolve) => {
    const stop = (signal: NodeJS.Signals): void => {
      signalled ??= signal;
      resolve('signal');
      setTimeout(() => end(0, signalled), stopMs).unref();
    };
    process.once('SIGTERM', stop).once('SIGINT', stop);
    // A terminal that closes can send SIGHUP twice: through the shell and through the kernel.
    process.on('SIGHUP', stop);
  });

  const io: CommandProcess = {
    args: process.argv.slice(2),
    environment: process.env,
    writeOut: writeFreely(process.stdout),
    writeError: writeFreely(process.stderr),
    stopped,
    notifyReady: () => notifySystemd(process.env, process.getuid?.() === 0),
    tuneGc: (logger) => tuneGc(systemClock, logger),
    onUnexpected(handler) {
      // Log collectors expect only log lines on both streams.
      process.removeAllListeners('warning');
      process.on('warning', (warning) => handler(warning.message, false));
      process.on('uncaughtException', (error) => {
        handler(error.stack ?? error.message, true);
        process.exit(1);
      });
    },
  };

  command(io).then(
    (code) => end(code, signalled),
    (error: unknown) => {
      io.writeError(`${error instanceof Error ? error.message : String(error)}\n`);
      process.exit(1);
    },
  );
}

/**
 * Exits the process. If it was stopped by a signal, it raises that signal again, as etcd does, so that its exit status
 * shows the signal. PID 1 of a container and a process on Windows cannot end that way, so they exit with `code`.
 */
function end(code: number, signalled: NodeJS.Signals | undefined): void {
  if (signalled === undefined || process.pid === 1 || process.platform === 'win32') process.exit(code);
  process.removeAllListeners(signalled);
  process.kill(process.pid, signalled);
}
