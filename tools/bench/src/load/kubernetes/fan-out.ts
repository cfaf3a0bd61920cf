import { kvMethods } from '@tikv-client/etcd-proto';
import { shapeAt } from '../../measure/kubernetes-plan.js';
import type { KubernetesFigures, KubernetesPlan } from '../../measure/kubernetes-plan.js';
import type { EtcdCalls } from './etcd-calls.js';
import { Recorder } from './recorder.js';

const valueBytes = 256;

/** Measures small events on ten shared streams. Each of 64 writers waits until its event has reached every watcher. */
export async function events(calls: EtcdCalls, plan: KubernetesPlan): Promise<KubernetesFigures> {
  const { recorder, put } = await watchPrefix(calls, plan, '/events/', { streams: 10, connections: 10 });
  const run = (seconds: number): Promise<unknown> => {
    const end = performance.now() + 1000 * seconds;
    return atOnce(64, async (writer) => {
      while (performance.now() < end) await put(writer);
    });
  };
  await run(1);
  return recorder.measure(plan, () => run(plan.seconds / 3));
}

/** Measures 256 concurrent puts while every watcher has a separate stream to the leader. */
export async function burst(calls: EtcdCalls, plan: KubernetesPlan): Promise<KubernetesFigures> {
  const { watchers } = shapeAt(plan.size);
  const layout = { streams: watchers, connections: watchers / 10, endpoints: [await calls.leader()] };
  const { recorder, put } = await watchPrefix(calls, plan, '/burst/', layout);
  await atOnce(16, put);
  return recorder.measure(plan, () => atOnce(256, put));
}

async function watchPrefix(
  calls: EtcdCalls,
  { size }: KubernetesPlan,
  prefix: string,
  layout: Parameters<EtcdCalls['watch']>[1],
): Promise<{ readonly recorder: Recorder; readonly put: (index: number) => Promise<void> }> {
  const { watchers } = shapeAt(size);
  const recorder = new Recorder(calls);
  const prefixes = Array.from({ length: watchers }, () => prefix);
  await calls.watch(prefixes, layout, recorder.onEvent);
  const put = (index: number): Promise<void> =>
    recorder.write({ bytes: valueBytes, watchers }, (value) =>
      calls.call(kvMethods.Put, { key: Buffer.from(`${prefix}${index}`), value }),
    );
  return { recorder, put };
}

function atOnce(count: number, task: (index: number) => Promise<void>): Promise<unknown> {
  return Promise.all(Array.from({ length: count }, (_, index) => task(index)));
}
