import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../runner/eventually.js';
import type { Environment } from '../deploy/deploy-files.js';
import { ports } from '../deploy/local-cluster.js';
import type { LocalCluster } from '../deploy/local-cluster.js';
import { NameServer } from './name-server.js';
import type { PrivateMounts } from './namespaces.js';
import type { Scene } from './scene.js';

/** Long enough for a server to give up a lookup and start another. libuv runs only two at a time. */
const faultMs = 8_000;
/** A PD server that is in the list of `etcd-tikv`, and whose name never resolves. */
const lostPd = 'pd-0.platform.svc';

/**
 * The leader dies, and lookups of its name hang. The other two must keep serving, also across a restart of one of them.
 * Then the leader returns while all lookups hang, and the name server recovers.
 */
export async function hangingLookups(scene: Scene, mounts: PrivateMounts): Promise<void> {
  mounts.privateResolver(scene.folder);
  const names = new NameServer();
  await names.listen();
  try {
    const cluster = await scene.prepare();
    await scene.start((member) => withHostNames(cluster, member));
    const { supervisor, writers } = scene;
    const leader = await scene.leader();
    const others = cluster.members.filter((member) => member !== leader);
    const isLost = (name: string): boolean => name === lostPd || name === cluster.deployment.members[leader]!.host;
    names.hold(isLost);
    await supervisor.stop(leader, 'SIGKILL');
    await eventually('a lookup hangs', async () => names.heldNames.length > 0);
    await Promise.all([writers.untilAcknowledged(others), sleep(faultMs)]);
    await supervisor.stop(others[0]!, 'SIGTERM');
    supervisor.start(others[0]!);
    await writers.untilAcknowledged(others);

    names.hold(() => true);
    supervisor.start(leader);
    await eventually('another lookup hangs', async () => !names.heldNames.every(isLost));
    names.hold(() => false);
    await scene.assertRecovers();
  } finally {
    names.close();
  }
}

/** Puts the manifest's host names back into a member's peer URLs, and gives PD names too. */
function withHostNames(cluster: LocalCluster, member: number): Environment {
  const named = (urls: string): string =>
    cluster.deployment.members.reduce((text, { host }, other) => {
      const address = cluster.address(other, ports.peer);
      return text.replace(new RegExp(`${address}\\b`), address.replace('127.0.0.1', host));
    }, urls);
  const { ETCD_INITIAL_ADVERTISE_PEER_URLS: own, ETCD_INITIAL_CLUSTER: all, ETCD_PD: pd } = cluster.environment(member);
  return {
    ETCD_INITIAL_ADVERTISE_PEER_URLS: named(own!),
    // One lost name must not need more than Node's default threads. `etcd-tikv` loses two, and keeps the manifest's.
    ...(all !== undefined && { ETCD_INITIAL_CLUSTER: named(all), UV_THREADPOOL_SIZE: '4' }),
    ...(pd !== undefined && {
      ETCD_PD: [lostPd, 'pd-1.platform.svc'].map((host) => pd.replace('127.0.0.1', host)).join(),
    }),
  };
}
