import { ServerAddressError } from '@tikv-client/sql-session';
import { resolveServerAddress } from '@tikv-client/sql-session/internal';
import type { ResolvedConfig } from '../../config/resolve-config.js';
import { runSettings } from '../../config/settings.js';
import type { serverSettings } from '../../config/settings.js';
import { isSchedulePath } from '../../plugin/load-schedule.js';
import type { CliIo } from '../io.js';
import { UsageError } from '../usage-error.js';
import { addPassword } from './choose-target.js';
import type { SqlTarget } from './choose-target.js';
import { readPassword, readPem } from './read-files.js';
import { rejectFlags } from './reject-flags.js';

type RunConfig = ResolvedConfig<typeof runSettings & typeof serverSettings>;

/** A comparison applies `--timeout` itself. Its test has this much longer, to report a hang and to clean up. */
export const outageMs = 60_000;

/** Rejects the flags that contradict `--all-orders` or `--against`, or that have no effect without them. */
export function rejectOrderFlags(config: RunConfig, args: readonly string[], isSqlServer: boolean): void {
  const {
    'run.against': against,
    'run.allOrders': allOrders,
    'run.writeAnswers': writesAnswers,
    'run.interleavings': interleavings,
  } = config.values;
  const unusable = !isSqlServer
    ? 'needs a SQL server as --target'
    : args.length === 0 || !args.every(isSchedulePath)
      ? 'takes only schedules and pasted reports, as in "run report.txt"'
      : undefined;
  const search = against === undefined ? (allOrders ? '--all-orders' : undefined) : '--against';
  // A configuration file can set the search too. It then applies to the schedules among the arguments.
  const isSearching = search !== undefined && args.some(isSchedulePath);
  if (isSearching && !isSqlServer) throw new UsageError(`${search}: ${unusable}`);
  const conflict = isSearching ? `cannot be combined with ${search}` : undefined;
  const withTwoServers = against === undefined ? undefined : conflict;
  const takesSettings = against !== undefined || !(allOrders || writesAnswers || interleavings !== undefined);
  rejectFlags(config, runSettings, {
    'run.against': unusable,
    'run.allOrders': unusable,
    'run.maxOrders': search === undefined ? 'needs --all-orders or --against' : undefined,
    'run.againstPasswordFile': against === undefined ? 'needs --against' : undefined,
    'run.againstSet': against === undefined ? 'needs --against' : undefined,
    'run.targetSet':
      unusable ??
      (takesSettings ? undefined : 'cannot be combined with --all-orders, --interleavings or --write-answers'),
    'run.interleavings': conflict && `${conflict}; use --max-orders`,
    'run.writeAnswers': conflict,
    'run.record': conflict,
    'run.compare': withTwoServers,
    'run.keepSchemas': withTwoServers,
  });
}

/**
 * Plans the connection to the server of `--against`, if there is one. It never gets the login or the client certificate
 * of `--target`. It shares `--ca` if its URL has `?tls=required`.
 */
export function planAgainst(
  {
    values,
  }: ResolvedConfig<Pick<typeof runSettings, 'run.against' | 'run.againstPasswordFile'> & typeof serverSettings>,
  io: CliIo,
): SqlTarget | undefined {
  const { 'run.against': url, 'run.againstPasswordFile': file } = values;
  if (url === undefined) return undefined;
  try {
    const { password: inUrl, ...address } = resolveServerAddress(url);
    const password =
      inUrl !== '' ? inUrl : file === undefined ? undefined : readPassword(file, '--against-password-file');
    addPassword(io, address.user, password);
    const ca = address.tls === 'required' ? readPem('ca', values['server.ca']) : undefined;
    const options = { ...address, password, ca, connectTimeoutMs: values['server.connectTimeout'] };
    const mayPrompt = values['server.passwordPrompt'];
    return { kind: 'sql', options, isExplicit: true, isAgainst: true, mayPrompt, start: undefined };
  } catch (error) {
    throw error instanceof ServerAddressError ? new UsageError(`--against: ${error.message}`, { cause: error }) : error;
  }
}
