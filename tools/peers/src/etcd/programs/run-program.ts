import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { summary } from '../../runner/peer-result.js';
import type { PeerResult, Verdict } from '../../runner/peer-result.js';
import { buildEtcd } from '../../runner/toolchains.js';
import { EtcdServers } from '../etcd-servers.js';
import { leaderOf } from '../leader.js';
import { takeOver } from './take-over.js';

/** The actions of a program's users, in order. Each rejects if its result is wrong. */
type Actions = Readonly<Record<string, () => Promise<void>>>;

/** A program that keeps its state in etcd. It runs from the first stage to the last. */
export interface RunningProgram {
  /** The actions while etcd is the server. */
  readonly onEtcd: Actions;
  /** The actions after etcd-raft has replaced etcd. */
  readonly onOurs: Actions;
  /** The actions after the leader of the three members was killed. */
  readonly afterKill: Actions;
  stop(): Promise<void>;
}

export interface ProgramSurroundings {
  /** `HOST:PORT` of three members. */
  readonly endpoints: readonly string[];
  /** An empty directory, which is removed afterwards. */
  readonly folder: string;
  readonly etcdctl: string;
}

/**
 * Starts a program on three members of etcd 3.7.1. While it runs, replaces etcd with etcd-raft on the same data, and
 * then kills the leader. The program is never restarted or reconfigured.
 */
export async function runProgram(
  version: string,
  start: (surroundings: ProgramSurroundings) => Promise<RunningProgram>,
): Promise<PeerResult> {
  const { etcd, etcdctl } = buildEtcd();
  const folder = mkdtempSync(join(tmpdir(), 'peers-program-'));
  // Some programs refuse to run as root, so other users need access to the folder.
  chmodSync(folder, 0o755);
  const servers = await EtcdServers.start({ name: 'etcd', command: [etcd] }, 3);
  let program: RunningProgram | undefined;
  const verdicts: Verdict[] = [];
  const isVerbose = process.env['PEERS_VERBOSE'] === '1';
  const hasFailed = (): boolean => verdicts.some(({ outcome }) => outcome === 'failed');
  const perform = async (stage: string, actions: Actions): Promise<void> => {
    for (const [name, action] of Object.entries(actions)) {
      const id = `${stage}: ${name}`;
      if (hasFailed()) {
        verdicts.push({ id, outcome: 'skipped', reason: 'an earlier step failed' });
        continue;
      }
      const begin = Date.now();
      const verdict = await action().then(
        (): Verdict => ({ id, outcome: 'passed' }),
        (error: unknown): Verdict => ({ id, outcome: 'failed', detail: String(error) }),
      );
      verdicts.push(verdict);
      if (isVerbose) {
        process.stdout.write(`${id}: ${verdict.outcome} after ${((Date.now() - begin) / 1000).toFixed(1)} s\n`);
      }
    }
  };
  try {
    await leaderOf(etcdctl, servers.endpoints);
    program = await start({ endpoints: [...servers.endpoints], folder, etcdctl });
    await perform('on etcd', program.onEtcd);
    await takeOver(servers, etcdctl);
    await perform('on etcd-raft in its place', program.onOurs);
    await servers.kill(await leaderOf(etcdctl, servers.endpoints));
    await perform('its leader killed', program.afterKill);
    return summary({ name: '', about: '' }, version, verdicts);
  } finally {
    await program?.stop();
    await servers.stop();
    if (isVerbose && hasFailed()) process.stdout.write(`logs are in ${folder}\n`);
    else rmSync(folder, { recursive: true, force: true });
  }
}
