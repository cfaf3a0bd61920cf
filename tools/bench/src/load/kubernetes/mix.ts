import { kvMethods, leaseMethods } from '@tikv-client/etcd-proto';
import { setTimeout as sleep } from 'node:timers/promises';
import { shapeAt } from '../../measure/kubernetes-plan.js';
import type { KubernetesFigures, KubernetesPlan } from '../../measure/kubernetes-plan.js';
import { forEachIndex } from './etcd-calls.js';
import type { EtcdCalls } from './etcd-calls.js';
import { objectBytes, ObjectStore } from './object-store.js';
import { Recorder } from './recorder.js';

const perSecond = { updates: 300, hotUpdates: 5, shortLeases: 10, lists: 1 / 2, compactions: 1 / 5 };
const keepAliveSeconds = 10;
/** V8 needs about this many updates to optimize their path. */
const maxWarmUpdates = 20_000;
const warmSeconds = 2;
const hotPrefix = '/registry/hot/';

/** Fills the store, then measures a Kubernetes cluster's typical mix of requests, sent at fixed rates (open loop). */
export async function mix(calls: EtcdCalls, plan: KubernetesPlan): Promise<KubernetesFigures> {
  const { objects, resources, watchers, leases } = shapeAt(plan.size);
  const prefixOf = (resource: number): string => `/registry/r${String(resource).padStart(4, '0')}/`;
  const keys = Array.from({ length: objects }, (_, index) => `${prefixOf(index % resources)}object-${index}`);
  const hotKeys = Array.from({ length: 100 }, (_, index) => `${hotPrefix}object-${index}`);
  const store = new ObjectStore(calls);
  const recorder = new Recorder(calls);
  await store.fill([...keys, ...hotKeys]);

  const leaseIds: bigint[] = [];
  const grant = async (TTL: bigint): Promise<bigint> => {
    const { ID } = await calls.call(leaseMethods.LeaseGrant, { TTL });
    await calls.call(kvMethods.Put, { key: Buffer.from(`/leases/${ID}`), value: Buffer.alloc(256), lease: ID });
    return ID;
  };
  await forEachIndex(leases, 64, async () => leaseIds.push(await grant(600n)));
  const keepAlive = calls.stream(leaseMethods.LeaseKeepAlive, () => undefined);

  const prefixes = Array.from({ length: resources }, (_, resource) => prefixOf(resource));
  await calls.watch(prefixes, { streams: resources, connections: 3, prevKv: true }, recorder.onEvent);
  const hotPrefixes = Array.from({ length: watchers }, () => hotPrefix);
  await calls.watch(hotPrefixes, { streams: watchers, connections: watchers / 10 }, recorder.onEvent);

  const update = (key: string, watching: number, dueAt?: number): Promise<void> =>
    recorder.write({ bytes: objectBytes, watchers: watching, dueAt }, (value) => store.update(key, value));
  let updates = 0;
  // The step is a prime, so updates are scattered and eventually reach every object.
  const nextKey = (): string => keys[(updates++ * 7_919) % objects]!;
  let compactTo = 0n;
  const compact = (): Promise<unknown> => {
    const revision = compactTo;
    compactTo = store.revision;
    return calls.call(kvMethods.Compact, { revision });
  };
  const run = (seconds: number): Promise<unknown> => {
    const at = (rate: number, task: Task): Promise<unknown> => atRate(rate, seconds, task, calls.fail);
    return Promise.all([
      at(perSecond.updates, (_, dueAt) => update(nextKey(), 1, dueAt)),
      at(perSecond.hotUpdates, (index, dueAt) => update(hotKeys[index % hotKeys.length]!, watchers, dueAt)),
      at(leases / keepAliveSeconds, async (index) => keepAlive({ ID: leaseIds[index % leases]! })),
      at(perSecond.shortLeases, () => grant(2n)),
      at(perSecond.lists, () => store.list(prefixOf(0), prefixOf(Math.ceil(resources / 20)))),
      at(perSecond.compactions, compact),
    ]);
  };
  await forEachIndex(Math.min(2 * objects, maxWarmUpdates), 64, () => update(nextKey(), 1));
  // The warm-up compacts these updates, so that the measured compactions cover only the writes of the mix.
  compactTo = store.revision - 1n;
  await run(warmSeconds);
  return recorder.measure(plan, () => run(plan.seconds));
}

type Task = (index: number, dueAt: number) => Promise<unknown>;

/** Starts `rate` tasks per second, whether or not earlier tasks have completed. Resolves when all have completed. */
async function atRate(rate: number, seconds: number, task: Task, onError: (error: unknown) => void): Promise<void> {
  const start = performance.now();
  const tasks: Promise<unknown>[] = [];
  for (let index = 0; index < rate * seconds; index += 1) {
    const dueAt = start + (1000 * index) / rate;
    while (performance.now() < dueAt) await sleep(dueAt - performance.now());
    tasks.push(task(index, dueAt).catch(onError));
  }
  await Promise.all(tasks);
}
