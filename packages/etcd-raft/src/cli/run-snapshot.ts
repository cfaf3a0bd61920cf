import { authMethods, etcdserverpb, maintenanceMethods } from '@tikv-client/etcd-proto';
import { restoreMember } from '@tikv-client/raft-node/internal';
import { createSystemDisk, silentLogger, systemClock, systemRandom } from '@tikv-client/runtime';
import { callMethod, createGrpcTransport, parseEndpoint, StatusCode } from '@tikv-client/transport';
import type { Channel } from '@tikv-client/transport';
import { open, readFile, rename, rm } from 'node:fs/promises';
import { bumpRevision } from '../store/bump-revision.js';
import { EtcdStore } from '../store/etcd-store.js';
import type { CommandProcess } from './command-process.js';
import { makeDataFolder } from './data-folder.js';
import { directoryProblem } from './data-of-etcd.js';
import { systemResolver } from './discovery/system-resolver.js';
import { initialClusterOf } from './initial-cluster-flags.js';
import { UsageError } from './parse-flags.js';
import { openSnapshotFile } from './snapshot-file.js';
import { snapshotFlags } from './snapshot-flags.js';
import type { SnapshotFlags, SnapshotOptions } from './snapshot-flags.js';
import { writtenStatus } from './snapshot-status.js';
import { walDirOf } from './wal-dir.js';

const usage = `Usage:
  etcd-raft snapshot save FILE [--endpoints URL] [--user NAME:PASSWORD]
      [--cacert FILE] [--cert FILE --key FILE], for TLS
  etcd-raft snapshot restore FILE [--data-dir DIR] [--wal-dir DIR] [--name NAME]
      [--initial-cluster NAME=URL,...]
      [--initial-cluster-token TOKEN] [--initial-advertise-peer-urls URL,...]
      [--bump-revision NUMBER --mark-compacted], for clients that know the later state
  etcd-raft snapshot status FILE [-w | --write-out simple|json|table|fields]

FILE may be a snapshot of etcd. With --skip-hash-check it may also be member/snap/db
in the data directory of an etcd that has been stopped.
`;

const loginMs = 10_000;

/** `etcd-raft snapshot …`. Resolves with the exit code. */
export async function runSnapshot(io: CommandProcess): Promise<number> {
  const [, action = '', ...rest] = io.args;
  if ([action, ...rest].some((argument) => /^--?(h|help)$/.test(argument))) {
    io.writeOut(usage);
    return 0;
  }
  const run = actions.get(action);
  let flags: SnapshotFlags;
  try {
    if (run === undefined) throw new UsageError(`save, restore or status is wanted, got ${JSON.stringify(action)}`);
    flags = snapshotFlags(rest);
  } catch (error) {
    io.writeError(`Error: ${(error as Error).message}\n${usage}`);
    return 2;
  }
  try {
    await run(flags, io);
    return 0;
  } catch (error) {
    io.writeError(`Error: ${directoryProblem(error)}\n`);
    return 1;
  }
}

async function save({ file, options }: SnapshotFlags, io: CommandProcess): Promise<void> {
  const channel = await connect(options);
  const unfinished = `${file}.part`;
  const out = await open(unfinished, 'w', 0o600);
  try {
    const metadata = options.user === '' ? [] : [await tokenOf(options.user, channel)];
    let written = Promise.resolve();
    await new Promise<void>((resolve, reject) => {
      const { path, request, response } = maintenanceMethods.Snapshot;
      const stream = channel.stream(
        path,
        { deadline: Infinity, metadata },
        {
          onMessage(bytes) {
            const { blob } = response.decode(bytes);
            written = written.then(() => out.appendFile(blob));
            written.catch(reject);
          },
          onEnd: ({ code, message }) => (code === StatusCode.OK ? resolve() : reject(new Error(message))),
        },
      );
      stream.send(request.encode(etcdserverpb.SnapshotRequest.fromPartial({})));
      stream.end();
    });
    await written;
    await out.sync();
    await openSnapshotFile(unfinished);
    await rename(unfinished, file);
    io.writeOut(`Snapshot saved at ${file}\n`);
  } finally {
    channel.close();
    await out.close();
    await rm(unfinished, { force: true });
  }
}

async function connect({ endpoints, cacert, cert, key }: SnapshotOptions): Promise<Channel> {
  const [url = ''] = endpoints.split(',', 1);
  const address = parseEndpoint(url, 'endpoints');
  // As in etcdctl, certificate flags select TLS for an endpoint without a scheme. The login must not be sent in plain text then.
  const hasScheme = /^(?:https?|unixs?):/.test(url);
  const isSecure = hasScheme ? /^(?:https|unixs):/.test(url) : [cacert, cert, key].some((path) => path !== '');
  if (!isSecure) return createGrpcTransport().open(address);
  const read = async (path: string) => (path === '' ? undefined : readFile(path));
  const [ca, ownCert, ownKey] = await Promise.all([cacert, cert, key].map(read));
  return createGrpcTransport().open(address, { tls: { ca, cert: ownCert, key: ownKey } });
}

/** The metadata that says who asks. */
async function tokenOf(user: string, channel: Channel): Promise<readonly [string, string]> {
  const colon = user.indexOf(':');
  if (colon < 1) throw new Error('--user: NAME:PASSWORD is wanted');
  const request = { name: user.slice(0, colon), password: user.slice(colon + 1) };
  const deadline = systemClock.monotonic() + loginMs;
  const { token } = await callMethod(channel, authMethods.Authenticate, request, { deadline });
  return ['token', token];
}

async function restore({ file, options, given, bump, isTrusted }: SnapshotFlags, io: CommandProcess): Promise<void> {
  const state = await openSnapshotFile(file, { isTrusted });
  // Nothing else tells whether such a file is whole, and a member must not find out when it is started.
  if (isTrusted) await (await EtcdStore.open({ clock: systemClock })).restore(1n, state.chunks());
  const dataDir = options['data-dir'] === '' ? `${options.name}.etcd` : options['data-dir'];
  const walDir = walDirOf(options['wal-dir'], dataDir);
  await makeDataFolder(dataDir);
  if (walDir !== undefined) await makeDataFolder(walDir);
  const logDisk = walDir === undefined ? undefined : createSystemDisk(walDir);
  const addressOf = (host: string): Promise<string> => systemResolver.address(host);
  const deps = { disk: createSystemDisk(dataDir), logDisk, random: systemRandom, logger: silentLogger, addressOf };
  const chunks = bump === 0 ? state.chunks() : bumpRevision(state.chunks(), bump);
  await restoreMember(initialClusterOf(options, given), { chunks, term: state.term }, deps);
  io.writeOut(`Restored ${file} into ${dataDir}\n`);
}

async function status({ file, options, isTrusted }: SnapshotFlags, io: CommandProcess): Promise<void> {
  const found = await (await openSnapshotFile(file, { isTrusted })).status();
  io.writeOut(`${writtenStatus(found, options['write-out'])}\n`);
}

const actions = new Map([
  ['save', save],
  ['restore', restore],
  ['status', status],
]);
