/** What the flags of the command line set, for every benchmark alike. */
export interface Settings {
  /** Measured time of one contender in one round. */
  readonly seconds: number;
  readonly rounds: number;
  /** Calls kept under way, one table each. */
  readonly inFlights: readonly number[];
  /** Over how many connections they go, one table each, where a benchmark leaves that open; undefined: as it likes. */
  readonly connections?: readonly number[] | undefined;
  /** Length of the values that are written and read; undefined: `valueBytes`. */
  readonly valueBytes?: number | undefined;
  /** Which of a benchmark's operations to measure; undefined: all. */
  readonly operations?: ReadonlySet<string> | undefined;
  /** The sizes of the Kubernetes-shaped benchmark, in percent. Undefined: its defaults. */
  readonly sizes?: readonly number[] | undefined;
  /** The servers of the Kubernetes-shaped benchmark. Undefined: all. */
  readonly servers?: readonly ServerName[] | undefined;
}

/** The choices of `--servers`: etcd, `etcd-raft` on each engine, and `etcd-tikv`. */
export const serverNames = ['etcd', 'memory', 'rocksdb', 'tikv'] as const;
export type ServerName = (typeof serverNames)[number];

/** Keys that the loads read and write. */
export const recordCount = 10_000;
export const valueBytes = 100;
export const keyBytes = 'bench/00000000'.length;
