import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { createEtcdCluster } from '../../src/index.js';

test('the ports of a stopped member stay reserved', async () => {
  await using cluster = await createEtcdCluster({ members: 2, keyApi: true });
  const [{ name, endpoint, keyEndpoint }] = cluster.members as [(typeof cluster.members)[0]];
  const ports = [endpoint, keyEndpoint].map((address) => Number(address?.split(':')[1]));
  const expectKept = async (expected: readonly number[]): Promise<void> => {
    if (process.platform !== 'linux') return;
    const held = await connectedPorts();
    expect(ports.filter((port) => held.has(port))).toEqual(expected);
  };
  await expectKept([]);
  await cluster.killMember(name);
  await expectKept(ports);
  await cluster.startMember(name);
  expect(cluster.members[0]).toMatchObject({ endpoint, keyEndpoint });
  await cluster.stopMember(name);
  await expectKept(ports);
  await cluster.close();
  await expectKept([]);
});

/** Returns the local ports of established connections on 127.0.0.1, which the system does not reassign. Linux only. */
async function connectedPorts(): Promise<Set<number>> {
  const rows = (await readFile('/proc/net/tcp', 'utf8')).matchAll(/^ *\d+: 0100007F:(\w{4}) \w+:\w+ 01 /gm);
  return new Set([...rows].map(([, port = '']) => parseInt(port, 16)));
}
