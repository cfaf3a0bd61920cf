import { engineCompliance } from '@tikv-client/engine/compliance';
import type { OrderedEngine } from '@tikv-client/engine';
import { MemoryDisk, SeededRandom } from '@tikv-client/runtime';
import { describe, test } from 'vitest';
import { DiskEngine } from '../etcd/disk-engine.js';

const families = ['default', 'other'];
const disks = new Map<OrderedEngine, MemoryDisk>();

async function open(disk: MemoryDisk): Promise<OrderedEngine> {
  const engine = await DiskEngine.open(disk, families);
  disks.set(engine, disk);
  return engine;
}

engineCompliance('the DiskEngine of the simulation', { describe, test }, () => open(new MemoryDisk()), {
  powerFailure: (engine) => open(disks.get(engine)!.crash(new SeededRandom(1))),
});
