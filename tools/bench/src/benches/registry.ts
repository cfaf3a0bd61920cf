import type { Settings } from '../measure/settings.js';
import { changeFeed } from './change-feed.js';
import { checkers } from './checkers.js';
import { rawAndReads, transactionCalls } from './client-go.js';
import { etcdTikv } from './etcd-tikv/etcd-tikv.js';
import { etcd } from './etcd/etcd.js';
import { grpc } from './grpc.js';
import { imports } from './imports.js';
import { largeValues } from './large-values.js';
import { regions } from './regions.js';
import { startup } from './startup.js';
import { transport } from './transport.js';

/** One benchmark, as the command line shows and runs it. */
interface Bench {
  readonly about: string;
  readonly run: (settings: Settings) => Promise<void>;
  /** What `--operations` can choose from. */
  readonly operations?: readonly string[];
  /** Calls in flight unless the command line says otherwise. */
  readonly inFlights?: readonly number[];
}

/** Every benchmark by the name that the command line takes, in the order in which they run. */
export const benches: Readonly<Record<string, Bench>> = {
  startup: { about: 'first and later starts of an embedded cluster', run: startup },
  imports: { about: 'CPU time to import tikv-client, compared with grpc-js', run: imports },
  grpc: { about: 'unary echo: our HTTP/2, grpc-js, node:http2, grpc-go', run: grpc },
  transport: { about: 'batched gets, compared with plain grpc-js', run: transport },
  'client-go': { about: 'raw calls, scans and batch gets, compared with client-go', inFlights: [64], ...rawAndReads },
  transactions: { about: 'transactions and snapshot reads, compared with client-go', ...transactionCalls },
  regions: { about: 'raw gets over 4 regions and over 4,000', inFlights: [64], run: regions },
  'large-values': { about: 'small reads while large values are being read', run: largeValues },
  'change-feed': { about: 'changes per core, delay and memory of a feed, at two sizes', run: changeFeed },
  checkers: { about: 'checking histories, compared with porcupine', run: checkers },
  etcd: { about: 'etcd-raft compared with etcd', inFlights: [64], ...etcd },
  'etcd-tikv': { about: 'an etcd-tikv front end compared with etcd and etcd-raft', inFlights: [1, 256], ...etcdTikv },
};
