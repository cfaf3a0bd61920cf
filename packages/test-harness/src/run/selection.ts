import type { Workload } from '@tikv-client/workloads';
import { fileWorkload } from '../data/key-values/file-workload.js';
import type { DemoOptions } from './options.js';
import { modesOf } from './options.js';
import { registry, usualNames } from './registry.js';

/** The workloads that options ask for, in the order of the registry. */
export function selectWorkloads(
  options: Pick<DemoOptions, 'mode' | 'apiVersion' | 'pd' | 'etcd' | 'data' | 'workloads'>,
): Workload[] {
  const modes = modesOf(options);
  const { data } = options;
  if (data !== undefined) return modes.map((mode) => fileWorkload(data, mode));
  const names = options.workloads ?? usualNames;
  return registry.filter(({ mode, name }) => modes.includes(mode) && names.includes(name));
}

/** The row of the main job that runs on etcd members of its own. */
export const etcdRow = { mode: 'etcd', name: 'cluster', title: 'a lock, watches' } as const;

/** The part on etcd belongs to the whole job: whoever chooses what to run, or where, is interested in TiKV. */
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
