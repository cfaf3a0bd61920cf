import { execFile, spawn } from 'node:child_process';
import { promisify } from 'node:util';
import type { EtcdBinaries } from '../runner/toolchains.js';
import { EtcdServers } from './etcd-servers.js';
import type { EtcdProgram } from './etcd-servers.js';
import { followerOf } from './leader.js';

const run = promisify(execFile);
const writers = 32;
/** The pause between two operator actions. */
const settledMs = 500;

/** The clients' observations, as the driver prints them. */
interface LoadOutcome {
  readonly writes: number;
  /** The number of failed calls, by error message. */
  readonly errors: Readonly<Record<string, number>>;
  readonly lost: number;
  readonly doubled: number;
  /** The number of changes that a watch missed or repeated. */
  readonly unwatched: number;
  readonly leaseEnded: boolean;
  readonly longestMs: number;
}

export interface RestartOutcome {
  /** The number of etcdctl commands. `failures` counts those that failed, by message. */
  readonly commands: number;
  readonly failures: Readonly<Record<string, number>>;
  readonly load: LoadOutcome;
}

/**
 * In each of several rounds, restarts the three members one at a time with SIGTERM, and then transfers the leadership.
 * Meanwhile clientv3 writes from many callers, watches and renews a lease, and etcdctl writes repeatedly.
 */
export async function restartUnderLoad(
  program: EtcdProgram,
  { driver, etcdctl }: EtcdBinaries,
  rounds: number,
): Promise<RestartOutcome> {
  const servers = await EtcdServers.start(program, 3);
  try {
    const { endpoints } = servers;
    const flags = ['--endpoints', endpoints.join(',')];
    const load = spawn(driver, ['-endpoints', endpoints.join(','), '-load', String(writers)], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    const output: Buffer[] = [];
    load.stdout.on('data', (chunk: Buffer) => output.push(chunk));
    const ended = new Promise((resolve) => load.once('close', resolve));
    const failures: Record<string, number> = {};
    const attempt = async (args: readonly string[]): Promise<void> => {
      await run(etcdctl, [...args, ...flags]).catch(({ stderr }: { stderr: string }) => {
        const text = `etcdctl ${args[0]}: ${/"error":"(.*?)"\}/.exec(stderr)?.[1] ?? stderr.trim()}`;
        failures[text] = (failures[text] ?? 0) + 1;
      });
    };
    let commands = 0;
    let isOver = false;
    const commanding = (async () => {
      for (; !isOver; commands += 1) await attempt(['put', `command/${commands}`, 'x']);
    })();
    for (let round = 0; round < rounds; round += 1) {
      for (const endpoint of endpoints) {
        await settled();
        await servers.restart(endpoint, 'SIGTERM');
      }
      await settled();
      const heir = await followerOf(etcdctl, endpoints);
      await attempt(['move-leader', await memberAt(etcdctl, heir)]);
    }
    isOver = true;
    await commanding;
    load.stdin.end();
    await ended;
    return { commands, failures, load: JSON.parse(Buffer.concat(output).toString()) as LoadOutcome };
  } finally {
    await servers.stop();
  }
}

async function memberAt(etcdctl: string, endpoint: string): Promise<string> {
  const { stdout } = await run(etcdctl, ['endpoint', 'status', '-w', 'json', '--endpoints', endpoint]);
  return BigInt(/"member_id":(\d+)/.exec(stdout)![1]!).toString(16);
}

function settled(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, settledMs));
}
