import { readFile } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { pdAddresses, storeAddresses } from '../src/cluster/addresses.js';
import { resolveClusterOptions } from '../src/cluster/cluster-options.js';
import { createEmbeddedCluster } from '../src/index.js';
import type { EmbeddedCluster } from '../src/index.js';

let cluster: EmbeddedCluster;
beforeEach(async () => {
  cluster = await createEmbeddedCluster({ stores: 2, pds: 2 });
});
afterEach(() => cluster.close());

const portOf = (address: string | undefined): number => Number(address?.slice(address.lastIndexOf(':') + 1));

/** The result of connecting to a port. */
function dial(port: number, host = '127.0.0.1'): Promise<string> {
  return new Promise((resolve) => {
    const socket = connect({ host, port }, () => {
      resolve('connected');
      socket.destroy();
    });
    socket.once('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? ''));
  });
}

/**
 * The local ports of open connections, as Linux reports them. The system never assigns them to a listener on port 0.
 */
async function portsInUse(): Promise<readonly number[]> {
  const established = '01';
  const rows = (await readFile('/proc/net/tcp', 'utf8')).split('\n').map((row) => row.trim().split(/\s+/));
  return rows
    .filter(([, , , state]) => state === established)
    .map(([, local = '']) => parseInt(local.slice(local.indexOf(':') + 1), 16));
}

describe('addresses of stores and members that restart', () => {
  test('while they are down, their ports refuse connections and stay reserved', async () => {
    const [store] = cluster.stores;
    const ports = [store?.address, store?.statusAddress, cluster.pdEndpoints[1]].map(portOf);
    await cluster.stopStore(1n);
    await cluster.stopPd(1);
    expect(await Promise.all(ports.map((port) => dial(port)))).toEqual(ports.map(() => 'ECONNREFUSED'));
    if (process.platform === 'linux') expect(await portsInUse()).toEqual(expect.arrayContaining(ports));
    await cluster.startStore(1n);
    await cluster.startPd(1);
    expect(await Promise.all(ports.map((port) => dial(port)))).toEqual(ports.map(() => 'connected'));
    expect([cluster.stores[0], portOf(cluster.pdEndpoints[1])]).toEqual([store, ports[2]]);
    await cluster.stopStore(1n);
    await cluster.close();
    if (process.platform === 'linux') {
      const left = await portsInUse();
      expect(ports.filter((port) => left.includes(port))).toEqual([]);
    }
  });

  test('a store whose port another program has taken restarts on a new one, and PD reports it', async () => {
    const [before] = cluster.stores;
    await cluster.stopStore(1n);
    const otherProgram = createServer((socket) => socket.destroy());
    await new Promise<void>((resolve) => otherProgram.listen(portOf(before?.address), '127.0.0.1', resolve));
    await cluster.startStore(1n);
    const [after] = cluster.stores;
    expect(after?.address).not.toBe(before?.address);
    expect(after?.statusAddress).toBe(before?.statusAddress);
    const response = await fetch(`http://${cluster.pdEndpoints[0]}/pd/api/v1/store/1`);
    expect(await response.json()).toMatchObject({ store: { address: after?.address } });
    await new Promise((resolve) => otherProgram.close(resolve));
  });
});

test('a cluster on a wildcard host advertises an address that clients can dial', async () => {
  const open = await createEmbeddedCluster({ host: '0.0.0.0', pds: 2, stores: 1 });
  try {
    const [store] = open.stores;
    const advertised = [...open.pdEndpoints, store?.address ?? '', store?.statusAddress ?? ''];
    expect(advertised.filter((address) => address.startsWith('0.0.0.0'))).toEqual([]);
    expect(await Promise.all(advertised.map((address) => dial(portOf(address), address.replace(/:\d+$/, ''))))).toEqual(
      advertised.map(() => 'connected'),
    );
    expect(await dial(portOf(advertised[0]))).toBe('connected');
    const members = await (await fetch(`http://${advertised[1]}/pd/api/v1/members`)).text();
    expect(members).toContain(advertised[0]);
    expect(members).not.toContain('0.0.0.0');
    await open.restartStore(1n);
    expect(open.stores).toEqual([store]);
  } finally {
    await open.close();
  }
});

test('an IPv6 host is accepted with and without brackets', () => {
  for (const host of ['::1', '[::1]']) {
    const options = resolveClusterOptions({ host }, 'port');
    expect([...pdAddresses(options), storeAddresses(options, 1n, 0).rpc]).toEqual(['[::1]:0', '[::1]:0']);
  }
});

test('another host can be advertised, but not a wildcard host', async () => {
  const named = await createEmbeddedCluster({ host: '0.0.0.0', advertiseHost: 'localhost', stores: 1 });
  expect(named.stores[0]?.address).toMatch(/^localhost:/);
  await named.close();
  await expect(createEmbeddedCluster({ advertiseHost: '0.0.0.0' })).rejects.toThrow(/^advertiseHost: must be a host/);
});
