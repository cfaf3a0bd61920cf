/** The operations of the Kubernetes benchmark, in the order in which they run. */
export const kubernetesOperations = ['mix', 'events', 'burst'] as const;
export type KubernetesOperation = (typeof kubernetesOperations)[number];

/** What the benchmark passes to its load generator. */
export interface KubernetesPlan {
  readonly endpoints: readonly string[];
  readonly pids: readonly number[];
  readonly tikvPid: number | undefined;
  /** The file in which the Node servers record their event-loop stalls. Undefined for etcd, which has no event loop. */
  readonly stallFile: string | undefined;
  /** In percent of the full size. */
  readonly size: number;
  readonly seconds: number;
  readonly operations: readonly KubernetesOperation[];
}

/** What the load generator measured for one operation. */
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
