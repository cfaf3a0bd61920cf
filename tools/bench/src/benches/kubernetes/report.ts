import { shapeAt } from '../../measure/kubernetes-plan.js';
import type { KubernetesFigures, KubernetesLoad, KubernetesPlan } from '../../measure/kubernetes-plan.js';
import { minStallMs } from '../../measure/stalls.js';
import { figure, ratio } from '../../measure/tables.js';
import type { TextTable } from '../../measure/tables.js';
import { megabytes } from '../etcd/report.js';

/** One server's figures for the loads that could be measured. */
export interface ServerFigures {
  readonly name: string;
  readonly figures: Partial<Record<KubernetesLoad, KubernetesFigures>>;
}

/** The table of one load at one size, with a row for each server. Ratios refer to the server named `etcd`. */
export function tableOf(
  load: KubernetesLoad,
  {
    size,
    seconds,
    rate,
    members,
    mutualTls,
  }: Pick<KubernetesPlan, 'size' | 'seconds' | 'rate'> & { readonly members: number; readonly mutualTls: boolean },
  servers: readonly ServerFigures[],
): TextTable {
  const { objects, watchers } = shapeAt(size);
  const [title, unit] = {
    steady: [
      `steady${members === 1 ? ', one member' : ''}${mutualTls ? ', mutual TLS' : ''}:\n${objects} objects, ${rate} updates/s`,
      'ms/s',
    ],
    mix: [`mix: ${objects} objects`, 'ms/s'],
    events: [`events: ${watchers} watchers`, 'µs/event'],
    burst: [`burst: ${watchers} streams`, 'µs/event'],
  }[load];
  const scaled = (ms: number, { events }: KubernetesFigures): number =>
    unit === 'ms/s' ? ms / seconds : (1000 * ms) / events;
  const etcd = servers.find(({ name }) => name === 'etcd')?.figures[load];
  const cellsOf = (one: KubernetesFigures): string[] => [
    figure(scaled(one.cpuMs, one), 1),
    etcd === undefined ? '-' : ratio(scaled(one.cpuMs, one), scaled(etcd.cpuMs, etcd)),
    figure(scaled(one.tikvCpuMs ?? 0, one), 1),
    megabytes(one.residentBytes),
    ...[...one.writeMs, ...one.eventMs].map((ms) => figure(ms, 1)),
    ...(['writeMs', 'eventMs'] as const).map((kind) => (etcd === undefined ? '-' : ratio(one[kind][1], etcd[kind][1]))),
    String(one.elections),
    String(one.failures),
  ];
  const latencies = ['write', 'event'].flatMap((what) => [`${what}\np50 ms`, `${what}\np99 ms`]);
  const head = [title!, `CPU\n${unit}`, 'CPU\nof etcd', `TiKV\n${unit}`, 'RSS\nMB', ...latencies];
  head.push('write p99\nof etcd', 'event p99\nof etcd', 'elections', 'failures');
  const rows = servers.map(({ name, figures: { [load]: figures } }) => [
    name,
    ...(figures === undefined ? head.slice(1).map(() => '-') : cellsOf(figures)),
  ]);
  return { head, rows };
}

/** The longest event-loop stall of each server under each of the loads. */
export function stallTableOf(
  loads: readonly KubernetesLoad[],
  size: number,
  servers: readonly ServerFigures[],
): TextTable {
  const cellOf = (stallMs: number | undefined): string => (stallMs === 0 ? `< ${minStallMs}` : figure(stallMs, 0));
  return {
    head: [`longest stall in ms: size ${size}`, ...loads],
    rows: servers.map(({ name, figures }) => [name, ...loads.map((load) => cellOf(figures[load]?.stallMs))]),
  };
}
