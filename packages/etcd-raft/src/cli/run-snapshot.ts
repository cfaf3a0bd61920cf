import { authMethods, etcdserverpb, maintenanceMethods } from '@tikv-client/etcd-proto';
import {
  clientTlsFlags,
  memoryLimitsOf,
  memoryReport,
  UsageError,
  withFlagNames,
} from '@tikv-client/etcd-server/internal/cli';
import type { CommandProcess } from '@tikv-client/etcd-server/internal/cli';
import {
  bumpRevision,
  checkSnapshot,
  openSnapshotFile,
  restoredTerm,
} from '@tikv-client/etcd-server/internal/snapshot';
import { restoreMember } from '@tikv-client/raft-node/internal';
import { createSystemDisk, silentLogger, systemClock, systemRandom } from '@tikv-client/runtime';
import type { Disk } from '@tikv-client/runtime';
import { callMethod, StatusCode } from '@tikv-client/transport';
import type { Channel } from '@tikv-client/transport';
import { openChannel } from './client-channel.js';
import { makeDataFolder } from './data-folder.js';
import { directoryProblem } from './data-of-etcd.js';
import { systemResolver } from './discovery/system-resolver.js';
import { initialClusterOf } from './initial-cluster-flags.js';
import { assertNoOrphanedEngine } from './orphaned-engine.js';
import { replaceFile } from './replace-file.js';
import { replaceMember } from './replace-member.js';
import type { MemberFolders } from './replace-member.js';
import { saveDirectory } from './save-directory.js';
import { saveSourceOf } from './save-source.js';
import { snapshotFlags } from './snapshot-flags.js';
import type { SnapshotFlags } from './snapshot-flags.js';
import { formatStatus } from './snapshot-status.js';
import { snapshotUsage, snapshotUsageLine } from './snapshot-usage.js';
import { warnOnce } from './sync-warning.js';
import type { SyncLogger } from './sync-warning.js';
import { walDirOf } from './wal-dir.js';

const loginMs = 10_000;

/** `etcd-raft snapshot …`. Resolves with the exit code. */
export async function runSnapshot(io: CommandProcess): Promise<number> {
  const [, action = '', ...rest] = io.args;
  if ([action, ...rest].some((argument) => /^--?(h|help)$/.test(argument))) {
    io.writeOut(snapshotUsage);
    return 0;
  }
  const run = actions.get(action);
  let flags: SnapshotFlags;
  try {
    if (run === undefined) throw new UsageError(`expected save, restore or status, got ${JSON.stringify(action)}`);
    flags = snapshotFlags(rest);
    if (run === save && flags.options.check === 'true') {
      throw new UsageError('save would overwrite the file. To check a backup, run snapshot restore FILE --check');
    }
    if (flags.options['accept-data-loss'] === 'true' && !(run === save && saveSourceOf(flags).kind === 'directory')) {
      throw new UsageError(
        '--accept-data-loss applies only to save with --data-dir and without --endpoints, --user or TLS flags',
      );
    }
  } catch (error) {
    io.writeError(`Error: ${(error as Error).message}\n${snapshotUsageLine}`);
    return 2;
  }
  const stopping = new AbortController();
  void io.stopped.then(() => stopping.abort(new Error('interrupted; run the command again')));
  try {
    await run(flags, io, stopping.signal);
    return 0;
  } catch (error) {
    io.writeError(`Error: ${withFlagNames(directoryProblem(error), clientTlsFlags)}\n`);
    return 1;
  }
}

function save(flags: SnapshotFlags, io: CommandProcess, signal: AbortSignal): Promise<void> {
  const { kind, warning } = saveSourceOf(flags);
  if (warning !== undefined) io.writeError(`Warning: ${warning}\n`);
  if (kind === 'directory') return saveDirectory(flags, io, { signal, logger: syncLoggerOf(io) });
  return saveEndpoint(flags, io, signal);
}

async function saveEndpoint({ file, options }: SnapshotFlags, io: CommandProcess, signal: AbortSignal): Promise<void> {
  const channel = await openChannel(options.endpoints.split(',', 1)[0]!, 'endpoints', options);
  await replaceFile(file, syncLoggerOf(io), async (out, unfinished) => {
    const metadata = options.user === '' ? [] : [await tokenOf(options.user, channel)];
    let written = Promise.resolve();
    await new Promise<void>((resolve, reject) => {
      signal.throwIfAborted();
      signal.addEventListener('abort', () => reject(signal.reason as Error));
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
    await openSnapshotFile(unfinished);
  }).finally(() => channel.close());
  io.writeOut(`Snapshot saved at ${file}\n`);
}

/** Authenticates, and returns the metadata entry with the token. */
async function tokenOf(user: string, channel: Channel): Promise<readonly [string, string]> {
  const colon = user.indexOf(':');
  if (colon < 1) throw new Error('--user must be NAME:PASSWORD');
  const request = { name: user.slice(0, colon), password: user.slice(colon + 1) };
  const deadline = systemClock.monotonic() + loginMs;
  const { token } = await callMethod(channel, authMethods.Authenticate, request, { deadline });
  return ['token', token];
}

async function restore(flags: SnapshotFlags, io: CommandProcess, signal: AbortSignal): Promise<void> {
  const { file, options, given, bump, isTrusted } = flags;
  const state = await openSnapshotFile(file, { isTrusted });
  const initial = initialClusterOf(options, given);
  // The checksum does not show that the database can be converted. Without a checksum, reading the whole file is also
  // the only way to detect corruption before a member starts on it.
  if (options.check === 'true' || isTrusted) {
    const estimate = await checkSnapshot(state, systemClock, signal);
    if (options.check === 'true') {
      return io.writeOut(`Checked ${file}. Nothing was written\n${memoryReport(estimate, memoryLimitsOf())}`);
    }
  }
  const dataDir = options['data-dir'] === '' ? `${options.name}.etcd` : options['data-dir'];
  const walDir = walDirOf(options['wal-dir'], dataDir);
  const logger = syncLoggerOf(io);
  const openDisk = (path: string): Disk => createSystemDisk(path, { logger });
  await makeDataFolder(dataDir, logger);
  if (walDir !== undefined) await makeDataFolder(walDir, logger);
  const write = (folders: MemberFolders): Promise<void> => {
    const disk = openDisk(folders.dataDir);
    const logDisk = folders.walDir === undefined ? undefined : openDisk(folders.walDir);
    const addressOf = (host: string): Promise<string> => systemResolver.address(host);
    const assertNoState = (): Promise<void> => assertNoOrphanedEngine(folders.dataDir);
    const deps = { disk, logDisk, random: systemRandom, logger: silentLogger, addressOf, assertNoState };
    const chunks = abortable(bump === 0 ? state.chunks() : bumpRevision(state.chunks(), bump), signal);
    return restoreMember(initial, { chunks, term: restoredTerm(state.term, bump) }, deps);
  };
  if (options.replace === 'true') {
    const stamp = String(Math.floor(systemClock.now() / 1000));
    const kept = await replaceMember({ dataDir, walDir }, write, { openDisk, stamp, signal, logger });
    for (const path of kept) io.writeOut(`Kept the old data in ${path}\n`);
    if (kept.length === 0) io.writeOut(`There was no member to replace in ${dataDir}\n`);
    if (!given.has('initial-cluster')) io.writeOut('Without --initial-cluster, the member is a cluster of its own\n');
  } else {
    await write({ dataDir, walDir });
  }
  io.writeOut(`Restored ${file} into ${dataDir}\n`);
}

function syncLoggerOf(io: CommandProcess): SyncLogger {
  return warnOnce((message, fields) => io.writeError(`Warning: ${message} ${JSON.stringify(fields)}\n`));
}

async function* abortable(chunks: AsyncIterable<Uint8Array>, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) {
    signal.throwIfAborted();
    yield chunk;
  }
}

async function status({ file, options, isTrusted }: SnapshotFlags, io: CommandProcess): Promise<void> {
  const found = await (await openSnapshotFile(file, { isTrusted })).status();
  io.writeOut(`${formatStatus(found, options['write-out'])}\n`);
}

const actions = new Map([
  ['save', save],
  ['restore', restore],
  ['status', status],
]);
