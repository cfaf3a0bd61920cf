import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { kvMethods } from '@tikv-client/etcd-proto';
import { createEtcdFrontEnd } from '@tikv-client/etcd-tikv';
import { waitWithin } from '@tikv-client/runtime';
import type { LogFields } from '@tikv-client/runtime';
import { MemoryNetwork } from '@tikv-client/transport';
import { createTikvClient } from 'tikv-client';
import { BrokenHistory } from '../broken-history.js';
import { bytesOf } from '../etcd/etcd-client.js';
import { clientAddress } from '../etcd/etcd-operator.js';
import type { DrillSystem } from './drills.js';
import { frontEndNames, plainPasswords } from './front-ends.js';
import { prefix } from './store-keys.js';

/** The names of the drill's two forms in the totals. */
export const copyDrillNames = ['copy-store', 'refresh-copy'] as const;

const name = 'copy';
const refreshMs = 300;
const refreshes = 10;
const readyWithinMs = 10_000;
const timeoutMs = 5000;

/**
 * Copies the running store to a second TiKV cluster, and starts a front end on it that can reach the original's. The
 * second cluster has the same cluster ID and addresses, on a separate network, like one that was started from copied
 * disks. In half of the seeds the copy keeps being refreshed for a while, so its head moves as if it had a sequencer.
 * Call it while no other fault is active, after a write of the key `recovered`.
 * @throws BrokenHistory unless the front end serves the copy, and leaves the original alone
 */
export async function runCopyDrill(system: Omit<DrillSystem, 'batches' | 'frontEnds'>): Promise<void> {
  const { cluster, totals, world } = system;
  const { clock } = world;
  const random = world.random.fork(name);
  const drill = copyDrillNames[random.below(2)]!;
  const network = new MemoryNetwork({ clock, link: () => ({ delayMs: 1 }) });
  await using second = await createEmbeddedCluster(
    { stores: 1, clusterId: cluster.clusterId },
    { clock, random: random.fork('cluster'), listener: network },
  );
  const tikv = { pd: second.pdEndpoints, apiVersion: 'v1' } as const;
  await using source = await createTikvClient(
    { pd: cluster.pdEndpoints, apiVersion: 'v1' },
    { clock, random: random.fork('source'), transport: world.network.from('copier') },
  );
  await using target = await createTikvClient(tikv, { clock, random: random.fork('target'), transport: network });
  const copyRows = async (): Promise<void> => {
    using snapshot = await source.snapshot();
    const rows = await snapshot.scan({ prefix });
    await target.runTransaction(async (txn) => {
      for (const { key, value } of rows) txn.put(key, value);
    });
  };
  await copyRows();

  const log = (message: string, fields: LogFields = {}): void =>
    world.note(`${name} ${message} ${Object.values(fields).join(' ')}`);
  await using frontEnd = await createEtcdFrontEnd(
    {
      tikv,
      name,
      clientAddresses: [clientAddress(name)],
      peerAddresses: [`${name}:2380`],
      garbageCollector: false,
      // The operator's token was issued by a front end whose clock is hours off.
      services: { authTokenTtlMs: 24 * 3_600_000 },
    },
    {
      clock,
      random: random.fork('front end'),
      logger: { debug: () => undefined, info: log, warn: log, error: log },
      passwords: plainPasswords,
      clients: world.network,
      peers: { transport: world.network.from(name), listener: world.network },
      tikv: { transport: network },
    },
  );
  for (let count = 0; drill === 'refresh-copy' && count < refreshes; count += 1) {
    await clock.sleep(refreshMs);
    await copyRows();
  }
  const late = (): Error => new BrokenHistory(`the front end on a copy takes no write within ${readyWithinMs} ms`);
  await waitWithin(frontEnd.ready(), clock, { deadline: clock.monotonic() + readyWithinMs }, late);
  await checkSeparate(system);
  totals?.countFault(drill);
}

async function checkSeparate({ connect }: Pick<DrillSystem, 'connect'>): Promise<void> {
  const [copy, original] = [clientAddress(name), clientAddress(frontEndNames[0])];
  const client = connect();
  const request = { key: bytesOf('recovered') };
  const { deleted } = await client.call(copy, kvMethods.DeleteRange, request, timeoutMs);
  const { count } = await client.call(original, kvMethods.Range, request, timeoutMs);
  const members = await client.members(original, timeoutMs);
  client.close();
  if (count !== 1n) throw new BrokenHistory('violated: a deletion in a copy of the store has reached the original');
  if (deleted !== 1n) throw new BrokenHistory('violated: the front end on a copy does not have its keys');
  if (members.length !== frontEndNames.length) {
    throw new BrokenHistory(`violated: the original lists ${members.length} members beside a copy`);
  }
}
