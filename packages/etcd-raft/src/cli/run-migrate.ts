import { systemClock } from '@tikv-client/runtime';
import { createGrpcTransport, parseEndpoint } from '@tikv-client/transport';
import type { Channel, ChannelOptions } from '@tikv-client/transport';
import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { parseArgs } from 'node:util';
import { EtcdEnd } from '../migrate/etcd-end.js';
import { migrate } from '../migrate/migrate.js';
import type { CommandProcess } from './command-process.js';
import { parseLogin, readPasswordList } from './password-list.js';

const usage = `Usage:
  etcd-raft migrate --from URL,... [--to URL,...]
  etcd-raft migrate --to URL,... [--from URL,...]

Takes keys, leases, roles and users from one etcd or etcd-raft to another, by etcd's API. Run it again to go on after it was broken off,
or to take over what has changed.

  --from, --to                 Members, as http://HOST:PORT or https://HOST:PORT. Default: 127.0.0.1:2379
  --from-user, --to-user       NAME:PASSWORD, where authentication is on
  --passwords FILE             NAME:PASSWORD, a line each, for users that are made: no API tells passwords
  --delete                     Remove keys that only the new place has
  --cacert, --cert, --key      Files for the members that are given as https://. All others are reached in plain text.

Exit code: 0 when the new place has the same keys, and all leases, roles and users of the old one. 1 when it has not: it has keys of its own
and --delete was not given, the old place was written to all the time, or something failed. 2 for a command line that cannot be read.
`;

const text = { type: 'string' } as const;

/** `etcd-raft migrate …`. Resolves with the exit code: 0 when both are equal. */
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
    io.writeError(`Error: ${(error as Error).message}\n${usage}`);
    return 2;
  }
  if (given.help === true) {
    io.writeOut(usage);
    return 0;
  }
  if (given.from === given.to) {
    io.writeError(usage);
    return 2;
  }
  const stopping = new AbortController();
  void io.stopped.then(() => stopping.abort(new Error('stopped; run it again to go on')));
  const channels: Channel[] = [];
  try {
    const passwords =
      given.passwords === undefined
        ? new Map<string, string>()
        : readPasswordList(given.passwords, (message) => io.writeError(`Warning: ${message}\n`));
    const login = parseLogin(given['from-user']);
    if (login !== undefined && !passwords.has(login.name)) passwords.set(login.name, login.password);
    const tls = {
      ca: given.cacert === undefined ? undefined : await readFile(given.cacert),
      cert: given.cert === undefined ? undefined : await readFile(given.cert),
      key: given.key === undefined ? undefined : await readFile(given.key),
    };
    const endOf = (urls: string | undefined, field: string, user: string | undefined): EtcdEnd => {
      const name = urls ?? 'http://127.0.0.1:2379';
      const own = name.split(',').map((url) => open(url, field, tls));
      channels.push(...own);
      return new EtcdEnd({
        name,
        channels: own,
        clock: systemClock,
        signal: stopping.signal,
        tell: (line) => io.writeError(`${line}\n`),
        user: parseLogin(user),
      });
    };
    const from = endOf(given.from, 'from', given['from-user']);
    const to = endOf(given.to, 'to', given['to-user']);
    const isEqual = await migrate(from, to, {
      passwords,
      makePassword: () => randomBytes(24).toString('base64'),
      removesExtra: given.delete,
      clock: systemClock,
      tell: (line) => io.writeOut(`${line}\n`),
    });
    return isEqual ? 0 : 1;
  } catch (error) {
    io.writeError(`Error: ${error instanceof Error ? error.message : String(error)}\n`);
    return 1;
  } finally {
    for (const channel of channels) channel.close();
  }
}

function open(url: string, field: string, tls: ChannelOptions['tls']): Channel {
  return createGrpcTransport().open(parseEndpoint(url, field), /^(?:https|unixs):/.test(url) ? { tls } : {});
}
