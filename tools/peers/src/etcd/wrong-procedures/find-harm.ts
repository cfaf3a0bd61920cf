import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts } from '@tikv-client/simulator';
import { eventually } from '../../runner/eventually.js';
import { outputOf } from '../../runner/run-cases.js';
import { Machine } from './machine.js';
import type { Product } from './machine.js';
import type { Procedure, Scene } from './procedures.js';

export type Harm = 'outage' | 'wrong data served' | 'acknowledged write missing' | 'stored data changed';

/** The cluster is watched for several election timeouts, and for longer while it does not serve. */
const watchMs = { least: 5_000, most: 15_000 };

/** Runs a procedure on a new cluster, and returns the harm that it did. */
export async function findHarm(procedure: Procedure, product: Product, etcdctl: string): Promise<Harm[]> {
  const folder = mkdtempSync(join(tmpdir(), 'peers-wrong-procedures-'));
  const urls = (await freePorts(6)).map((port) => `http://127.0.0.1:${port}`);
  const peerUrls = urls.slice(3);
  const machines = peerUrls.map(
    (peerUrl, at) =>
      new Machine(product, urls[at]!, {
        name: `m${at}`,
        'data-dir': join(folder, `m${at}`),
        'initial-advertise-peer-urls': peerUrl,
        'initial-cluster': peerUrls.map((url, other) => `m${other}=${url}`).join(),
      }),
  );
  const killAll = () => Promise.all(machines.map((machine) => machine.kill()));
  try {
    const scene = await prepare(machines, folder, etcdctl);
    await procedure.run(scene);
    const harms = await watch(procedure, scene);
    await killAll();
    if ((await storedDay(scene.a)) !== (procedure.kept ?? 'today')) harms.add('stored data changed');
    return [...harms].toSorted();
  } finally {
    await killAll();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function prepare(machines: readonly Machine[], folder: string, etcdctl: string): Promise<Scene> {
  await Promise.all(machines.map((machine) => machine.start()));
  for (const day of ['monday', 'tuesday', 'today']) {
    for (const machine of machines) await eventually('a write', () => machine.put('day', day));
    if (day === 'today') break;
    await outputOf(etcdctl, ['snapshot', 'save', join(folder, day), `--endpoints=${machines[2]!.url}`]);
  }
  let a!: Machine;
  await eventually('a member leads', async () => {
    for (a of machines) {
      const status = await a.call<{ header: { member_id: string }; leader?: string }>('maintenance/status');
      if (status !== undefined && status.leader === status.header.member_id) return true;
    }
    return false;
  });
  const [b, c] = machines.filter((machine) => machine !== a) as [Machine, Machine];
  return { a, b, c, monday: join(folder, 'monday'), tuesday: join(folder, 'tuesday'), acknowledged: [] };
}

/** Writes and reads through every member. Each read must have the right day, and every write that preceded it. */
async function watch({ serving = ['a', 'b'], served = 'today' }: Procedure, scene: Scene): Promise<Set<Harm>> {
  const harms = new Set<Harm>();
  const { acknowledged } = scene;
  const probe = async (machine: Machine, key: string): Promise<boolean> => {
    const earlier = [...acknowledged];
    const [isWritten, keys] = await Promise.all([machine.put(key, 'x'), machine.read()]);
    if (isWritten) acknowledged.push(key);
    if (keys === undefined) return false;
    if (keys.get('day') !== served) harms.add('wrong data served');
    if (!earlier.every((one) => keys.has(one))) harms.add('acknowledged write missing');
    return isWritten;
  };
  const names = ['a', 'b', 'c'] as const;
  const start = performance.now();
  for (let round = 0; ; round += 1) {
    const works = await Promise.all(names.map((name) => probe(scene[name], `${name}/${round}`)));
    const elapsed = performance.now() - start;
    if (elapsed > watchMs.least) {
      if (serving.every((name) => works[names.indexOf(name)])) return harms;
      if (elapsed > watchMs.most || serving.some((name) => !scene[name].isRunning)) return harms.add('outage');
    }
    await sleep(250);
  }
}

/** Reads what a stopped member has stored, by making it a cluster of one. */
async function storedDay(machine: Machine): Promise<string | undefined> {
  await machine.start({ 'force-new-cluster': 'true' });
  let keys: Map<string, string> | undefined;
  await eventually('the member serves alone', async () => {
    keys = await machine.read();
    return keys !== undefined || !machine.isRunning;
  });
  return keys?.get('day');
}
