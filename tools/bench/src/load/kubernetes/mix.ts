import { kvMethods, leaseMethods } from '@tikv-client/etcd-proto';
import { setTimeout as sleep } from 'node:timers/promises';
import { saturatingRate, shapeAt } from '../../measure/kubernetes-plan.js';
import type { KubernetesFigures, KubernetesPlan } from '../../measure/kubernetes-plan.js';
import { dueTimes } from './due-times.js';
import { forEachIndex } from './etcd-calls.js';
import type { EtcdCalls } from './etcd-calls.js';
import { objectBytes, ObjectStore } from './object-store.js';
import { Recorder } from './recorder.js';

/** How many of each other request the mix has for one update. */
const perUpdate = { hotUpdates: 1 / 60, shortLeases: 1 / 30, lists: 1 / 600 };
const keepAliveSeconds = 10;
/** `mix` compacts 60 times as often as Kubernetes. */
const saturatingCompactionSeconds = 5;
/** V8 needs about this many updates to optimize their path. */
const maxWarmUpdates = 15_000;
const warmInFlight = 32;
/** Long enough for the short leases of the warm-up to expire. */
const warmSeconds = 5;
/** V8 still deoptimizes during the first compactions of a process. */
const warmCompactions = 3n;
const hotPrefix = '/registry/hot/';

/** Measures the mix at a moderate rate. The window has one compaction, of as many updates as the window writes. */
export async function steady(calls: EtcdCalls, plan: KubernetesPlan): Promise<KubernetesFigures> {
  const { rate, seconds } = plan;
  const { store, recorder, run } = await prepare(calls, plan, rate);
  const revision = store.revision - 1n;
  const earlier = revision - BigInt(rate * seconds);
  for (let part = 1n; part <= warmCompactions && earlier >= warmCompactions; part += 1n) {
    await calls.call(kvMethods.Compact, { revision: (earlier * part) / warmCompactions, physical: true });
  }
  await run(warmSeconds);
  const compact = async (): Promise<void> => {
    await sleep((1000 * seconds) / 4);
    // Kubernetes does not set `physical`.
    await calls.call(kvMethods.Compact, { revision }).catch(calls.fail);
  };
  return recorder.measure(plan, () => Promise.all([run(seconds), compact()]));
}

/** Measures the mix at a rate that saturates the servers' core. Each compaction goes up to the previous one's start. */
export async function mix(calls: EtcdCalls, plan: KubernetesPlan): Promise<KubernetesFigures> {
  const { store, recorder, run } = await prepare(calls, plan, saturatingRate);
  let compactTo = store.revision - 1n;
  const compact = (): Promise<unknown> => {
    const revision = compactTo;
    compactTo = store.revision;
    return calls.call(kvMethods.Compact, { revision });
  };
  const runAndCompact = (seconds: number): Promise<unknown> =>
    Promise.all([run(seconds), atTimes(dueTimes(0, 1 / saturatingCompactionSeconds, seconds), compact, calls.fail)]);
  // The warm-up compacts its own updates, so that the measured compactions cover only the writes of the mix.
  await runAndCompact(warmSeconds);
  return recorder.measure(plan, () => runAndCompact(plan.seconds));
}

interface PreparedMix {
  readonly store: ObjectStore;
  readonly recorder: Recorder;
  /** Sends a Kubernetes cluster's typical mix of requests at fixed rates (open loop), without compactions. */
  readonly run: (seconds: number) => Promise<unknown>;
}

/** Fills the store, creates the leases and watches, and warms the servers up with the mix in a closed loop. */
async function prepare(calls: EtcdCalls, plan: KubernetesPlan, updatesPerSecond: number): Promise<PreparedMix> {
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
  const requests: readonly (readonly [perUpdate: number, task: Task])[] = [
    [1, (_, dueAt) => update(nextKey(), 1, dueAt)],
    [perUpdate.hotUpdates, (index, dueAt) => update(hotKeys[index % hotKeys.length]!, watchers, dueAt)],
    [perUpdate.shortLeases, () => grant(2n)],
    [perUpdate.lists, () => store.list(prefixOf(0), prefixOf(Math.ceil(resources / 20)))],
    [leases / keepAliveSeconds / updatesPerSecond, async (index) => keepAlive({ ID: leaseIds[index % leases]! })],
  ];
  await forEachIndex(Math.min(2 * objects, maxWarmUpdates), warmInFlight, async (step) => {
    for (const [share, task] of requests) {
      const index = Math.floor(step * share);
      if (index < Math.floor((step + 1) * share)) await task(index).catch(calls.fail);
    }
  });
  const run = (seconds: number): Promise<unknown> =>
    Promise.all(
      requests.map(([share, task], kind) =>
        atTimes(dueTimes(kind, share * updatesPerSecond, seconds), task, calls.fail),
      ),
    );
  return { store, recorder, run };
}

type Task = (index: number, dueAt?: number) => Promise<unknown>;

/** Starts a task at each time, whether or not earlier tasks have completed. Resolves when all have completed. */
async function atTimes(times: readonly number[], task: Task, onError: (error: unknown) => void): Promise<void> {
  const start = performance.now();
  const tasks: Promise<unknown>[] = [];
  for (const [index, ms] of times.entries()) {
    const dueAt = start + ms;
    while (performance.now() < dueAt) await sleep(Math.max(0, dueAt - performance.now()));
    tasks.push(task(index, dueAt).catch(onError));
  }
  await Promise.all(tasks);
}
