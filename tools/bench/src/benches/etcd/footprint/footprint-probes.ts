import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { inParallel, nameOf, putAll, valueBytes } from './probe.js';
import type { Probe } from './probe.js';

const keyCount = 200_000;
const objectCount = 100_000;
/** The size of a small key, and of its value. */
const smallBytes = 32;

const empty: Probe = {
  operation: 'footprint-empty',
  rows: [
    { title: 'RSS when empty, MiB', digits: 0 },
    { title: 'RSS above an empty Node process, MiB', digits: 0, target: '≤ 15' },
    { title: 'CPU to start empty, s', digits: 2 },
  ],
  async run(member, settle) {
    const { cpuMs } = member;
    await settle();
    return [member.residentMiB, member.residentMiB - emptyNodeMiB(), cpuMs / 1000];
  },
};

const keys: Probe = {
  operation: 'footprint-keys',
  rows: [
    { title: 'RSS added by 200,000 keys, MiB', digits: 0, target: '≤ 1.0 × in memory, 0.5 × on RocksDB' },
    { title: 'CPU to put them, s', digits: 2 },
    { title: 'CPU for a backup of them, s', digits: 2, target: '≤ 2 ×' },
    { title: 'CPU to restart with them, s', digits: 2, target: '≤ 1.0 ×' },
    { title: 'RSS after the restart, MiB', digits: 0 },
  ],
  async run(member, settle) {
    const before = member.residentMiB;
    const client = member.connect();
    const putMs = await member.cpuMsOf(() =>
      inParallel(keyCount, 256, (index) => client.put(nameOf(index), randomBytes(valueBytes))),
    );
    await settle();
    const addedMiB = member.residentMiB - before;
    const backupMs = await member.cpuMsOf(async () => {
      let bytes = 0;
      for await (const chunk of client.maintenance.snapshot()) bytes += chunk.length;
      if (bytes < keyCount * valueBytes) throw new Error(`the backup has only ${bytes} bytes`);
    });
    await member.restart();
    // A linearizable read waits until the log has been replayed.
    if ((await member.connect().get(nameOf(keyCount - 1))) === undefined) throw new Error('the last key is missing');
    const restartMs = member.cpuMs;
    await settle();
    return [addedMiB, putMs / 1000, backupMs / 1000, restartMs / 1000, member.residentMiB];
  },
};

const smallKeys: Probe = {
  operation: 'footprint-small-keys',
  rows: [
    { title: 'RSS added by a million small keys, MiB', digits: 0, target: '≤ 0.5 × on RocksDB' },
    { title: 'CPU to put them, s', digits: 2 },
  ],
  async run(member, settle) {
    const names = Array.from({ length: 1_000_000 }, (_, index) => nameOf(index).padEnd(smallBytes, '-'));
    const before = member.residentMiB;
    const putMs = await member.cpuMsOf(() => putAll(member.connect(), names, smallBytes));
    await settle();
    return [member.residentMiB - before, putMs / 1000];
  },
};

function memoryOf(objects: string, create: (client: EtcdClient, index: number) => Promise<unknown>): Probe {
  return {
    operation: `footprint-${objects}`,
    rows: [{ title: `RSS added by 100,000 ${objects}, MiB`, digits: 0, target: '≤ 1.0 ×' }],
    async run(member, settle) {
      const before = member.residentMiB;
      const client = member.connect();
      await inParallel(objectCount, 256, (index) => create(client, index));
      await settle();
      return [member.residentMiB - before];
    },
  };
}

function emptyNodeMiB(): number {
  const { stdout } = spawnSync(process.execPath, ['--print', 'process.memoryUsage.rss()'], { encoding: 'utf8' });
  return Number(stdout) / 2 ** 20;
}

/** Memory and CPU time that a member needs to hold data, as opposed to serving requests. */
export const footprintProbes: readonly Probe[] = [
  empty,
  keys,
  smallKeys,
  memoryOf('watches', (client, index) => client.watch(nameOf(index))),
  memoryOf('leases', (client) => client.leases.grant(3600)),
];
