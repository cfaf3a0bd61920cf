import { systemClock } from '@tikv-client/runtime';
import { messageOf } from '@tikv-client/runtime/internal';
import { etcdVersion } from '../server/server-options.js';
import type { CommandProcess } from './command-process.js';
import { logOutputs } from './log-outputs.js';
import { logRotationOf } from './log-rotation.js';
import type { NetworkConfig } from './network-config.js';
import { FlagError, isTrue, UsageError } from './parse-flags.js';
import type { GivenFlags } from './parse-flags.js';
import { createServerLog, serverLogLevel } from './server-log.js';
import type { ServerLogger } from './server-log.js';

/** A command that serves etcd's API and takes etcd's flags. */
export interface ServerCommand<Flags, Config> {
  readonly name: string;
  /** The version of the command's package. */
  readonly version: string;
  /** The release of the whole project that the command was built from. */
  readonly toolkitVersion: string;
  /** Returns the output of `--help`. */
  readonly usage: () => string;
  /** The short usage that follows a command-line error. */
  readonly usageLine: string;
  readonly readFlags: (io: CommandProcess) => Promise<Flags>;
  /** Validates the flags. */
  readonly configure: (flags: Flags) => Config;
  /** Serves until the process is asked to stop. Resolves with the exit code. */
  readonly serve: (config: Config, log: ServerLogger) => Promise<number>;
}

/** Handles `--help` and `--version`, or reads the flags, opens the log and serves. Resolves with the exit code. */
export async function runServerCommand<
  Flags extends Pick<GivenFlags, 'values'>,
  Config extends Pick<GivenFlags, 'warnings'>,
>(io: CommandProcess, command: ServerCommand<Flags, Config>): Promise<number> {
  if (io.args.some((argument) => /^--?(version|version=true)$/.test(argument))) {
    io.writeOut(versionText(command.name, command.version, command.toolkitVersion));
    return 0;
  }
  if (io.args.some((argument) => /^--?(h|help)$/.test(argument))) {
    io.writeOut(command.usage());
    return 0;
  }
  let config: Config;
  let tunesGc: boolean;
  let log = createServerLog({
    write: io.writeError,
    clock: systemClock,
    level: 'info',
    format: 'json',
    command: command.name,
  });
  try {
    const flags = await command.readFlags(io);
    log = logOf(flags.values, io, command.name);
    config = command.configure(flags);
    tunesGc = isTrue(flags.values['tune-gc']);
  } catch (error) {
    const remedy = error instanceof FlagError ? error.remedy : undefined;
    if (error instanceof UsageError) {
      io.writeError([error.message, remedy, command.usageLine].filter(Boolean).join('\n'));
      return 2;
    }
    log.warn('failed to verify flags', { error: etcdMessageOf(error), ...(remedy && { remedy }) });
    return 1;
  }
  io.onUnexpected((message, fatal) => (fatal ? log.fatal(message) : log.warn(message)));
  for (const warning of config.warnings) log.warn(warning);
  if (tunesGc) io.tuneGc?.(log);
  return command.serve(config, log);
}

/** Logs that the server is ready for clients, and notifies systemd. */
export function announceReady(
  endpoints: readonly string[],
  { clientTls }: NetworkConfig,
  log: ServerLogger,
  io: CommandProcess,
): void {
  const address = endpoints.join();
  const manner = clientTls === undefined ? 'insecurely; this is strongly discouraged!' : 'securely';
  log.info(`serving client traffic ${manner}`, { traffic: 'grpc+http', address });
  log.info('ready to serve client requests');
  preloadRequestModules();
  io.notifyReady().then(
    (message) => message !== undefined && log.info(message),
    (error: unknown) => log.error('failed to notify systemd for readiness', { error }),
  );
}

/**
 * Loads the modules that requests import on first use, without delaying the start. Node caches a failed import, so a
 * first use while no file descriptor is free would break passwords or WebSockets until a restart.
 */
function preloadRequestModules(): void {
  // If a module cannot be loaded, the requests that need it report that.
  void Promise.allSettled([import('bcrypt'), import('ws')]);
}

/** Returns an error's message for the log, with etcd's text for a missing file. */
export function etcdMessageOf(error: unknown): string {
  if (error instanceof Error && 'code' in error && error.code === 'ENOENT') {
    const { syscall, path } = error as NodeJS.ErrnoException;
    return `${syscall} ${path}: no such file or directory`;
  }
  return messageOf(error);
}

function logOf(values: GivenFlags['values'], io: CommandProcess, command: string): ServerLogger {
  const { logger } = values;
  if (logger === 'capnslog') throw new FlagError('--logger=capnslog is removed in v3.5');
  if (logger !== 'zap') throw new FlagError(`unknown logger option ${JSON.stringify(logger)}`);
  // An empty value means the default, because systemd units and scripts pass --log-level=${LEVEL} with LEVEL unset.
  const level = serverLogLevel(values['log-level'] || 'info');
  const format = values['log-format'] || 'json';
  if (level === undefined) throw new FlagError(`unrecognized level: ${JSON.stringify(values['log-level'])}`);
  if (format !== 'json' && format !== 'console')
    throw new FlagError(`unknown log format: ${format}, supported values json, console`);
  const rotation = isTrue(values['enable-log-rotation'])
    ? logRotationOf(values['log-rotation-config-json'])
    : undefined;
  const write = logOutputs(values['log-outputs'], rotation, io, systemClock);
  return createServerLog({ write, clock: systemClock, level, format, command });
}

/** Returns the output of `--version`. Other programs parse the first line and the last. */
function versionText(command: string, version: string, toolkitVersion: string): string {
  const lines = [
    `etcd Version: ${etcdVersion}`,
    `Git SHA: ${command}`,
    `Node Version: ${process.version}`,
    `Node OS/Arch: ${process.platform}/${process.arch}`,
    `tikv-toolkit Version: ${toolkitVersion}`,
    `${command} Version: ${version}`,
  ];
  return `${lines.join('\n')}\n`;
}
