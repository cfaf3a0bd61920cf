import {
  clientTlsFlags,
  isTrue,
  memoryReport,
  parseSubcommand,
  runSubcommand,
  UsageError,
  withFlagNames,
} from '@tikv-client/etcd-server/internal/cli';
import type { CommandProcess, GivenFlags } from '@tikv-client/etcd-server/internal/cli';
import { systemClock } from '@tikv-client/runtime';
import { messageOf } from '@tikv-client/runtime/internal';
import type { Channel } from '@tikv-client/transport';
import { randomBytes } from 'node:crypto';
import { estimateMemory } from '../migrate/estimate-memory.js';
import { EtcdEnd } from '../migrate/etcd-end.js';
import { migrate } from '../migrate/migrate.js';
import { openChannel } from './client-channel.js';
import { migrateFlagTable, migrateUsage, migrateUsageLine } from './migrate-usage.js';
import { parseLogin, readPasswordList } from './password-list.js';

type MigrateFlags = GivenFlags<keyof typeof migrateFlagTable>;

/** Runs `etcd-raft migrate`. Resolves with the exit code, which is 0 if both clusters have the same data. */
export function runMigrate(io: CommandProcess): Promise<number> {
  return runSubcommand(io, {
    usage: migrateUsage,
    usageLine: migrateUsageLine,
    interrupted: 'interrupted; run the command again to resume',
    describeError: (error) => withFlagNames(messageOf(error), clientTlsFlags),
    parse,
    run,
  });
}

function parse(args: readonly string[]): MigrateFlags {
  const flags = parseSubcommand(migrateFlagTable, args);
  const extra = flags.positionals.find((word) => word !== '--' || args.at(-1) !== '--');
  if (extra !== undefined) throw new UsageError(`expected a flag, got ${JSON.stringify(extra)}`);
  const [from, to] = (['from', 'to'] as const).map((end) => (flags.given.has(end) ? flags.values[end] : undefined));
  if (from === to)
    throw new UsageError(from === undefined ? 'set --from, --to or both' : '--from and --to must differ');
  return flags;
}

async function run({ values, given }: MigrateFlags, io: CommandProcess, signal: AbortSignal): Promise<number> {
  const report = (line: string): void => io.writeError(`${withFlagNames(line, clientTlsFlags)}\n`);
  const channels: Channel[] = [];
  try {
    const passwords = given.has('passwords')
      ? readPasswordList(values.passwords, (message) => io.writeError(`Warning: ${message}\n`))
      : new Map<string, string>();
    const login = parseLogin(values['from-user']);
    if (login !== undefined && !passwords.has(login.name)) passwords.set(login.name, login.password);
    const endOf = async (end: 'from' | 'to'): Promise<EtcdEnd> => {
      const own = await Promise.all(values[end].split(',').map((url) => openChannel(url, end, values)));
      channels.push(...own);
      const user = parseLogin(values[`${end}-user`]);
      if (user === undefined && values[`${end}-user`] !== '')
        io.writeError(`Warning: --${end}-user is ignored, because it is not NAME:PASSWORD\n`);
      return new EtcdEnd({ name: values[end], channels: own, clock: systemClock, signal, report, user });
    };
    const from = await endOf('from');
    const to = await endOf('to');
    io.writeError(memoryReport(await estimateMemory(from)));
    const isEqual = await migrate(from, to, {
      passwords,
      makePassword: () => randomBytes(24).toString('base64'),
      removesExtra: isTrue(values.delete),
      clock: systemClock,
      report: (line) => io.writeOut(`${line}\n`),
    });
    return isEqual ? 0 : 1;
  } finally {
    for (const channel of channels) channel.close();
  }
}
