import type { Workload } from '@tikv-client/workloads';
import { fileWorkload } from '../data/key-values/file-workload.js';
import type { DemoOptions } from './options.js';
import { apiVersionOf, isExplicitSelection, isReal, modesOf } from './options.js';
import { builtInWorkloads, defaultWorkloadNames } from './registry.js';

/** The workloads that the options select, in registry order. */
export function selectWorkloads(
  options: Pick<DemoOptions, 'mode' | 'apiVersion' | 'pd' | 'etcd' | 'data' | 'workloads'>,
  hasChangeFeed = true,
  hasSerializable = options.etcd === undefined,
): Workload[] {
  const modes = modesOf(options);
  const { data } = options;
  if (data !== undefined) return modes.map((mode) => fileWorkload(data, mode));
  const names = options.workloads ?? defaultWorkloadNames;
  const includesFeed = isExplicitSelection(options.workloads) || (hasChangeFeed && isFeedSafe(options));
  const includesSerializable = isExplicitSelection(options.workloads) || hasSerializable;
  return builtInWorkloads.filter(
    ({ mode, name, needsChangeFeed, needsSerializable }) =>
      modes.includes(mode) &&
      names.includes(name) &&
      (includesFeed || needsChangeFeed !== true) &&
      (includesSerializable || needsSerializable !== true),
  );
}

/**
 * Whether a workload may open a change feed although the user did not select it by name. Under API v1, a raw write by
 * any program to a watched region crashes a real store, and the harness cannot know what else uses the cluster.
 */
export function isFeedSafe(options: Parameters<typeof selectWorkloads>[0]): boolean {
  return options.etcd === undefined && (!isReal(options) || apiVersionOf(options) === 2);
}

/** The demo's last workload, which starts a separate etcd cluster. */
export const etcdRow = { mode: 'etcd', name: 'cluster', title: 'a lock, watches' } as const;

/**
 * Whether the demo includes the etcd workload. It does only if no option selects the workloads, data file, mode, API
 * version or target.
 */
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
