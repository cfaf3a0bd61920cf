import { valueBytes } from '../etcd/footprint/probe.js';
import { oneKey, puts } from '../etcd/loads.js';
import type { ToolLoad } from '../etcd/loads.js';

/** A load of etcd's benchmark tool in the `etcd-tikv` benchmark. */
export interface FrontEndLoad extends ToolLoad {
  /** Name for `--operations`. */
  readonly operation: string;
  readonly title: string;
}

/**
 * A separately stored key for `hot-get`. The keys that the tool writes contain zero bytes, so a command line cannot
 * name them.
 */
export const hotKey = 'hot';

const [streams, watchersPerStream] = [10, 10];

/**
 * The only load with a performance target. It is also the only load that runs with few callers, and through a follower.
 */
export const putLoad: FrontEndLoad = { operation: 'put', title: 'puts', request: puts, writes: true };

/** The write loads. They run in this order on the same servers, and the first load also warms the servers up. */
export const writeLoads: readonly FrontEndLoad[] = [
  putLoad,
  {
    operation: 'compare-and-put',
    title: 'get, then compare-and-put',
    request: ['stm', '--isolation=r', '--keys=10000', '--txn-wr-percent=100', `--val-size=${valueBytes}`],
    writes: true,
  },
  {
    operation: 'watch',
    title: `events to ${streams * watchersPerStream} watchers`,
    request: ['watch', `--streams=${streams}`, `--watch-per-stream=${watchersPerStream}`, '--watched-key-total=1'],
    writes: true,
    watchersPerKey: streams * watchersPerStream,
  },
];

/** The read loads. They run in this order on the same servers, and the first load also warms the servers up. */
export const readLoads: readonly FrontEndLoad[] = [
  { operation: 'range', title: 'linearizable ranges', request: [...oneKey, '--consistency=l'], writes: false },
  {
    operation: 'serializable-range',
    title: 'serializable ranges',
    request: [...oneKey, '--consistency=s'],
    writes: false,
  },
  {
    operation: 'hot-get',
    title: 'linearizable gets of one key',
    request: ['range', hotKey, '--consistency=l'],
    writes: false,
  },
];
