import type { Build, Settings } from '../measure/settings.js';

/** The code of a benchmark. */
export interface BenchCode {
  readonly run: (settings: Settings) => Promise<void>;
  /** Measures another build at the same time, for `--against`. Without it, the builds take turns. */
  readonly runPaired?: (settings: Settings, other: Build) => Promise<void>;
  /** The choices of `--operations`. */
  readonly operations?: readonly string[];
}

/** One benchmark, as the command line shows and runs it. */
interface Bench {
  readonly about: string;
  /** Imports the benchmark on demand, because the commit of `--against` may lack what other benchmarks import. */
  readonly load: () => Promise<BenchCode>;
  /** Defaults that the command line can override. */
  readonly defaults?: Partial<Pick<Settings, 'inFlights' | 'seconds' | 'rounds'>>;
  /** Whether it runs only when selected by name. */
  readonly isOptIn?: boolean;
}

/** Every benchmark by the name that the command line takes, in the order in which they run. */
export const benches: Readonly<Record<string, Bench>> = {
  'per-call': {
    about: 'CPU, bytes and promises per call of the clients and etcd-raft; runs only by name or with --against',
    load: async () => (await import('./per-call/per-call.js')).perCall,
    defaults: { inFlights: [64] },
    isOptIn: true,
  },
  startup: {
    about: 'first and later starts of an embedded cluster',
    load: async () => ({ run: (await import('./startup.js')).startup }),
  },
  imports: {
    about: 'CPU time to import tikv-client, compared with grpc-js',
    load: async () => ({ run: (await import('./imports.js')).imports }),
  },
  grpc: {
    about: 'unary echo: our HTTP/2, grpc-js, node:http2, grpc-go',
    load: async () => ({ run: (await import('./grpc.js')).grpc }),
  },
  transport: {
    about: 'batched gets, compared with plain grpc-js',
    load: async () => ({ run: (await import('./transport.js')).transport }),
  },
  'client-go': {
    about: 'raw calls, scans and batch gets, compared with client-go',
    load: async () => (await import('./client-go.js')).rawAndReads,
    defaults: { inFlights: [64] },
  },
  transactions: {
    about: 'transactions and snapshot reads, compared with client-go',
    load: async () => (await import('./client-go.js')).transactionCalls,
  },
  serializable: {
    about: 'serializable transactions, compared with snapshot isolation; runs only by name',
    load: async () => (await import('./serializable.js')).serializable,
    isOptIn: true,
  },
  regions: {
    about: 'raw gets over 4 regions and over 4,000',
    load: async () => ({ run: (await import('./regions.js')).regions }),
    defaults: { inFlights: [64] },
  },
  bursts: {
    about: 'many calls at once on a new TiKV client; runs only by name',
    load: async () => (await import('./bursts.js')).bursts,
    defaults: { rounds: 1 },
    isOptIn: true,
  },
  'large-values': {
    about: 'small reads while large values are being read',
    load: async () => ({ run: (await import('./large-values.js')).largeValues }),
  },
  'change-feed': {
    about: 'changes per core, delay and memory of a feed, at two sizes',
    load: async () => ({ run: (await import('./change-feed.js')).changeFeed }),
  },
  checkers: {
    about: 'checking histories, compared with porcupine',
    load: async () => ({ run: (await import('./checkers.js')).checkers }),
  },
  'app-simulation': {
    about: 'CPU time and memory of simulating an application',
    load: async () => ({ run: (await import('./app-simulation.js')).appSimulation }),
  },
  etcd: {
    about: 'etcd-raft compared with etcd',
    load: async () => (await import('./etcd/etcd.js')).etcd,
    defaults: { inFlights: [64] },
  },
  'etcd-tikv': {
    about: 'an etcd-tikv front end compared with etcd and etcd-raft',
    load: async () => (await import('./etcd-tikv/etcd-tikv.js')).etcdTikv,
    defaults: { inFlights: [1, 256] },
  },
  'etcd-client': {
    about: 'gets, puts and watch events, compared with etcd3 and clientv3; runs only by name',
    load: async () => (await import('./etcd-client.js')).etcdClient,
    defaults: { inFlights: [64], seconds: 2, rounds: 1 },
    isOptIn: true,
  },
  'etcd-burst': {
    about: '10,000 and 100,000 gets at once on a new etcd client; runs only by name',
    load: async () => ({ run: (await import('./etcd-burst.js')).etcdBurst }),
    defaults: { rounds: 1 },
    isOptIn: true,
  },
  kubernetes: {
    about: "a Kubernetes cluster's load on etcd, etcd-raft and etcd-tikv; runs only by name",
    load: async () => (await import('./kubernetes/kubernetes.js')).kubernetes,
    defaults: { seconds: 60, rounds: 1 },
    isOptIn: true,
  },
};
