import type { KeyMode } from '@tikv-client/workloads';
import { isReal } from '../run/options.js';
import type { DemoOptions } from '../run/options.js';
import { faultsOf } from '../run/schedule.js';
import { selectWorkloads, wantsEtcd } from '../run/selection.js';

const about: Readonly<Record<KeyMode, string>> = { raw: 'raw keys', txn: 'transactions' };

/** Describes the demo before it starts. */
export function announcement(options: DemoOptions): string {
  const workloads = selectWorkloads(options);
  const limited = options.durationMs !== undefined || options.operations !== undefined;
  const time = limited ? '' : ', in less than a minute';
  const system = options.etcd === undefined ? 'TiKV' : 'etcd';
  const parts = options.etcd === undefined ? 'stores' : 'members';
  const where = isReal(options)
    ? `the ${options.etcd === undefined ? 'cluster' : system} at ${(options.pd ?? options.etcd ?? []).join(', ')}`
    : `an embedded ${system} cluster with ${options.stores} ${parts}`;
  const count = workloads.length + (wantsEtcd(options) ? 1 : 0);
  const lines = [`Running ${count} ${count === 1 ? 'workload' : 'workloads'} on ${where}${time}:`];
  if (
    options.pd !== undefined &&
    options.mode === undefined &&
    options.data === undefined &&
    options.apiVersion !== 2
  ) {
    const reason = options.apiVersion === 1 ? 'because the cluster runs' : 'assuming';
    lines.unshift(
      `Only raw workloads are selected, ${reason} API version 1. Pass --mode txn for the transactional ones.`,
    );
  }
  for (const mode of ['raw', 'txn'] as const) {
    const own = workloads.filter((workload) => workload.mode === mode);
    if (own.length > 0)
      lines.push(`  ${about[mode].padEnd(13)} ${own.map(({ name, title }) => `${name} (${title})`).join(', ')}`);
  }
  if (wantsEtcd(options)) lines.push(`  ${'etcd'.padEnd(13)} registers, a lock and watches on three etcd members`);
  const faults = faultsOf(options);
  if (faults.length > 0) lines.push(`Injected faults: ${faults.join(', ')}.`);
  lines.push('Then the data is read back and checked against the responses that the clients received.');
  return lines.join('\n');
}
