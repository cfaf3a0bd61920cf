import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '@tikv-client/simulator';
import { summary } from '../../runner/peer-result.js';
import type { PeerResult, Verdict } from '../../runner/peer-result.js';
import type { EtcdProgram } from '../etcd-servers.js';
import { commandOf, comparesFrontEnds, engineNames, ourProgram } from '../our-program.js';
import { releasedCommand } from './extract-release.js';
import { Member } from './member.js';
import { mixFrontEnds } from './mix-front-ends.js';
import { MixedCluster, snapshotCount } from './mixed-cluster.js';
import { runSteps } from './run-steps.js';
import type { Steps } from './run-steps.js';

/**
 * The releases that have an etcd server. To save time, only the latest runs `etcd-raft` on both engines. The stored-data
 * tests open the data directories of every release on both.
 */
const releases = [
  { name: '0.2', commit: '6db4c0f5', engines: ['rocksdb'], hasFrontEnd: false },
  { name: '0.3', commit: '444ff038', engines: ['memory'], hasFrontEnd: true },
  { name: '0.4', commit: '0e85b169', engines: ['rocksdb'], hasFrontEnd: true },
  { name: '0.5', commit: '851244ba', engines: ['memory'], hasFrontEnd: true },
  { name: '0.6', commit: '83b27e8b', engines: ['rocksdb'], hasFrontEnd: true },
  { name: '0.7', commit: '88ee34cf', engines: engineNames, hasFrontEnd: true },
] as const;

/**
 * Rolling upgrades: members of an earlier release and of this checkout in one cluster, for both etcd servers. A short
 * run starts from the first and the latest release.
 */
export async function runMixedVersions(length: 'short' | 'long'): Promise<PeerResult> {
  const chosen = length === 'long' ? releases : [releases[0], releases.at(-1)!];
  const verdicts: Verdict[] = [];
  for (const { name, commit, engines, hasFrontEnd } of chosen) {
    for (const engine of engines) {
      const old: EtcdProgram = { name, command: [...releasedCommand(commit, 'etcd-raft'), `--engine=${engine}`] };
      verdicts.push(...(await upgrade(engine, old, ourProgram(engine))));
    }
    if (hasFrontEnd && comparesFrontEnds) {
      verdicts.push(...(await mixFrontEnds({ name, command: releasedCommand(commit, 'etcd-tikv') })));
    }
  }
  // The last release that does not record the origin of a restore.
  const { name, commit } = releases.find((release) => release.name === '0.5')!;
  verdicts.push(...(await upgradeRestored({ name, command: releasedCommand(commit, 'etcd-raft') }, ourProgram())));
  return summary({ name: 'etcd-mixed-versions', about: '' }, chosen.map(({ name }) => name).join(', '), verdicts);
}

async function upgrade(engine: string, old: EtcdProgram, current: EtcdProgram): Promise<Verdict[]> {
  const folder = mkdtempSync(join(tmpdir(), 'peers-mixed-versions-'));
  const members = await createMembers(folder);
  const [first, second, third] = members as [Member, Member, Member];
  const cluster = new MixedCluster(members);
  const steps: Steps = {
    'two old members and a current one form a cluster': () =>
      Promise.all([first.start(old), second.start(old), third.start(current)]),
    'an old member leads': () => cluster.moveLeaderTo(first),
    'an old leader sends a snapshot to a current member': () => cluster.sendSnapshot(first, third, current),
    'leadership moves from old to current': () => cluster.moveLeaderTo(third),
    'a current leader sends a snapshot to an old member': () => cluster.sendSnapshot(third, first, old),
    'an old member is upgraded on its data directory': () => restart(second, current),
    'leadership moves from current to old': () => cluster.moveLeaderTo(first),
    'the last old member is upgraded while it leads': () => restart(first, current),
  };
  try {
    return await runSteps(`${old.name}/${engine}`, cluster, steps);
  } finally {
    await Promise.all(members.map((member) => member.stop('SIGKILL')));
    rmSync(folder, { recursive: true, force: true });
  }
}

/** The current release records the origin of a restored cluster, which the old one neither sends nor stores. */
async function upgradeRestored(old: EtcdProgram, current: EtcdProgram): Promise<Verdict[]> {
  const folder = mkdtempSync(join(tmpdir(), 'peers-mixed-versions-'));
  const members = await createMembers(folder);
  const [first, second, third] = members as [Member, Member, Member];
  const steps: Steps = {
    'old and current members start on directories that the current release restored': async () => {
      const backup = join(folder, 'backup.db');
      await Promise.all([first.start(current), second.start(current)]);
      await first.save(commandOf('etcd-raft'), backup);
      await Promise.all(members.map((member) => member.stop('SIGKILL')));
      await Promise.all(members.map((member) => member.restore(commandOf('etcd-raft'), backup)));
      await Promise.all([first.start(current), second.start(current), third.start(old)]);
    },
    'an old member joins': () => third.rejoin(first, old),
    'that member is upgraded': () => restart(third, current),
  };
  try {
    return await runSteps(`${old.name}/restored`, new MixedCluster(members), steps);
  } finally {
    await Promise.all(members.map((member) => member.stop('SIGKILL')));
    rmSync(folder, { recursive: true, force: true });
  }
}

async function restart(member: Member, program: EtcdProgram): Promise<void> {
  await member.stop('SIGTERM');
  await member.start(program);
}

async function createMembers(folder: string): Promise<Member[]> {
  const urls = (await freePorts(6)).map((port) => `http://127.0.0.1:${port}`);
  const peerUrls = urls.slice(3);
  return peerUrls.map(
    (peerUrl, index) =>
      new Member({
        name: `m${index}`,
        'data-dir': join(folder, `m${index}`),
        'listen-client-urls': urls[index]!,
        'advertise-client-urls': urls[index]!,
        'listen-peer-urls': peerUrl,
        'initial-advertise-peer-urls': peerUrl,
        'initial-cluster': peerUrls.map((url, other) => `m${other}=${url}`).join(','),
        'snapshot-count': String(snapshotCount),
        'snapshot-catchup-entries': '2',
        // On a busy machine, a short timeout would cause elections that the steps did not ask for.
        'election-timeout': '3000',
      }),
  );
}
