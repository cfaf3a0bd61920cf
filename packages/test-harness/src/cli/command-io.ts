import { Secrets } from '@tikv-client/sql-session/internal';
import { forTerminal } from '../report/printable.js';
import type { ParsedCommand } from './command.js';
import type { CliIo } from './io.js';
import { maskCommand } from './mask-result.js';
import { openLog } from './open-log.js';

/**
 * Calls `work` with the I/O of a command. Its output is masked and escaped for a terminal, and it has a log if
 * `--log-file` is set. The log records the command line and the exit code. `work` calls `logCommand` only after it has
 * read the login's password, so that the password is masked in the logged command line.
 */
export async function withCommandIo(
  { definition, config, replay, log: settings }: ParsedCommand,
  processIo: CliIo,
  work: (io: CliIo, logCommand: () => void) => Promise<number>,
): Promise<number> {
  const secrets = new Secrets();
  // Skip the login's password here. `chooseTarget` registers it, once the user name is known.
  for (const [key, { value }] of config.written)
    if (definition.settings[key]?.secret === true && key !== 'server.password') secrets.add(String(value));
  const io: CliIo = {
    ...processIo,
    print: (line) => processIo.print(forTerminal(line)),
    printStatus: (line) => processIo.printStatus(forTerminal(line)),
    secrets,
  };
  const { 'log.file': file, 'log.level': level, 'log.size': size } = settings;
  if (file === undefined) return work(io, () => undefined);
  const log = await openLog({ file, level, size }, secrets);
  const { logger } = log;
  const logCommand = (): void => logger.info('begin', { command: maskCommand(replay, secrets) });
  try {
    const exitCode = await work({ ...io, log: logger }, logCommand);
    logger.info('end', { exitCode });
    return exitCode;
  } catch (error) {
    logger.error('end', { error: String(error) });
    throw error;
  } finally {
    log.close();
  }
}
