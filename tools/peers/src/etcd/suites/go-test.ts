// Runs etcd's test programs in a network namespace that has only loopback. Some tests add a member at a private
// address, which the other members then dial. The namespace also keeps the tests' fixed ports free.
import { spawn, spawnSync } from 'node:child_process';
import { text } from 'node:stream/consumers';
import { endGroup } from '../../runner/end-group.js';
import { PeerUnavailable } from '../../runner/toolchains.js';
import type { Suite } from './build-suite.js';

/** The arguments of `unshare` that precede a command. The user namespace makes privileges unnecessary. */
const confined = ['--map-root-user', '--net', 'sh', '-c', 'PATH=$PATH:/usr/sbin ip link set lo up && exec "$@"', 'sh'];

/** What one process of a test program runs. */
export interface GoTestRun {
  /** The pattern for `-test.run`. */
  readonly pattern: string;
  /** The subtests to leave out, such as `TestWatch/PeerTLS`. */
  readonly without?: readonly string[];
  readonly timeoutSeconds: number;
  readonly env?: Readonly<Record<string, string>>;
}

/** @throws PeerUnavailable unless a command can be confined to loopback */
export function requireNamespace(): void {
  const { status, stderr, error } = spawnSync('unshare', [...confined, 'true'], { encoding: 'utf8' });
  if (status !== 0) throw new PeerUnavailable(`cannot create a network namespace: ${error?.message ?? stderr.trim()}`);
}

/** The names of the top-level tests. */
export function listTests({ program, folder }: Suite): string[] {
  const { stdout } = spawnSync('unshare', [...confined, program, '-test.list', '.'], { cwd: folder, encoding: 'utf8' });
  return stdout.split('\n').filter((line) => line.startsWith('Test'));
}

/** Runs tests and returns their verbose output. Then kills the servers that they have left behind. */
export async function runGoTest(
  { program, folder, binaries }: Suite,
  { pattern, without = [], timeoutSeconds, env }: GoTestRun,
): Promise<string> {
  const args = ['-test.v', '-test.run', pattern, '-test.timeout', `${timeoutSeconds}s`, '-bin-dir', binaries];
  if (without.length > 0) args.push('-test.skip', without.map((name) => `^${name}$`).join('|'));
  const child = spawn('unshare', [...confined, 'sh', '-c', 'exec "$@" 2>&1', 'sh', program, ...args], {
    cwd: folder,
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'ignore'],
    detached: true,
  });
  const limit = setTimeout(() => endGroup(child), (timeoutSeconds + 10) * 1_000);
  const output = await text(child.stdout);
  clearTimeout(limit);
  endGroup(child);
  return output;
}
