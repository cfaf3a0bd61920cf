import { authMethods, etcdserverpb, maintenanceMethods } from '@tikv-client/etcd-proto';
import {
  clientTlsFlags,
  isTrue,
  memoryLimitsOf,
  memoryReport,
  runSubcommand,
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
import { callMethod, StatusCode, StatusError } from '@tikv-client/transport';
import type { Channel } from '@tikv-client/transport';
import { openChannel } from './client-channel.js';
import { makeDataFolder } from './data-folder.js';
import { directoryProblem } from './data-of-etcd.js';
import { systemResolver } from './discovery/system-resolver.js';
import { initialClusterOf } from './initial-cluster-flags.js';
import { assertNoOrphanedEngine } from './orphaned-engine.js';
import { parseLogin } from './password-list.js';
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
export function runSnapshot(io: CommandProcess): Promise<number> {
  return runSubcommand(io, {
    usage: snapshotUsage,
    usageLine: snapshotUsageLine,
    interrupted: 'interrupted; run the command again',
    describeError: (error) => withFlagNames(directoryProblem(error), clientTlsFlags),
    parse([action = '', ...args]) {
      const run = actions.get(action);
      if (run === undefined) throw new UsageError(`expected save, restore or status, got ${JSON.stringify(action)}`);
      const flags = snapshotFlags(args);
      if (run === save && isTrue(flags.options.check)) {
        throw new UsageError('save would overwrite the file. To check a backup, run snapshot restore FILE --check');
      }
      if (isTrue(flags.options['accept-data-loss']) && !(run === save && saveSourceOf(flags).kind === 'directory')) {
        throw new UsageError(
          '--accept-data-loss applies only to save with --data-dir and without --endpoints, --user or TLS flags',
        );
      }
      if (!flags.isTrusted && isTrue(flags.options['skip-hash-check']))
        io.writeError('Warning: the checksum is still verified. To skip that, write --skip-hash-check=true\n');
      return { run, flags };
    },
    run: ({ run, flags }, _, signal) => run(flags, io, signal),
  });
}

function save(flags: SnapshotFlags, io: CommandProcess, signal: AbortSignal): Promise<void> {
  const { kind, warning } = saveSourceOf(flags);
  if (warning !== undefined) io.writeError(`Warning: ${warning}\n`);
  if (kind === 'directory') return saveDirectory(flags, io, { signal, logger: syncLoggerOf(io) });
  return saveEndpoint(flags, io, signal);
}

async function saveEndpoint({ file, options }: SnapshotFlags, io: CommandProcess, signal: AbortSignal): Promise<void> {
  const endpoint = options.endpoints.split(',', 1)[0]!;
  const channel = await openChannel(endpoint, 'endpoints', options);
  const saving = replaceFile(file, syncLoggerOf(io), async (out, unfinished) => {
    const metadata = options.user === '' ? [] : [await tokenOf(options.user, channel, signal)];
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
          onEnd: ({ code, message }) => (code === StatusCode.OK ? resolve() : reject(new StatusError(code, message))),
        },
      );
      stream.send(request.encode(etcdserverpb.SnapshotRequest.fromPartial({})));
      stream.end();
    });
    await written;
    await openSnapshotFile(unfinished);
  }).finally(() => channel.close());
  await saving.catch((error: unknown) => {
    signal.throwIfAborted();
    if (!(error instanceof StatusError) || error.status.code !== StatusCode.UNAVAILABLE) throw error;
    throw new Error(`${error.message}; check --endpoints, and the member at ${endpoint}`, { cause: error });
  });
  io.writeOut(`Snapshot saved at ${file}\n`);
}

/** Authenticates, and returns the metadata entry with the token. */
async function tokenOf(user: string, channel: Channel, signal: AbortSignal): Promise<readonly [string, string]> {
  const request = parseLogin(user);
  if (request === undefined) throw new Error('--user must be NAME:PASSWORD');
  const deadline = systemClock.monotonic() + loginMs;
  const { token } = await callMethod(channel, authMethods.Authenticate, request, { deadline, signal });
  return ['token', token];
}

async function restore(flags: SnapshotFlags, io: CommandProcess, signal: AbortSignal): Promise<void> {
  const { file, options, given, bump, isTrusted } = flags;
  const state = await openSnapshotFile(file, { isTrusted });
  const initial = initialClusterOf(options, given);
  // The checksum does not show that the database can be converted. Without a checksum, reading the whole file is also
  // the only way to detect corruption before a member starts on it.
  if (isTrue(options.check) || isTrusted) {
    const estimate = await checkSnapshot(state, systemClock, signal);
    if (isTrue(options.check)) {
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
  if (isTrue(options.replace)) {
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
