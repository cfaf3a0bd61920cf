/** The command-line settings that all benchmarks share. */
export interface Settings {
  /** How long each implementation is measured in one round. */
  readonly seconds: number;
  readonly rounds: number;
  /** The numbers of calls in flight. Each gets a table. */
  readonly inFlights: readonly number[];
  /**
   * The numbers of connections, for benchmarks that can vary it. Each gets a table. Undefined: the benchmark's default.
   */
  readonly connections?: readonly number[] | undefined;
  /** The size of the values that are written and read. Undefined: the constant `valueBytes`. */
  readonly valueBytes?: number | undefined;
  /** Which of a benchmark's operations to measure; undefined: all. */
  readonly operations?: ReadonlySet<string> | undefined;
  /** The sizes of the Kubernetes-shaped benchmark, in percent. Undefined: its defaults. */
  readonly sizes?: readonly number[] | undefined;
  /** The updates per second of its steady mix. Undefined: its default. */
  readonly rate?: number | undefined;
  /** The servers of that benchmark, and of the footprint and growth operations. Undefined: all. */
  readonly servers?: readonly ServerName[] | undefined;
}

/** A built checkout that has this checkout's benchmarks. */
export interface Build {
  readonly label: string;
  /** Its root folder. */
  readonly tree: string;
}

/** The choices of `--servers`: etcd, `etcd-raft` on each engine, and `etcd-tikv`. */
export const serverNames = ['etcd', 'memory', 'rocksdb', 'tikv'] as const;
export type ServerName = (typeof serverNames)[number];

/** The number of keys that the loads read and write. */
export const recordCount = 10_000;
export const valueBytes = 100;
export const keyBytes = 'bench/00000000'.length;
