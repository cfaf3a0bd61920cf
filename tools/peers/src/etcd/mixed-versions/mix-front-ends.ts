import { deepStrictEqual, strictEqual } from 'node:assert';
import { freePorts } from '@tikv-client/simulator';
import type { Verdict } from '../../runner/peer-result.js';
import { Cluster } from '../../tikv/cluster.js';
import type { EtcdProgram } from '../etcd-servers.js';
import { frontEndProgram } from '../our-program.js';
import { Member } from './member.js';
import { MixedCluster } from './mixed-cluster.js';
import { runSteps } from './run-steps.js';

/** Runs an `etcd-tikv` front end of an earlier release and a current one on one store, each as the sequencer in turn. */
export async function mixFrontEnds(old: EtcdProgram): Promise<Verdict[]> {
  const tikv = await Cluster.start(['--stores', '1']);
  const members: Member[] = [];
  try {
    const urls = (await freePorts(4)).map((port) => `http://127.0.0.1:${port}`);
    for (const [index, name] of ['old', 'current'].entries()) {
      members.push(createFrontEnd(name, tikv, urls[index]!, urls[index + 2]!));
    }
    const [first, second] = members as [Member, Member];
    const cluster = new MixedCluster(members, { hasHashes: false });
    return await runSteps(`${old.name}/etcd-tikv`, cluster, {
      'a current front end joins an old sequencer': async () => {
        await first.start(old);
        await second.start(frontEndProgram());
        strictEqual((await second.status()).leader, (await first.status()).id);
        await verifyMembers(members);
      },
      'an old front end follows a current sequencer': async () => {
        await cluster.moveLeaderTo(second);
        await verifyMembers(members);
      },
      'the sequencer moves back to the old front end': async () => {
        await cluster.moveLeaderTo(first);
        await verifyMembers(members);
      },
    });
  } finally {
    await Promise.all(members.map((member) => member.stop('SIGKILL')));
    await tikv.stop();
  }
}

function createFrontEnd(name: string, tikv: Cluster, clientUrl: string, peerUrl: string): Member {
  return new Member({
    name,
    pd: tikv.pd.join(','),
    'listen-client-urls': clientUrl,
    'advertise-client-urls': clientUrl,
    'listen-peer-urls': peerUrl,
    // On a busy machine, a short timeout would cause takeovers that the steps did not ask for.
    'election-timeout': '3000',
  });
}

/** Checks that both front ends are listed, and that no challenge has left a member behind. */
async function verifyMembers(members: readonly Member[]): Promise<void> {
  for (const member of members) {
    const listed = await member.call<{ members: { name?: string }[] }>('cluster/member/list');
    deepStrictEqual(listed.members.map(({ name = '' }) => name).toSorted(), ['current', 'old']);
  }
}
