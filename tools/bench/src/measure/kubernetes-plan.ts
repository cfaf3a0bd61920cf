/** The loads that the load generator can send. */
export type KubernetesLoad = 'steady' | 'mix' | 'events' | 'burst';

/** The updates per second of `mix`, which saturate a core that three members share. */
export const saturatingRate = 300;
/** The default updates per second of `steady`. At size 10, three members of etcd then use a fifth to a third of a core, by host. */
export const moderateRate = 130;

/** What the benchmark passes to its load generator. */
export interface KubernetesPlan {
  readonly endpoints: readonly string[];
  /** The folder with the client's certificate, if the endpoints require mutual TLS. */
  readonly certificates: string | undefined;
  readonly pids: readonly number[];
  readonly tikvPid: number | undefined;
  /** The file in which the Node servers record their event-loop stalls. Undefined if they run without the probe. */
  readonly stallFile: string | undefined;
  /** In percent of the full size. */
  readonly size: number;
  readonly seconds: number;
  /** The updates per second of `steady`. */
  readonly rate: number;
  readonly loads: readonly KubernetesLoad[];
}

/** What the load generator measured for one load. */
export interface KubernetesFigures {
  readonly cpuMs: number;
  readonly tikvCpuMs: number | undefined;
  readonly residentBytes: number;
  readonly writeMs: readonly [p50: number, p99: number];
  readonly eventMs: readonly [p50: number, p99: number];
  readonly events: number;
  readonly stallMs: number | undefined;
  readonly elections: number;
  /** Calls that failed, watch streams that ended, and writes whose events did not all arrive. */
  readonly failures: number;
}

/** The numbers of objects, resources, watchers and leases at `size` percent of the full benchmark. Rates are the same at every size. */
export function shapeAt(size: number): Record<'objects' | 'resources' | 'watchers' | 'leases', number> {
  return { objects: 1_000 * size, resources: 3 * size, watchers: 10 * size, leases: 10 * size };
}
