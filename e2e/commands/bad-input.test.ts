// Runs every command in this process with the same kinds of mistake, and checks its exit code and its message.
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import type { CommandProcess } from '@tikv-client/etcd-server/internal/cli';
import { runTikvCommand } from '@tikv-client/tikv-cli';
import { afterAll, expect, test } from 'vitest';
import { runCluster } from '../../packages/embedded-tikv/src/cli/run-cluster.js';
import { runMigrate } from '../../packages/etcd-raft/src/cli/run-migrate.js';
import { runServer } from '../../packages/etcd-raft/src/cli/run-server.js';
import { runSnapshot as raftSnapshot } from '../../packages/etcd-raft/src/cli/run-snapshot.js';
import { runFrontEnd } from '../../packages/etcd-tikv/src/cli/run-front-end.js';
import { runSnapshot as tikvSnapshot } from '../../packages/etcd-tikv/src/cli/run-snapshot.js';
import { runHarness } from '../../packages/test-harness/src/cli/run-harness.js';
import { describeFailure, isUsageError } from '../../packages/test-harness/src/cli/usage-error.js';

type Command = (io: CommandProcess, signal: AbortSignal) => Promise<number>;

const etcdPorts = '--listen-client-urls=$FREE --advertise-client-urls=$FREE --listen-peer-urls=$FREE';

/** Each command, with the arguments that keep it away from default addresses and folders. */
const commands = {
  tikv: [
    '',
    ({ args, writeError, environment: env }, signal) => {
      const output = { write: (chunk: string | Uint8Array): void => writeError(Buffer.from(chunk).toString()) };
      return runTikvCommand(args, { stdin: Readable.from([]), stdout: output, stderr: output, env, signal });
    },
  ],
  'tikv-harness': [
    '',
    ({ args, writeError: print, environment }, signal) =>
      runHarness(args, { print, printStatus: print, environment, signal, interactive: false }).catch(
        (error: unknown) => {
          print(describeFailure(error));
          return isUsageError(error) ? 2 : 1;
        },
      ),
  ],
  'embedded-tikv': ['', (io) => runCluster({ ...io, version: '', stopped: io.stopped.then(() => undefined) })],
  'etcd-raft': [`${etcdPorts} --data-dir=$NEW`, (io) => runServer(io)],
  'etcd-raft snapshot': ['snapshot', raftSnapshot],
  'etcd-raft migrate': ['migrate --from=$SILENT --to=http://$SILENT', runMigrate],
  'etcd-tikv': [`${etcdPorts} --pd=$SILENT`, runFrontEnd],
  'etcd-tikv snapshot': ['snapshot restore --pd=$SILENT', tikvSnapshot],
} satisfies Record<string, readonly [string, Command]>;

/** Once a command has connected to the silent server, `^C` interrupts it, and `^D` makes the server hang up. */
const cases: [command: keyof typeof commands, line: string, exitCode: number, message: string][] = [
  // Empty values
  ['tikv', 'gc --keep=', 2, "'--keep <duration>' argument '' is invalid. Expected a positive duration"],
  ['tikv', 'restore $EMPTY', 1, 'the file name is empty'],
  ['tikv-harness', 'run --timeout=', 2, '--timeout: must be a duration such as'],
  ['tikv-harness', 'run --junit=', 2, '--junit: must be a non-empty string'],
  ['embedded-tikv', '--stores=', 1, "'--stores <n>' argument '' is invalid. Expected a non-negative integer"],
  ['etcd-raft', '--pre-vote=', 2, 'for -pre-vote: parse error\n--pre-vote must be true or false\nUsage:'],
  ['etcd-raft snapshot', 'restore $FILE --check=', 2, '--check must be true or false, got ""'],
  ['etcd-raft snapshot', 'status $EMPTY', 2, 'FILE is empty'],
  ['etcd-raft migrate', '--passwords --delete', 2, '--passwords needs a value'],
  ['etcd-raft migrate', '--delete $EMPTY', 2, 'expected a flag, got ""'],
  ['etcd-raft migrate', '--to=', 1, '--to'],
  ['etcd-tikv', '--gc-retention=', 2, '--gc-retention must be a duration with a unit'],
  ['etcd-tikv snapshot', '$FILE --check=', 2, '--check must be true or false, got ""'],
  ['etcd-tikv snapshot', '$EMPTY', 1, 'FILE is empty'],
  ['etcd-tikv snapshot', '-', 2, 'FILE cannot be standard input'],
  // Missing files, after valid durations and booleans
  ['tikv', 'restore $MISSING', 1, '$MISSING'],
  ['tikv-harness', 'run --timeout=1m30s --connect-timeout=1.5h $MISSING.sql', 2, '$MISSING'],
  ['etcd-raft', '--corrupt-check-time=1.5h30s --config-file=$MISSING', 1, '$MISSING'],
  ['etcd-raft snapshot', 'restore --check=1 --mark-compacted=True --bump-revision=1 $MISSING', 1, '$MISSING'],
  ['etcd-raft migrate', '--delete=0 --passwords=$MISSING', 1, '$MISSING'],
  ['etcd-tikv', '--gc-retention=1.5h30s --config-file=$MISSING', 1, '$MISSING'],
  ['etcd-tikv snapshot', '--check=1 --mark-compacted=True --bump-revision=1 $MISSING', 1, '$MISSING'],
  // A file in place of a folder
  ['tikv', 'restore $FILE/dump', 1, '$FILE'],
  ['tikv-harness', 'run --junit=$FILE/results.xml', 2, '$FILE'],
  ['etcd-raft', '--data-dir=$FILE', 1, '$FILE'],
  ['etcd-raft snapshot', 'save $NEW --data-dir=$FILE', 1, '$FILE'],
  ['etcd-raft snapshot', 'save $FILE/backup --endpoints=$SILENT', 1, '$FILE'],
  ['etcd-raft migrate', '--cacert=$FILE/ca.pem', 1, '$FILE'],
  ['etcd-tikv', '--log-outputs=$FILE/log', 1, '$FILE'],
  ['etcd-tikv snapshot', '$FILE/backup', 1, '$FILE'],
  // A server that does not respond
  ['tikv', 'gc --keep=1.5h --grace=0 ^C', 130, 'interrupted'],
  ['tikv-harness', 'run --connect-timeout=50ms', 2, '$SILENT'],
  ['embedded-tikv', '--pd-addr=$SILENT', 1, '$SILENT'],
  ['etcd-raft snapshot', 'save $NEW --endpoints=$SILENT ^C', 1, 'interrupted; run the command again'],
  ['etcd-raft snapshot', 'save $NEW --endpoints=$SILENT --user=a:b ^C', 1, 'interrupted; run the command again'],
  ['etcd-raft snapshot', 'save $NEW --endpoints=$SILENT ^D', 1, 'check --endpoints, and the member at $SILENT'],
  ['etcd-raft migrate', '^C', 1, 'interrupted; run the command again'],
  ['etcd-raft migrate', '--from-user=root ^C', 1, '--from-user is ignored, because it is not NAME:PASSWORD'],
  ['etcd-tikv', '^C', 0, 'stopped the etcd server'],
];

const folder = mkdtempSync(join(tmpdir(), 'bad-input-'));
writeFileSync(join(folder, 'FILE'), 'text');
afterAll(() => rmSync(folder, { recursive: true }));

test.for(cases)('%s %s exits with %i', async ([command, line, exitCode, message], { onTestFinished }) => {
  const interruption = new AbortController();
  const silent = createServer((socket) => {
    socket.on('error', () => undefined).resume();
    if (line.endsWith('^D')) socket.destroy();
    if (line.endsWith('^C')) interruption.abort(new Error('interrupted'));
  });
  await once(silent.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void silent.close());
  const address = `127.0.0.1:${(silent.address() as AddressInfo).port}`;
  const values: Readonly<Record<string, string>> = { EMPTY: '', FREE: 'http://127.0.0.1:0', SILENT: address };
  const expand = (text: string): string =>
    text.replaceAll(/\$([A-Z]+)/g, (_, name: string) => values[name] ?? join(folder, name));
  const [prefix, run]: readonly [string, Command] = commands[command];
  let output = '';
  const write = (text: string): void => void (output += text);
  const io: CommandProcess = {
    args: `${prefix} ${line.replace(/\^[CD]$/, '')}`.trim().split(' ').map(expand),
    environment: { TIKV_URL: `tikv://${address}`, TIDB_URL: `mysql://root@${address}` },
    writeOut: write,
    writeError: write,
    stopped: once(interruption.signal, 'abort').then(() => 'signal'),
    onUnexpected: () => undefined,
    notifyReady: () => Promise.resolve(undefined),
  };
  const code = await run(io, interruption.signal);
  expect([code, output]).toEqual([exitCode, expect.stringContaining(expand(message))]);
});
