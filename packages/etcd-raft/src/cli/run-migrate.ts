import { clientTlsFlags, memoryReport, withFlagNames } from '@tikv-client/etcd-server/internal/cli';
import type { CommandProcess } from '@tikv-client/etcd-server/internal/cli';
import { systemClock } from '@tikv-client/runtime';
import type { Channel } from '@tikv-client/transport';
import { randomBytes } from 'node:crypto';
import { parseArgs } from 'node:util';
import { estimateMemory } from '../migrate/estimate-memory.js';
import { EtcdEnd } from '../migrate/etcd-end.js';
import { migrate } from '../migrate/migrate.js';
import { openChannel } from './client-channel.js';
import { migrateUsage, migrateUsageLine } from './migrate-usage.js';
import { parseLogin, readPasswordList } from './password-list.js';

const text = { type: 'string' } as const;

/** Runs `etcd-raft migrate`. Resolves with the exit code, which is 0 if both clusters have the same data. */
export async function runMigrate(io: CommandProcess): Promise<number> {
  let given;
  try {
    given = parseArgs({
      args: io.args.slice(1),
      options: {
        from: text,
        to: text,
        'from-user': text,
        'to-user': text,
        passwords: text,
        delete: { type: 'boolean', default: false },
        cacert: text,
        cert: text,
        key: text,
        help: { type: 'boolean', short: 'h' },
      },
    }).values;
  } catch (error) {
    io.writeError(`Error: ${(error as Error).message}\n${migrateUsageLine}`);
    return 2;
  }
  if (given.help === true) {
    io.writeOut(migrateUsage);
    return 0;
  }
  if (given.from === given.to) {
    const problem = given.from === undefined ? 'set --from, --to or both' : '--from and --to must differ';
    io.writeError(`Error: ${problem}\n${migrateUsageLine}`);
    return 2;
  }
  const stopping = new AbortController();
  void io.stopped.then(() => stopping.abort(new Error('interrupted; run the command again to resume')));
  const printError = (line: string): void => io.writeError(`${withFlagNames(line, clientTlsFlags)}\n`);
  const channels: Channel[] = [];
  try {
    const passwords =
      given.passwords === undefined
        ? new Map<string, string>()
        : readPasswordList(given.passwords, (message) => io.writeError(`Warning: ${message}\n`));
    const login = parseLogin(given['from-user']);
    if (login !== undefined && !passwords.has(login.name)) passwords.set(login.name, login.password);
    const endOf = async (urls: string | undefined, flag: string, user: string | undefined): Promise<EtcdEnd> => {
      const name = urls ?? 'http://127.0.0.1:2379';
      const own = await Promise.all(name.split(',').map((url) => openChannel(url, flag, given)));
      channels.push(...own);
      return new EtcdEnd({
        name,
        channels: own,
        clock: systemClock,
        signal: stopping.signal,
        report: printError,
        user: parseLogin(user),
      });
    };
    const from = await endOf(given.from, 'from', given['from-user']);
    const to = await endOf(given.to, 'to', given['to-user']);
    io.writeError(memoryReport(await estimateMemory(from)));
    const isEqual = await migrate(from, to, {
      passwords,
      makePassword: () => randomBytes(24).toString('base64'),
      removesExtra: given.delete,
      clock: systemClock,
      report: (line) => io.writeOut(`${line}\n`),
    });
    return isEqual ? 0 : 1;
  } catch (error) {
    printError(`Error: ${error instanceof Error ? error.message : String(error)}`);
    return 1;
  } finally {
    for (const channel of channels) channel.close();
  }
}
