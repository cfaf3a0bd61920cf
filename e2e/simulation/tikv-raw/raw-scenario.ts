import { HistoryRecorder } from '@tikv-client/checkers';
import type { Value } from '@tikv-client/checkers';
import type { EmbeddedCluster } from '@tikv-client/embedded-tikv';
import { TikvError } from '@tikv-client/errors';
import type { Scenario, World } from '@tikv-client/simulator';
import { rawTargetOf } from '@tikv-client/test-harness';
import {
  bytesOf,
  checkRawHistory,
  InvariantViolation,
  randomRawCall,
  RawSession,
  recordRawAttempts,
  textOf,
} from '@tikv-client/workloads';
import type { RawCall } from '@tikv-client/workloads';
import { createTikvClient } from 'tikv-client';
import type { RpcInterceptor, TikvClient } from 'tikv-client';
import { assertInvariants } from '../broken-history.js';
import { DuplicatingListener } from '../faults/duplicating-listener.js';
import { calmLatency } from '../faults/packet-delay.js';
import { commonFaults, performFault, planFaults } from '../faults/plan-faults.js';
import type { FaultMix } from '../faults/plan-faults.js';
import { clientName } from '../faults/simulated-fault.js';
import type { ScenarioOptions } from '../scenario-options.js';
import { bugOf } from '../seeded-bugs.js';
import { tikvScenario } from '../tikv-scenario.js';
import type { StartCluster } from '../tikv-scenario.js';
import { traceAttempts } from '../trace-attempts.js';
import { Counter, counterKey } from './counter.js';
import { firstSplits, keys, laterSplits } from './raw-keys.js';

const clients = 3;
const sessionsPerClient = 4;
const operationsPerSession = 43;
const incrementsPerClient = 40;
const stores = 3;
const pds = 3;
const faultsWithinMs = 1500;
const healedReadMs = 5000;
const afterCloseMs = 60_000;
/** The tolerance for a late deadline: the deadline wheel's resolution plus a margin. */
const deadlineSlackMs = 50;

/** Short timeouts expire during faults, and long ones outlast them. */
const timeouts = [300, 1000, 3000] as const;
const meanPauseMs = 30;
/** The percentage of calls that request a timestamp. */
const timestampShare = 2;

/** The faults of the raw scenario. */
export const rawFaults: FaultMix = commonFaults;

/** The RPCs that are dropped, delayed or failed. */
const methods = [
  'RawGet',
  'RawPut',
  'RawDelete',
  'RawCompareAndSwap',
  'RawBatchPut',
  'RawScan',
  'GetRegion',
  'BatchCommands',
];

/** Errors that a call may end with while faults last. */
const expected: ReadonlySet<string> = new Set(['DEADLINE_EXCEEDED', 'RETRIES_EXHAUSTED']);

/**
 * Real clients on a real cluster over a faulty network. Sessions read and write a few keys around region boundaries
 * while regions split, leaders move, stores restart, and messages are lost, delayed or duplicated.
 *
 * The run fails if a history is not linearizable, an acknowledged write is lost, an increment counts twice, a call
 * exceeds its deadline, or the keys cannot be read after the faults have healed.
 */
export function rawScenario(options: ScenarioOptions = {}): Scenario {
  return tikvScenario('raw', options, (world, startCluster) => new RawRun(world, options).run(startCluster));
}

/** A completed call, successful or not. */
interface EndedCall {
  readonly session: string;
  readonly call: RawCall | { readonly kind: 'timestamp' | 'increment' };
  readonly timeoutMs: number;
  /** The outcome, for display. */
  readonly outcome: string;
  readonly error: unknown;
  readonly elapsedMs: number;
}

class RawRun {
  readonly #world: World;
  readonly #options: ScenarioOptions;
  readonly #recorder: HistoryRecorder;
  readonly #counter = new Counter();

  constructor(world: World, options: ScenarioOptions) {
    this.#world = world;
    this.#options = options;
    this.#recorder = new HistoryRecorder({ time: () => world.clock.monotonic() });
  }

  async run(startCluster: StartCluster): Promise<void> {
    const { clock, random, links, network } = this.#world;
    const { totals } = this.#options;
    const history = recordRawAttempts(this.#recorder) as RpcInterceptor;
    const attempts: RpcInterceptor = {
      name: history.name,
      intercept: (call, next) => (isOnCounter(call.request as object) ? next(call) : history.intercept(call, next)),
    };
    const listener = new DuplicatingListener(network, {
      clock,
      random: random.fork('duplicates'),
      family: 'raw',
      isExempt: isOnCounter,
      onDuplicate: (address, command, request) => {
        this.#world.note(`duplicate ${command.name} at ${address}`);
        totals?.count('duplicatedRequests');
        // The duplicate's outcome is never observed, so its attempt stays open.
        const call = { target: { storeId: 0n, regionId: 0n, address }, command, request, attempt: 0 };
        void attempts.intercept(call as Parameters<RpcInterceptor['intercept']>[0], () => new Promise(() => undefined));
      },
    });
    const cluster = await startCluster(
      { pds, stores, regions: 1, replicationDelay: { minMs: 0.2, maxMs: 3 }, heartbeatMs: 1000 },
      {
        clock,
        random: random.fork('cluster'),
        listener,
        seededBugs: bugOf('raw', this.#options.bug),
      },
    );
    for (const at of firstSplits) await cluster.splitRegion(bytesOf(at));
    links.setDefault({ latency: calmLatency, retransmit: { kind: 'uniform', fromMs: 20, toMs: 250 } });
    const opened = await this.#openClients(cluster, attempts);
    const limits = {
      clients,
      storeIds: cluster.stores.map(({ id }) => id),
      pds,
      keys: laterSplits.map(bytesOf),
      methods,
    };
    const plan = planFaults(random.fork('faults'), { durationMs: faultsWithinMs, mix: rawFaults, limits });
    const disturb = async (): Promise<void> => {
      await this.#world.play(plan, async (fault) => {
        totals?.countFault(fault.name);
        const refusal = await performFault(fault, { cluster, links, listener }, clock);
        if (refusal !== undefined) this.#world.note(refusal);
      });
      this.#world.note('healed');
      // Read immediately, while the sessions continue, because the first call after the faults must succeed.
      await this.#readAll(opened);
      const timing = { timeoutMs: healedReadMs };
      await Promise.all(opened.map(({ raw }, at) => raw.put(bytesOf(keys[at]!), `healed-${at}`, timing)));
    };
    await Promise.all([disturb(), ...opened.flatMap((client, at) => this.#sessions(client, clientName(at)))]);
    const final = await this.#readAll(opened);
    const counted = await Promise.all(opened.slice(0, 1).map((client) => this.#counter.check(client, healedReadMs)));
    totals?.count('simulatedMs', clock.monotonic());
    for (const client of opened) void client.close();
    await cluster.close();
    // Packets and duplicates in flight expire meanwhile, so only leaked periodic timers remain.
    await clock.sleep(afterCloseMs);
    if (clock.pendingTimers > 0)
      throw new InvariantViolation(`${clock.pendingTimers} timers are left after closing everything`);
    const all = [...this.#recorder.byKey().values()].flat();
    assertInvariants([...checkRawHistory(this.#recorder, (key) => final.get(key) ?? null), ...counted]);
    totals?.count('attempts', all.length);
    totals?.count('openAttempts', all.filter(({ outcome }) => outcome === 'info').length);
  }

  #openClients(cluster: EmbeddedCluster, attempts: RpcInterceptor): Promise<TikvClient[]> {
    const { clock, random, network } = this.#world;
    const names = Array.from({ length: clients }, (_, at) => clientName(at));
    return Promise.all(
      names.map((name) =>
        createTikvClient(
          { pd: cluster.pdEndpoints, apiVersion: 'v1', attemptTimeoutMs: 1000, raw: { atomic: true } },
          {
            transport: network.from(name),
            clock,
            random: random.fork(name),
            interceptors: [attempts, traceAttempts(name, (line) => this.#world.note(line))],
          },
        ),
      ),
    );
  }

  #sessions(client: TikvClient, name: string): Promise<void>[] {
    const prefix = name.replace('client-', 'c');
    const sessions = Array.from({ length: sessionsPerClient }, (_, at) => this.#runSession(client, `${prefix}s${at}`));
    return [...sessions, this.#runIncrements(client, `${prefix}i`)];
  }

  async #runIncrements(client: TikvClient, session: string): Promise<void> {
    const { clock, random: root } = this.#world;
    const random = root.fork(session);
    for (let done = 0; done < incrementsPerClient; done += 1) {
      await clock.sleep(random.next() * 2 * meanPauseMs);
      const timeoutMs = timeouts[random.below(timeouts.length)] ?? timeouts[0];
      await this.#call(session, { kind: 'increment' }, timeoutMs, () => this.#counter.increment(client, timeoutMs));
    }
  }

  async #runSession(client: TikvClient, name: string): Promise<void> {
    const { clock, random: root } = this.#world;
    const random = root.fork(name);
    const session = new RawSession({ name, keys, recorder: this.#recorder, records: 'attempts' });
    let written = 0;
    let lastTimestamp = 0n;
    const nextTimestamp = async (timeoutMs: number): Promise<string> => {
      const timestamp = await client.pd.getTimestamp({ timeoutMs });
      if (timestamp <= lastTimestamp) throw new InvariantViolation(`timestamp ${timestamp} after ${lastTimestamp}`);
      lastTimestamp = timestamp;
      return 'ok';
    };
    for (let done = 0; done < operationsPerSession; done += 1) {
      // Occasional bursts create the contention that exposes bugs.
      if (random.below(3) > 0) await clock.sleep(random.next() * 2 * meanPauseMs);
      const timeoutMs = timeouts[random.below(timeouts.length)] ?? timeouts[0];
      const call =
        random.below(100) < timestampShare
          ? ({ kind: 'timestamp' } as const)
          : randomRawCall(random, keys, () => `${name}.${written++}`);
      await this.#call(name, call, timeoutMs, () =>
        call.kind === 'timestamp'
          ? nextTimestamp(timeoutMs)
          : session.perform(rawTargetOf(client, { timeoutMs }), call),
      );
    }
  }

  async #call(
    session: string,
    call: EndedCall['call'],
    timeoutMs: number,
    perform: () => Promise<string>,
  ): Promise<void> {
    const { clock } = this.#world;
    const from = clock.monotonic();
    let outcome: string;
    let error: unknown;
    try {
      outcome = await perform();
    } catch (failure) {
      if (failure instanceof InvariantViolation) throw failure;
      error = failure;
      outcome = failure instanceof Error ? failure.name : String(failure);
    }
    this.#ended({ session, call, timeoutMs, outcome, error, elapsedMs: clock.monotonic() - from });
  }

  #ended({ session, call, timeoutMs, outcome, error, elapsedMs }: EndedCall): void {
    this.#world.countOperations();
    const took = `${elapsedMs.toFixed(1)} of ${timeoutMs} ms`;
    const what = `${session} ${JSON.stringify(call)}: ${outcome}, ${took}`;
    this.#world.note(what);
    this.#options.totals?.count(error === undefined ? 'answered' : 'failed');
    if (elapsedMs > timeoutMs + deadlineSlackMs) throw new InvariantViolation(`outlived its deadline: ${what}`);
    if (error !== undefined && !isExpected(call.kind, error)) {
      throw new InvariantViolation(`unexpected failure: ${what}`, { cause: error });
    }
  }

  /** Makes every client read every key. None may need a restart or exceed its deadline. */
  async #readAll(opened: readonly TikvClient[]): Promise<Map<string, Value>> {
    const { clock } = this.#world;
    const from = clock.monotonic();
    const reads = await Promise.all(
      opened.map((client) =>
        Promise.all(keys.map(async (key) => textOf(await client.raw.get(bytesOf(key), { timeoutMs: healedReadMs })))),
      ),
    );
    this.#world.note(`reading all keys took ${(clock.monotonic() - from).toFixed(1)} ms`);
    return new Map(keys.map((key, at) => [key, reads[0]?.[at] ?? null]));
  }
}

function isOnCounter(request: object): boolean {
  return 'key' in request && request.key instanceof Uint8Array && textOf(request.key) === counterKey;
}

function isExpected(kind: EndedCall['call']['kind'], error: unknown): boolean {
  if (!(error instanceof TikvError)) return false;
  if ((kind === 'compareAndSwap' || kind === 'increment') && error.code === 'UNDETERMINED') return true;
  if (kind === 'timestamp' && error.code === 'TIMESTAMP_FALLBACK') return true;
  return expected.has(error.code);
}
