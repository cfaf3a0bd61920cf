import { TransactionRecorder } from '@tikv-client/checkers';
import { extractPhysical } from '@tikv-client/codec';
import type { EmbeddedCluster } from '@tikv-client/embedded-tikv';
import type { Random } from '@tikv-client/runtime';
import { maxClockDrift } from '@tikv-client/simulator';
import type { Machine, Scenario, World } from '@tikv-client/simulator';
import { txnTargetOf } from '@tikv-client/test-harness';
import { bytesOf, checkTransactions, InvariantViolation, textOf } from '@tikv-client/workloads';
import type { KeyVersions } from '@tikv-client/workloads';
import { createTikvClient } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { assertInvariants } from '../broken-history.js';
import { DuplicatingListener } from '../faults/duplicating-listener.js';
import { calmLatency } from '../faults/packet-delay.js';
import { commonFaults, performFault, planFaults } from '../faults/plan-faults.js';
import type { FaultMix } from '../faults/plan-faults.js';
import { clientName } from '../faults/simulated-fault.js';
import { TsoRewind } from '../faults/tso-rewind.js';
import type { ScenarioOptions } from '../scenario-options.js';
import { bugOf } from '../seeded-bugs.js';
import { tikvScenario } from '../tikv-scenario.js';
import type { StartCluster } from '../tikv-scenario.js';
import { traceAttempts } from '../trace-attempts.js';
import { clientBugs, releaseOfBug } from './client-bugs.js';
import { ClientHost } from './client-host.js';
import { CommitOrder } from './commit-order.js';
import { countWays } from './count-ways.js';
import type { EndedCall } from './life.js';
import { lockLives } from './lock-lives.js';
import { runPipelinedSession } from './pipelined-session.js';
import { commitAfterRollback, lockAfterOnePhaseCommit } from './quiet-steps.js';
import { ShortCommitSession } from './short-commit-session.js';
import { StoreCaller } from './store-caller.js';
import type { TxnCompanion } from './txn-companion.js';
import { borderOf, lists, snapshotMix } from './txn-keys.js';
import type { TxnMix } from './txn-keys.js';
import { runTxnSession } from './txn-session.js';
import type { TxnSessionParts } from './txn-session.js';
import { validationBugs } from './validation-bugs.js';

/** The lock TTLs of each client in milliseconds. `prewritten` locks have no heartbeat, and `pessimistic` ones do. */
const lives = [
  { prewritten: 3000, pessimistic: 4000 },
  { prewritten: 60, pessimistic: 120 },
  { prewritten: 250, pessimistic: 600 },
] as const;
const maxLockTtlMs = 4000;
const sessionsPerClient = 3;
const callsPerSession = 49;
const callsPerPipelinedSession = 24;
const versionsWithoutPipelining: readonly (string | undefined)[] = ['6.5', '7.1', '7.5'];
const callsPerShortCommitSession = 33;
const stores = 3;
const pds = 3;
const maxClockOffsetMs = 6 * 3_600_000;
const faultsWithinMs = 1200;
/** The maximum time that a lock request waits on a store before the client retries. */
const maxLockWaitMs = 2_000;
/** The bound on a call after the faults: the longest TTL, and the cap of one backoff. */
const healedReadMs = maxLockTtlMs + 3000;
const afterCloseMs = 60_000;
/** The tolerance for a late deadline: the deadline wheel's resolution plus a margin. */
const deadlineSlackMs = 50;

/**
 * The faults of the transaction scenario. Only clients get stale timestamps, because a cluster that accepts them is out
 * of scope.
 */
export const txnFaults: FaultMix = {
  always: [...commonFaults.always, 'crash-client', 'stale-timestamps'],
  sometimes: [
    ...commonFaults.sometimes.map((name) => (name === 'tso-step-back' ? 'stale-timestamps' : name)),
    'crash-client',
    'crash-client',
    'rpc-delay',
    'rpc-delay',
    'rpc-error',
  ],
  extra: 6,
};

/** The RPCs that are dropped, delayed or failed. */
const methods = [
  'KvPrewrite',
  'KvPrewrite',
  'KvCommit',
  'KvCommit',
  'KvPessimisticLock',
  'KVPessimisticRollback',
  'KvBatchRollback',
  'KvFlush',
  'KvFlush',
  'KvBufferBatchGet',
  'KvTxnHeartBeat',
  'KvCheckTxnStatus',
  'KvCheckSecondaryLocks',
  'KvResolveLock',
  'KvGet',
  'KvBatchGet',
  'KvScan',
  'GetRegion',
  'BatchCommands',
];

/**
 * Real clients with skewed clocks on a real cluster over a faulty network. Optimistic, pessimistic and pipelined
 * transactions with short and long lock TTLs transfer money, append to lists and write registers. Meanwhile regions
 * split, leaders move, stores restart, clients crash, and messages are lost, delayed or duplicated.
 *
 * The run fails if a transaction is not atomic or isolated, its reported outcome is wrong, a call exceeds its deadline,
 * or locks cannot be resolved.
 */
export function txnScenario(given: ScenarioOptions = {}): Scenario {
  const options = { ...given, tikvVersion: given.tikvVersion ?? releaseOfBug[given.bug ?? ''] };
  return tikvScenario('txn', options, (world, startCluster) => new TxnRun(world, options).run(startCluster));
}

/** Whether the imitated version has pipelined transactions. */
export function hasPipelining(version: string | undefined): boolean {
  return !versionsWithoutPipelining.includes(version);
}

/** One seed of the transaction scenario. */
export class TxnRun {
  readonly #companion: TxnCompanion | undefined;
  readonly #mix: TxnMix;
  readonly #world: World;
  readonly #options: ScenarioOptions;
  readonly #recorder: TransactionRecorder;
  readonly #rewind: TsoRewind;
  readonly #order = new CommitOrder();
  /** The commit timestamp of the workloads' initial data. */
  #openedAt = 0n;
  #violation: InvariantViolation | undefined;

  constructor(world: World, options: ScenarioOptions, companion?: TxnCompanion, mix = snapshotMix) {
    this.#mix = mix;
    this.#companion = companion;
    this.#world = world;
    this.#options = options;
    this.#recorder = new TransactionRecorder({ time: () => world.clock.monotonic() });
    this.#rewind = new TsoRewind(companion?.wrap(world.network) ?? world.network);
  }

  async run(startCluster: StartCluster): Promise<void> {
    const { clock, random } = this.#world;
    const { totals } = this.#options;
    const listener = new DuplicatingListener(this.#rewind, {
      clock,
      random: random.fork('duplicates'),
      family: 'txn',
      onDuplicate: (address, command) => {
        this.#world.note(`duplicate ${command.name} at ${address}`);
        totals?.count('duplicatedRequests');
      },
    });
    const cluster = await startCluster(
      {
        pds,
        stores,
        regions: 1,
        replicationDelay: { minMs: 0.2, maxMs: 3 },
        heartbeatMs: 1000,
        ...this.#companion?.clusterOptions,
      },
      {
        clock,
        random: random.fork('cluster'),
        listener,
        seededBugs: bugOf('txn', this.#options.bug),
      },
    );
    for (const at of this.#mix.firstSplits) await cluster.splitRegion(borderOf(at));
    const hosts = await this.#startHosts(cluster);
    await this.#openBank(hosts);
    await this.#companion?.start(cluster, hosts);

    // The last host runs the sessions with hand-built commits.
    const callers = hosts.slice(-1).map(({ machine }) => new StoreCaller(machine.network, machine.clock));
    const clients = hosts.length - callers.length;
    const sessions = hosts.flatMap((host, at) => {
      const caller = callers[at - clients];
      return caller === undefined ? this.#sessions(host, at) : this.#shortCommitSessions(host, caller);
    });
    await Promise.all([this.#disturb(cluster, listener, hosts), ...sessions, this.#companion?.work()]);
    await this.#companion?.settle();

    this.#assertNoViolation();
    const opened = await Promise.all(hosts.map((host) => host.client()));
    await this.#readEverything(opened);
    await this.#cleanUp(cluster, opened);
    await this.#check(cluster, opened);
    this.#assertNoViolation();
    await this.#companion?.check();
    totals?.count('simulatedMs', clock.monotonic());

    for (const caller of callers) caller.close();
    await Promise.all(opened.map((client) => client.close()));
    await cluster.close();
    // Packets and duplicates in flight expire meanwhile, so only leaked periodic timers remain.
    await clock.sleep(afterCloseMs);
    if (clock.pendingTimers > 0)
      throw new InvariantViolation(`${clock.pendingTimers} timers are left after closing everything`);
  }

  async #startHosts(cluster: EmbeddedCluster): Promise<readonly ClientHost[]> {
    const { links, random } = this.#world;
    const hosts = [...lives, lives[0]].map(({ prewritten, pessimistic }, at) => {
      const name = clientName(at);
      const machine = this.#startMachine(name, random.fork(`${name}.clock`));
      let started = 0;
      return new ClientHost({
        machine,
        open: () => this.#openClient(cluster, machine, started++, prewritten, pessimistic),
        cutOff: () => {
          const others = [...cluster.stores.map(({ address }) => address), ...cluster.pdEndpoints];
          return links.partition({ from: [name], to: others, effect: 'break' });
        },
        isTimeRight: () => this.#rewind.rewindMs === 0,
      });
    });
    await Promise.all(hosts.map((host) => host.start()));
    return hosts;
  }

  /** Starts a machine whose clock is off by hours, and runs fast or slow. */
  #startMachine(name: string, random: Random): Machine {
    const machine = this.#world.start(name);
    const wallMs = (random.next() - 0.5) * 2 * maxClockOffsetMs;
    this.#world.skew(name, { wallMs, rate: 1 + (random.next() - 0.5) * 2 * maxClockDrift });
    return machine;
  }

  #openClient(
    cluster: EmbeddedCluster,
    { name, clock, network }: Machine,
    started: number,
    prewrittenMs: number,
    managedLockTtlMs: number,
  ): Promise<TikvClient> {
    const { random } = this.#world;
    const ways = random.fork(`${name}.${started}.ways`);
    const bug = { ...clientBugs, ...validationBugs }[this.#options.bug ?? '']?.(clock);
    return createTikvClient(
      {
        pd: cluster.pdEndpoints,
        apiVersion: 'v1',
        timeoutMs: 2000,
        attemptTimeoutMs: 1000,
        // A crashing client does not wait for its background work.
        txn: {
          managedLockTtlMs,
          closeGraceMs: 0,
          warnOnLeak: false,
          asyncCommit: ways.below(3) > 0,
          onePhaseCommit: ways.below(3) > 0,
        },
      },
      {
        transport: network,
        clock,
        random: random.fork(`${name}.${started}`),
        interceptors: [
          ...(bug === undefined ? [] : [bug]),
          lockLives({ prewritten: prewrittenMs, flushed: managedLockTtlMs }),
          countWays((way) => this.#options.totals?.count(way)),
          traceAttempts(name, (line) => this.#world.note(line)),
        ],
      },
    );
  }

  async #openBank(hosts: readonly ClientHost[]): Promise<void> {
    const client = await hosts[0]?.client();
    const opening = await client?.runTransaction(async (txn) => {
      for (const [workload] of this.#mix.workloads) workload.open?.(txn);
      return txn;
    });
    this.#openedAt = opening?.commitTs ?? 0n;
    await client?.txn.backgroundIdle();
    if (client === undefined) return;
    await lockAfterOnePhaseCommit(client);
    await commitAfterRollback(client);
  }

  #sessions(host: ClientHost, index: number): Promise<void>[] {
    return [
      ...Array.from({ length: sessionsPerClient }, (_, at) =>
        runTxnSession(this.#sessionParts(host, `c${index}s${at}`), callsPerSession),
      ),
      ...(hasPipelining(this.#options.tikvVersion)
        ? [runPipelinedSession(this.#sessionParts(host, `pipelined${index}`), callsPerPipelinedSession)]
        : []),
    ];
  }

  #shortCommitSessions(host: ClientHost, caller: StoreCaller): Promise<void>[] {
    return Array.from({ length: this.#mix.shortCommitSessions }, (_, at) =>
      new ShortCommitSession({ ...this.#sessionParts(host, `short${at}`), caller }).run(callsPerShortCommitSession),
    );
  }

  #sessionParts(host: ClientHost, name: string): TxnSessionParts {
    const { random } = this.#world;
    return {
      name,
      mix: this.#mix,
      host,
      clock: host.machine.clock,
      random: random.fork(name),
      recorder: this.#recorder,
      order: this.#order,
      openedAt: this.#openedAt,
      onCall: (call) => this.#ended(call),
      onWrite: () => this.#world.countOperations(),
      onStaleRead: () => this.#options.totals?.count('staleReads'),
      onViolation: (violation) => (this.#violation ??= violation),
    };
  }

  async #disturb(cluster: EmbeddedCluster, listener: DuplicatingListener, hosts: readonly ClientHost[]): Promise<void> {
    const { clock, links, random } = this.#world;
    links.setDefault({ latency: calmLatency, retransmit: { kind: 'uniform', fromMs: 20, toMs: 250 } });
    const crashClient = (index: number): ReturnType<ClientHost['crash']> => hosts[index]?.crash() ?? (() => undefined);
    const system = { cluster, links, listener, crashClient, rewind: this.#rewind };
    const limits = {
      clients: hosts.length,
      storeIds: cluster.stores.map(({ id }) => id),
      pds,
      keys: this.#mix.laterSplits.map(borderOf),
      methods,
    };
    const plan = planFaults(random.fork('faults'), { durationMs: faultsWithinMs, mix: txnFaults, limits });
    await this.#world.play(plan, async (fault) => {
      this.#options.totals?.countFault(fault.name);
      const refusal = await performFault(fault, system, clock);
      if (refusal !== undefined) this.#world.note(refusal);
    });
    this.#world.note('healed');
    // Read immediately, while the sessions continue, because the first read after the faults must succeed.
    const opened = await Promise.all(hosts.map((host) => host.client()));
    await Promise.all([this.#readEverything(opened), this.#commitEverywhere(opened)]);
  }

  /** Makes every client lock a contended key and commit. Unlike a read, that also waits for pessimistic locks. */
  async #commitEverywhere(opened: readonly TikvClient[]): Promise<void> {
    const { clock } = this.#world;
    const from = clock.monotonic();
    const timing = await this.#healedTiming(opened);
    const options = { mode: 'pessimistic', ...timing } as const;
    await Promise.all(
      opened.map((client, at) => client.runTransaction((txn) => txn.lockKeys([lists[at]!], timing), options)),
    );
    this.#world.note(`a commit of every client took ${(clock.monotonic() - from).toFixed(1)} ms`);
  }

  /** Each change of PD's leader puts its time seconds ahead, and locks do not age until the clock has caught up. */
  async #healedTiming([client]: readonly TikvClient[]): Promise<{ readonly timeoutMs: number }> {
    const now = (await client?.pd.getTimestamp({ timeoutMs: healedReadMs })) ?? 0n;
    return { timeoutMs: healedReadMs + Math.max(0, extractPhysical(now) - this.#world.clock.now()) };
  }

  #ended({ session, what, outcome, elapsedMs, timeoutMs }: EndedCall): void {
    this.#world.countOperations();
    const line = `${session} ${what}: ${outcome}, ${elapsedMs.toFixed(1)} of ${timeoutMs} ms`;
    this.#world.note(line);
    this.#options.totals?.count(outcome === 'ok' ? 'answered' : 'failed');
    if (elapsedMs > timeoutMs + deadlineSlackMs)
      this.#violation ??= new InvariantViolation(`outlived its deadline: ${line}`);
  }

  #assertNoViolation(): void {
    if (this.#violation !== undefined) throw this.#violation;
  }

  /** Makes every client read everything. None may need a restart, or wait much longer than the longest lock TTL. */
  async #readEverything(opened: readonly TikvClient[]): Promise<void> {
    const { clock } = this.#world;
    const from = clock.monotonic();
    const timing = await this.#healedTiming(opened);
    const all = { start: bytesOf('a'), end: bytesOf('z') };
    await Promise.all(
      opened.map(async (client) => (await client.snapshot(timing)).scan(all, { limit: 1000, ...timing })),
    );
    this.#world.note(`reading everything took ${(clock.monotonic() - from).toFixed(1)} ms`);
  }

  async #check(cluster: EmbeddedCluster, [client]: readonly TikvClient[]): Promise<void> {
    if (client === undefined) return;
    this.#order.assertHeld();
    const { totals } = this.#options;
    const { invariants, outcomes, checked } = await checkTransactions(
      this.#mix.workloads.map(([workload]) => workload),
      this.#recorder.transactions(),
      txnTargetOf(client, { timeoutMs: healedReadMs }),
      { truth: async (key) => truthOf(cluster, key) },
    );
    this.#world.note(`judged ${JSON.stringify({ ...outcomes, ...checked })}`);
    for (const [counter, count] of Object.entries({ ...outcomes, ...checked }))
      totals?.count(counter as keyof typeof outcomes | keyof typeof checked, count);
    assertInvariants(invariants);
  }

  /** Checks that one pass resolves all remaining locks, now that no transaction is running. */
  async #cleanUp(cluster: EmbeddedCluster, opened: readonly TikvClient[]): Promise<void> {
    for (const client of opened) await client.txn.backgroundIdle();
    // A request whose caller is gone may wait on a store this long, and gets the lock if it becomes free.
    await this.#world.clock.sleep(maxLockWaitMs);
    const left = cluster.locks().length;
    this.#options.totals?.count('locksLeft', left);
    const [client] = opened;
    if (client === undefined) return;
    const now = await client.pd.getTimestamp();
    const range = { start: bytesOf('a'), end: bytesOf('z') };
    const { locks } = await client.txn.resolveLocks(range, now, { timeoutMs: healedReadMs });
    this.#world.note(`${left} locks were left, ${locks} were resolved`);
    const stubborn = cluster.locks().map(({ key, lock }) => `${textOf(key)} of ${lock.startTs}`);
    if (stubborn.length > 0) throw new InvariantViolation(`locks are left after a clean-up: ${stubborn.join(', ')}`);
  }
}

function truthOf(cluster: EmbeddedCluster, key: Uint8Array): KeyVersions {
  const { writes } = cluster.mvcc(key);
  return { writes: writes.map(({ commitTs, record: { kind, startTs } }) => ({ kind, startTs, commitTs })) };
}
