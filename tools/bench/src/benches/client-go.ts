import { buildGo } from '../measure/go-build.js';
import { runClient, script } from '../measure/processes.js';
import { inRotation } from '../measure/rounds.js';
import type { Contender, Result } from '../measure/rounds.js';
import { recordCount, valueBytes as usualBytes } from '../measure/settings.js';
import type { Settings } from '../measure/settings.js';
import { printTable, ratio, say } from '../measure/tables.js';
import type { Measurement } from '../measure/window.js';
import { fillRaw, fillRawAnywhere, fillTxn, pdOf, startCluster } from './cluster.js';

/** One operation, measured with our client and with client-go on the same embedded cluster. */
interface Comparison {
  /** The operation's name for the load generators and the command line. */
  readonly operation: string;
  /** client-go's operation, if its name differs. */
  readonly goOperation?: string;
  readonly title: string;
  readonly fill: (pd: readonly string[], valueBytes?: number) => Promise<void>;
  /** The goal for our client's CPU time as a multiple of client-go's, at 64 in flight. */
  readonly cpuGoal?: number;
  /** The goal for our p50 as a multiple of client-go's, at 1 in flight. */
  readonly p50Goal?: number;
  /** The operations for two further rows, in which each client uses its non-default commit protocol. */
  readonly otherProtocols?: { readonly ours: string; readonly theirs: string };
  /** Whether each call reads 100 keys, so that the warm-up needs fewer calls. */
  readonly readsMany?: boolean;
  /**
   * Whether callers compete for locks. Such an operation is measured only at 64 in flight if the settings include 64,
   * and its goals are for throughput and p99.
   */
  readonly contended?: boolean;
}

const many = { cpuGoal: 0.6, readsMany: true };
const reads: readonly Comparison[] = [
  { operation: 'get', title: 'raw get', fill: fillRaw, cpuGoal: 0.6, p50Goal: 1 },
  { operation: 'put', title: 'raw put', fill: fillRaw, p50Goal: 1 },
  { operation: 'scan', title: 'raw scan of 100', fill: fillRawAnywhere, ...many },
  { operation: 'batch-get', title: 'raw batch get of 100', fill: fillRawAnywhere, ...many },
  { operation: 'snapshot-scan', title: 'snapshot scan of 100', fill: fillTxn, ...many },
  { operation: 'snapshot-batch-get', title: 'snapshot batch get of 100', fill: fillTxn, ...many },
];
/**
 * By default our client uses 1PC or async commit where possible, and client-go uses 2PC. Each is also measured with the
 * other's protocol.
 */
const transactions: readonly Comparison[] = [
  { operation: 'snapshot-get', title: 'snapshot get', fill: fillTxn, cpuGoal: 0.6, p50Goal: 1 },
  { operation: 'begin-get', title: 'begin + get', fill: fillTxn, cpuGoal: 1 },
  { operation: 'run-transaction', goOperation: 'txn-1', title: 'one-key runTransaction', fill: fillTxn, cpuGoal: 1 },
  ...(['txn-1', 'txn-10'] as const).map((operation) => ({
    operation,
    title: operation === 'txn-1' ? 'one-key transaction' : 'ten-key transaction',
    fill: fillTxn,
    cpuGoal: 1,
    otherProtocols: { ours: `${operation}-2pc`, theirs: `${operation}-1pc` },
  })),
  {
    operation: 'contention',
    title: 'pessimistic update of 16 hot keys',
    fill: fillTxn,
    contended: true,
    otherProtocols: { ours: 'contention-2pc', theirs: 'contention-1pc' },
  },
  {
    operation: 'transfers',
    title: 'optimistic transfers between ten accounts in four regions',
    fill: fillTxn,
    contended: true,
    otherProtocols: { ours: 'transfers-2pc', theirs: 'transfers-1pc' },
  },
];

export const rawAndReads = benchOf(reads);
export const transactionCalls = benchOf(transactions);

function benchOf(comparisons: readonly Comparison[]): {
  readonly operations: readonly string[];
  readonly run: (settings: Settings) => Promise<void>;
} {
  return {
    operations: comparisons.map(({ operation }) => operation),
    run: async (settings) => {
      for (const comparison of comparisons) {
        if (settings.operations?.has(comparison.operation) !== false) await compare(comparison, settings);
      }
    },
  };
}

async function compare(
  comparison: Comparison,
  { seconds, rounds, inFlights, valueBytes = usualBytes }: Settings,
): Promise<void> {
  const { operation, title, cpuGoal, p50Goal, otherProtocols, readsMany, contended } = comparison;
  const binary = buildGo('go');
  if (binary === undefined) {
    return say(`${title}: skipped, Go is not installed`);
  }
  for (const inFlight of contended === true && inFlights.includes(64) ? [64] : inFlights) {
    const cluster = await startCluster();
    try {
      const pd = pdOf(cluster);
      await comparison.fill(pd, valueBytes);
      const load = [inFlight, recordCount, valueBytes, seconds, ...pd].map(String);
      const environment = readsMany === true ? { BENCH_WARM_OPERATIONS: '10000' } : undefined;
      const run = (command: readonly string[]): Promise<Measurement> => runClient(cluster, command, environment);
      const go = (name: string) => async (): Promise<Measurement> => run([binary, name, ...load]);
      const ours = (name: string) => async (): Promise<Measurement> => run(script('client-ours', name, ...load));
      const contenders: Contender[] = [
        { name: 'ours', measure: ours(operation) },
        { name: 'client-go', measure: go(comparison.goOperation ?? operation) },
      ];
      if (otherProtocols !== undefined) {
        contenders.push({ name: 'ours, two phases', measure: ours(otherProtocols.ours) });
        contenders.push({ name: 'client-go, async commit and 1PC', measure: go(otherProtocols.theirs) });
      }
      const results = await inRotation(contenders, rounds);
      printTable(`${title}, ${inFlight} in flight`, results);
      const [own, theirs, twoPhases, theirShorterWays] = results as [Result, Result, Result?, Result?];
      if (contended === true) {
        for (const rival of [theirs, theirShorterWays]) if (rival !== undefined) printContention(own, rival);
        continue;
      }
      const cpu = ratio(own.clientMicros, theirs.clientMicros) + goal(inFlight === 64 ? cpuGoal : undefined);
      const p50 = ratio(own.p50, theirs.p50) + goal(inFlight === 1 ? p50Goal : undefined);
      say(`client CPU ${cpu}, server CPU ${ratio(own.serverMicros, theirs.serverMicros)}, p50 ${p50}`);
      if (twoPhases !== undefined) {
        say(`client CPU ${ratio(own.clientMicros, twoPhases.clientMicros)} of that with two-phase commit (goal < 1)`);
      }
      if (theirShorterWays !== undefined) {
        const alike = ratio(own.clientMicros, theirShorterWays.clientMicros) + goal(inFlight === 64 ? 0.6 : undefined);
        say(`client CPU ${alike} of client-go's with async commit and 1PC, which this client uses by default`);
      }
    } finally {
      await cluster.stop();
    }
  }
}

function printContention(own: Result, rival: Result): void {
  const throughput = ratio(own.operationsPerSecond, rival.operationsPerSecond);
  say(`against ${rival.name}: throughput ${throughput} (goal ≥ 1), p99 ${ratio(own.p99, rival.p99)}${goal(1)}`);
}

function goal(limit: number | undefined): string {
  return limit === undefined ? '' : ` (goal ≤ ${limit})`;
}
