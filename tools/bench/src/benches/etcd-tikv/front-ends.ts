import { fileURLToPath } from 'node:url';
import { freePorts } from '@tikv-client/simulator';
import { readyLine } from '../../../../peers/src/etcd/etcd-servers.js';
import { launch } from '../../../../peers/src/runner/launch.js';
import type { ServerProcess } from '../../../../peers/src/runner/launch.js';
import { pinned } from '../../measure/processes.js';
import { pdOf, startCluster } from '../cluster.js';
import { readMetric } from '../etcd/clusters.js';
import type { Cluster } from '../etcd/clusters.js';

const main = fileURLToPath(new URL('../../../../../packages/etcd-tikv/dist/cli/main.js', import.meta.url));

/**
 * The role of the front end that clients call. The sequencer executes all writes. A follower forwards writes to a
 * second front end, which is the sequencer.
 */
export type Role = 'sequencer' | 'follower';

/** Running front ends. */
export interface FrontEnds extends Cluster {
  /** The PD addresses of their TiKV cluster, which also serve its admin API. */
  readonly pd: readonly string[];
}

/**
 * Starts an embedded TiKV cluster and its front ends, each in a process pinned to the CPU core that is reserved for
 * servers.
 */
export async function startFrontEnds(role: Role, nodeFlags: readonly string[] = []): Promise<FrontEnds> {
  const tikv = await startCluster(1, 3, '--admin');
  const servers: ServerProcess[] = [];
  const stop = async (): Promise<void> => {
    await Promise.all(servers.map((server) => server.kill()));
    await tikv.stop();
  };
  const startFrontEnd = async (): Promise<{ readonly endpoint: string; readonly pid: number }> => {
    const [port, peerPort] = await freePorts(2);
    const endpoint = `127.0.0.1:${port}`;
    const flags = [
      `--pd=${pdOf(tikv).join(',')}`,
      `--listen-client-urls=http://${endpoint}`,
      `--advertise-client-urls=http://${endpoint}`,
      `--listen-peer-urls=http://127.0.0.1:${peerPort}`,
    ];
    const server = launch(pinned([process.execPath, ...nodeFlags, main, ...flags], 1), { readyLine });
    servers.push(server);
    await server.untilReady();
    return { endpoint, pid: server.child.pid! };
  };
  try {
    // The first front end of a store becomes its sequencer.
    const sequencer = await startFrontEnd();
    const follower = role === 'follower' ? await startFrontEnd() : undefined;
    const { endpoint, pid } = follower ?? sequencer;
    return {
      name: `etcd-tikv, ${role}`,
      pd: pdOf(tikv),
      endpoints: [endpoint],
      pids: [pid],
      sequencerPid: follower && sequencer.pid,
      tikvPid: tikv.pid,
      async countCommits() {
        if ((await readMetric(sequencer.endpoint, 'etcd_server_is_leader')) !== 1) {
          throw new Error('the sequencer stepped down during the benchmark; the machine is probably overloaded');
        }
        return [await readMetric(sequencer.endpoint, 'etcd_tikv_batch_commands_count')];
      },
      stop,
    };
  } catch (error) {
    await stop();
    throw error;
  }
}
