import { shapeAt } from '../../measure/kubernetes-plan.js';
import type { KubernetesFigures, KubernetesOperation } from '../../measure/kubernetes-plan.js';
import { minStallMs } from '../../measure/stalls.js';
import { figure, ratio } from '../../measure/tables.js';
import type { TextTable } from '../../measure/tables.js';
import { megabytes } from '../etcd/report.js';

/** One server's figures for one operation. `figures` is undefined if the operation could not be measured. */
export interface ServerFigures {
  readonly name: string;
  readonly figures: KubernetesFigures | undefined;
}

/**
 * The table of one operation at one size, with a row for each server. CPU is compared with that of the server named
 * `etcd`.
 */
export function tableOf(
  operation: KubernetesOperation,
  { size, seconds }: { readonly size: number; readonly seconds: number },
  servers: readonly ServerFigures[],
): TextTable {
  const { objects, watchers } = shapeAt(size);
  const [title, unit] = {
    mix: [`mix: ${objects} objects`, 'ms/s'],
    events: [`events: ${watchers} watchers`, 'µs/event'],
    burst: [`burst: ${watchers} streams`, 'µs/event'],
  }[operation];
  const scaled = (ms: number, { events }: KubernetesFigures): number =>
    operation === 'mix' ? ms / seconds : (1000 * ms) / events;
  const etcd = servers.find(({ name }) => name === 'etcd')?.figures;
  const cellsOf = (one: KubernetesFigures): string[] => [
    figure(scaled(one.cpuMs, one), 1),
    etcd === undefined ? '-' : ratio(scaled(one.cpuMs, one), scaled(etcd.cpuMs, etcd)),
    figure(scaled(one.tikvCpuMs ?? 0, one), 1),
    megabytes(one.residentBytes),
    ...[...one.writeMs, ...one.eventMs].map((ms) => figure(ms, 1)),
    one.stallMs === 0 ? `< ${minStallMs}` : figure(one.stallMs, 0),
    String(one.elections),
    String(one.failures),
  ];
  const latencies = ['write', 'event'].flatMap((what) => [`${what}\np50 ms`, `${what}\np99 ms`]);
  const head = [title!, `CPU\n${unit}`, 'CPU\nof etcd', `TiKV\n${unit}`, 'RSS\nMB', ...latencies];
  head.push('longest\nstall ms', 'elections', 'failures');
  const rows = servers.map(({ name, figures }) => [
    name,
    ...(figures === undefined ? head.slice(1).map(() => '-') : cellsOf(figures)),
  ]);
  return { head, rows };
}
