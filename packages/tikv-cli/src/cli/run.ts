import { CommanderError } from 'commander';
import { exitCodes } from '../command-error.js';
import { Context } from '../context/context.js';
import type { CommandIo } from '../context/io.js';
import { StdoutClosedError, writeMessage } from '../context/printer.js';
import { escapeMessage } from '../format/escape.js';
import { describeFailure } from './describe-failure.js';
import { rejectFlagAsValue } from './flags.js';
import { createProgram } from './program.js';
import type { Invocation } from './program.js';

const helpWidth = 110;

/**
 * Runs the `tikv` command in this process and resolves to its exit code. Failures are printed to `io.stderr`, not thrown.
 *
 * @param args the command line without the program's name
 * @example
 * ```ts
 * const exitCode = await runTikvCommand(['get', 'user/1', '--url', 'tikv://pd-1:2379'], {
 *   stdin: process.stdin,
 *   stdout: { write: (chunk) => void process.stdout.write(chunk) },
 *   stderr: { write: (chunk) => void process.stderr.write(chunk) },
 * });
 * ```
 */
export async function runTikvCommand(args: readonly string[], io: CommandIo): Promise<number> {
  const parsed = parse(args, io);
  if (parsed === undefined) return exitCodes.usage;
  const context = new Context(io, parsed.flags);
  try {
    await parsed.run(context);
    await context.print.flush();
    return exitCodes.ok;
  } catch (error) {
    // A closed stdout is a success: a reader such as `head` has seen enough. After Ctrl-C, which also ends the reader,
    // the command counts as interrupted instead.
    if (error instanceof StdoutClosedError && !context.signal.aborted) return exitCodes.ok;
    const { kind, message, code } = describeFailure(error, context.signal.aborted);
    // The results before the failure are valid. If they cannot be written, the first failure is still the one to report.
    await context.print.flush().catch(() => undefined);
    context.print.error(message, { kind, code });
    return exitCodes[kind];
  } finally {
    await context.close();
  }
}

/** Returns undefined after it has reported a usage error. */
function parse(args: readonly string[], io: CommandIo): Invocation | undefined {
  let help = '';
  let invocation: Invocation = { flags: {}, run: async ({ print }) => print.write(help) };
  const output = {
    writeOut: (text: string) => void (help += text),
    writeErr: (text: string) => writeMessage(io, escapeMessage(text)),
    getOutHelpWidth: () => helpWidth,
    getErrHelpWidth: () => helpWidth,
  };
  try {
    createProgram(io.version ?? 'unknown', output, (parsed) => (invocation = parsed))
      .hook('preAction', (_, command) => rejectFlagAsValue(command, args))
      .parse(args, { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode !== 0) return undefined;
  }
  return invocation;
}
