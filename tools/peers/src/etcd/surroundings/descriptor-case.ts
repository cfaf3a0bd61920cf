import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { Agent } from 'node:https';
import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../runner/eventually.js';
import { ports } from '../deploy/local-cluster.js';
import { commandOf } from '../our-program.js';
import type { Scene } from './scene.js';

const maxDescriptors = 200;
/** Longer than an election timeout, and than the first attempts to reconnect. */
const faultMs = 3_000;

/**
 * The servers have a low limit of file descriptors, and idle connections to their peer ports use up the rest. The
 * leader restarts meanwhile, so the others need descriptors to reach it again. The connections then close.
 */
export async function fewDescriptors(scene: Scene): Promise<void> {
  const limited = `ulimit -n ${maxDescriptors} && exec "$0" "$@"`;
  const cluster = await scene.prepare({ command: ['/bin/sh', '-c', limited, ...commandOf(scene.server)] });
  await scene.start();
  const leader = await scene.leader();
  const others = cluster.members.filter((member) => member !== leader);
  const agent = new Agent({ keepAlive: true });
  const addUser = (): Promise<string> =>
    cluster.post(others[0]!, '/v3/auth/user/add', { name: randomUUID(), password: 'secret' }, { agent });
  await cluster.post(others[0]!, '/v3/maintenance/status', {}, { agent });
  const releases = others.map((member) => holdConnections(cluster.address(member, ports.peer)));
  try {
    for (const member of others) {
      await eventually(`member ${member} cannot accept a client`, async () => {
        await assert.rejects(cluster.post(member, '/v3/maintenance/status', {}));
        return true;
      });
    }
    // This is the first use of a password. It may fail now, but must not make later ones fail.
    await addUser().catch(() => undefined);
    await scene.supervisor.stop(leader, 'SIGKILL');
    scene.supervisor.start(leader);
    await sleep(faultMs);
  } finally {
    for (const release of releases) release();
  }
  await scene.assertRecovers();
  await eventually('a password is hashed', async () => (await addUser()) !== '');
  for (const member of others) assert.equal(scene.supervisor.exitCount(member), 0, `member ${member} exited`);
}

/** Keeps opening connections, and replaces those that the server closes. Returns a function that closes them all. */
function holdConnections(address: string): () => void {
  const { hostname, port } = new URL(`tcp://${address}`);
  const sockets = new Set<Socket>();
  const timer = setInterval(() => {
    while (sockets.size < maxDescriptors) {
      const socket = connect(Number(port), hostname).resume();
      socket.on('error', () => undefined).on('close', () => sockets.delete(socket));
      sockets.add(socket);
    }
  }, 50);
  return () => {
    clearInterval(timer);
    for (const socket of sockets) socket.destroy();
  };
}
