import type { CommandProcess } from './command-process.js';

interface Subcommand<Config> {
  /** The output of `--help`. */
  readonly usage: string;
  /** The short usage that follows a command-line error. */
  readonly usageLine: string;
  /** The message with which a signal aborts `run`. */
  readonly interrupted: string;
  readonly describeError: (error: unknown) => string;
  /** Parses the arguments after the subcommand's name. */
  readonly parse: (args: readonly string[]) => Config;
  readonly run: (config: Config, io: CommandProcess, signal: AbortSignal) => Promise<number | void>;
}

/** Resolves with the exit code: 2 if `parse` throws, 1 if `run` rejects, and otherwise the result of `run`, or 0. */
export async function runSubcommand<Config>(io: CommandProcess, command: Subcommand<Config>): Promise<number> {
  if (io.args.some((argument) => /^--?(?:h|help)$/.test(argument))) {
    io.writeOut(command.usage);
    return 0;
  }
  const stopping = new AbortController();
  void io.stopped.then(() => stopping.abort(new Error(command.interrupted)));
  let config: Config | undefined;
  try {
    config = command.parse(io.args.slice(1));
    return (await command.run(config, io, stopping.signal)) ?? 0;
  } catch (error) {
    io.writeError(`Error: ${command.describeError(error)}\n${config === undefined ? command.usageLine : ''}`);
    return config === undefined ? 2 : 1;
  }
}
