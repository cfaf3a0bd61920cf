import { bank, bookings, listAppend, registers } from '@tikv-client/workloads';
import type { Workload } from '@tikv-client/workloads';
import {
  counter,
  feedWorkload,
  growOnlySet,
  longFork,
  monotonic,
  rawRegisters,
  rawYcsb,
  readWriteRegister,
  sequential,
  transactionsOnTarget,
  txnYcsb,
} from '@tikv-client/workloads/internal';

const letters = ['A', 'B', 'C', 'D', 'E', 'F'] as const;

/** Keys `prefix00000`, `prefix00001` and so on, in order. */
function numbered(prefix: string, count: number): string[] {
  return Array.from({ length: count }, (_, at) => `${prefix}${String(at).padStart(5, '0')}`);
}

/** The built-in workloads for TiKV and etcd, in the order in which they run. */
export const builtInWorkloads: readonly Workload[] = [
  ...letters.map(rawYcsb),
  rawRegisters,
  transactionsOnTarget('transfers', ({ accounts }) =>
    bank({
      accounts: numbered('account/', accounts),
      openingBalance: 1000,
      largestTransfer: 100,
      records: 'transfer/',
    }),
  ),
  transactionsOnTarget('appends to lists', () => listAppend({ lists: numbered('list/', 64) })),
  {
    ...transactionsOnTarget('a rule on ranges', () =>
      bookings({ rooms: numbered('room/', 16).map((room) => `${room}/`) }),
    ),
    needsSerializable: true,
  },
  {
    ...transactionsOnTarget('no write skew', () =>
      listAppend({ lists: numbered('list/', 64), isolation: 'serializable' }),
    ),
    needsSerializable: true,
  },
  feedWorkload,
  transactionsOnTarget('scans and writes', () => registers({ registers: numbered('register/', 64) })),
  transactionsOnTarget('reads and writes', () => readWriteRegister(numbered('register/', 32))),
  transactionsOnTarget('single writes', () => growOnlySet('element/')),
  transactionsOnTarget('writes in order', () => sequential('link/')),
  transactionsOnTarget('reads of groups', () => longFork('single/')),
  transactionsOnTarget('counters together', () => monotonic(numbered('counter/', 8))),
  transactionsOnTarget('one counter', () => counter('counter')),
  ...letters.map(txnYcsb),
];

/** The built-in workloads that run on every `Target`. Use `runDemo` for those that need a change feed or serializable transactions. */
export const registry: readonly Workload[] = builtInWorkloads.filter(
  ({ needsChangeFeed, needsSerializable }) => needsChangeFeed !== true && needsSerializable !== true,
);

/** The workloads that the demo runs by default. */
export const defaultWorkloadNames: readonly string[] = ['A', 'F', 'registers', 'bank', 'append', 'bookings', 'feed'];

/** The distinct names that `--workloads` accepts. */
export const workloadNames: readonly string[] = [...new Set(builtInWorkloads.map(({ name }) => name))];
