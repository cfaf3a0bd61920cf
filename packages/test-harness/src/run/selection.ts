import type { Workload } from '@tikv-client/workloads';
import { fileWorkload } from '../data/key-values/file-workload.js';
import type { DemoOptions } from './options.js';
import { modesOf } from './options.js';
import { registry, defaultWorkloadNames } from './registry.js';

/** The workloads that the options select, in registry order. */
export function selectWorkloads(
  options: Pick<DemoOptions, 'mode' | 'apiVersion' | 'pd' | 'etcd' | 'data' | 'workloads'>,
): Workload[] {
  const modes = modesOf(options);
  const { data } = options;
  if (data !== undefined) return modes.map((mode) => fileWorkload(data, mode));
  const names = options.workloads ?? defaultWorkloadNames;
  return registry.filter(({ mode, name }) => modes.includes(mode) && names.includes(name));
}

/** The demo's last workload, which starts a separate etcd cluster. */
export const etcdRow = { mode: 'etcd', name: 'cluster', title: 'a lock, watches' } as const;

/** Whether the demo includes the etcd workload. It does only if the user chose neither the workloads nor the target. */
export function wantsEtcd({
  mode,
  apiVersion,
  pd,
  etcd,
  data,
  workloads,
}: Parameters<typeof selectWorkloads>[0]): boolean {
  return [mode, apiVersion, pd, etcd, data, workloads].every((choice) => choice === undefined);
}
