import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '@tikv-client/simulator';
import { summary } from '../../runner/peer-result.js';
import type { PeerResult, Verdict } from '../../runner/peer-result.js';
import type { EtcdProgram } from '../etcd-servers.js';
import { engineNames, ourProgram } from '../our-program.js';
import { extractEtcdRaft } from './extract-release.js';
import { Member } from './member.js';
import { MixedCluster, snapshotCount } from './mixed-cluster.js';

/** The commits of the releases that have `etcd-raft`. */
const releases = { '0.2': '6db4c0f5', '0.3': '444ff038' };

/** A rolling upgrade: members of an earlier release and of this checkout in one cluster, on each engine. */
export async function runMixedVersions(): Promise<PeerResult> {
  const verdicts: Verdict[] = [];
  for (const [name, commit] of Object.entries(releases)) {
    const args = ['--conditions=source', '--import', import.meta.resolve('tsx'), extractEtcdRaft(commit)];
    for (const engine of engineNames) {
      const old: EtcdProgram = { name, command: [process.execPath, ...args, `--engine=${engine}`] };
      verdicts.push(...(await upgrade(engine, old, ourProgram(engine))));
    }
  }
  return summary({ name: 'etcd-mixed-versions', about: '' }, Object.keys(releases).join(', '), verdicts);
}

async function upgrade(engine: string, old: EtcdProgram, current: EtcdProgram): Promise<Verdict[]> {
  const folder = mkdtempSync(join(tmpdir(), 'peers-mixed-versions-'));
  const members = await createMembers(folder);
  const [first, second, third] = members as [Member, Member, Member];
  const cluster = new MixedCluster(members);
  // Each step is followed by writes through every member and a comparison of all contents.
  const steps: Record<string, () => Promise<unknown>> = {
    'two old members and a current one form a cluster': () =>
      Promise.all([first.start(old), second.start(old), third.start(current)]),
    'an old member leads': () => cluster.moveLeaderTo(first),
    'an old leader sends a snapshot to a current member': () => cluster.sendSnapshot(first, third, current),
    'leadership moves from old to current': () => cluster.moveLeaderTo(third),
    'a current leader sends a snapshot to an old member': () => cluster.sendSnapshot(third, first, old),
    'an old member is upgraded on its data directory': async () => {
      await second.stop('SIGTERM');
      await second.start(current);
    },
    'leadership moves from current to old': () => cluster.moveLeaderTo(first),
  };
  const verdicts: Verdict[] = [];
  try {
    for (const [name, step] of Object.entries(steps)) {
      const id = `${old.name}/${engine}/${name}`;
      try {
        await step();
        await cluster.write();
        await cluster.verify();
        verdicts.push({ id, outcome: 'passed' });
      } catch (error) {
        verdicts.push({ id, outcome: 'failed', detail: String(error) });
        break;
      }
    }
  } finally {
    await Promise.all(members.map((member) => member.stop('SIGKILL')));
    rmSync(folder, { recursive: true, force: true });
  }
  return verdicts;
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
