import { createEtcdClient, UndeterminedError } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { createEtcdCluster } from '@tikv-client/etcd-raft';
import type { EtcdCluster } from '@tikv-client/etcd-raft';
import type { Random } from '@tikv-client/runtime';
import type { Scenario, World } from '@tikv-client/simulator';
import { assertInvariants, invariantOf } from '../broken-history.js';
import type { ScenarioOptions } from '../scenario-options.js';
import type { Totals } from '../totals.js';
import { Balancer } from './balancer.js';

/** The faults of this scenario. Each occurs once in every run. */
export const balancerFaults = ['isolate', 'stall', 'hang', 'kill', 'loseQuorum'] as const;

interface Fault {
  readonly kind: (typeof balancerFaults)[number];
  readonly member: number;
}

const faultMs = 20_000;
const calmMs = 12_000;
/** The TTL of each client's lease. It is shorter than a fault, so a lease survives only by moving. */
const ttlSeconds = 15;
/** The most connections that one client may open during one fault. */
const maxConnections = 12;

interface Client {
  readonly name: string;
  readonly etcd: EtcdClient;
  readonly balancer: Balancer;
  /** The keys that its watch has delivered. */
  readonly seen: string[];
}

/**
 * Three `etcd-client`s that write, watch and hold leases, and reach an etcd cluster only through a load balancer.
 *
 * While one member is faulty, every client must resume its reads and its watch, and keep its lease. No fault may cause
 * a reconnection storm. Every write is applied at most once, as its outcome says, and every watch sees it once.
 */
export function balancerScenario({ totals }: ScenarioOptions = {}): Scenario {
  return {
    name: 'etcd-balancer',
    limitMs: 600_000,
    async run(world) {
      const { clock, network: transport, random } = world;
      const cluster = await createEtcdCluster({ members: 3 }, { clock, transport, random: random.fork('cluster') });
      await new BalancerRun(world, cluster, totals).run();
      await cluster.close();
    },
  };
}

class BalancerRun {
  readonly #world: World;
  readonly #cluster: EtcdCluster;
  readonly #totals: Totals | undefined;
  readonly #clients: readonly Client[];
  readonly #outcomes = new Map<string, 'applied' | 'failed' | 'undetermined'>();
  readonly #findings: string[] = [];
  #isOver = false;

  constructor(world: World, cluster: EtcdCluster, totals: Totals | undefined) {
    this.#world = world;
    this.#cluster = cluster;
    this.#totals = totals;
    const { endpoints } = cluster;
    // Each client starts on a different member.
    this.#clients = endpoints.map((_, at) => {
      const name = `c${at}`;
      const transport = new Balancer(world.network.from(name), [...endpoints.slice(at), ...endpoints.slice(0, at)]);
      const deps = { transport, clock: world.clock, random: world.random.fork(name) };
      return { name, etcd: createEtcdClient({ endpoints: transport.address }, deps), balancer: transport, seen: [] };
    });
  }

  async run(): Promise<void> {
    const world = this.#world;
    for (const client of this.#clients) await this.#watch(client);
    const writers = this.#clients.map((client) => this.#write(client, world.random.fork(`${client.name} writes`)));
    const random = world.random.fork('faults');
    const kinds = [...balancerFaults];
    while (kinds.length > 0) {
      const fault: Fault = { kind: kinds.splice(random.below(kinds.length), 1)[0]!, member: random.below(3) };
      let endured: Promise<void> | undefined;
      await world.play([{ atMs: random.below(5_000), action: fault }], () => void (endured = this.#endure(fault)));
      await endured;
    }
    this.#isOver = true;
    await Promise.all(writers);
    await world.clock.sleep(calmMs);
    await this.#checkHistory();
    for (const { etcd } of this.#clients) etcd.close();
    this.#totals?.count('simulatedMs', world.clock.monotonic());
    assertInvariants([invariantOf('clients behind a balancer', this.#findings)]);
  }

  async #watch({ name, etcd, seen }: Client): Promise<void> {
    const watch = await etcd.watch({ prefix: '' });
    const follow = async (): Promise<void> => {
      for await (const { events } of watch) seen.push(...events.map(({ kv }) => kv.keyText));
    };
    follow().catch((error: unknown) => {
      if (!this.#isOver) this.#findings.push(`the watch of ${name} failed: ${String(error)}`);
    });
  }

  /** Writes a new key each time, so that a repeated write shows in its version. */
  async #write({ name, etcd }: Client, random: Random): Promise<void> {
    for (let count = 0; !this.#isOver; count += 1) {
      const key = `${name}/${count}`;
      const outcome = await etcd.put(key, '', { timeoutMs: 5_000 }).then(
        () => 'applied' as const,
        (error: unknown) => (error instanceof UndeterminedError ? 'undetermined' : 'failed'),
      );
      this.#outcomes.set(key, outcome);
      this.#world.note(`${key} ${outcome}`);
      this.#world.countOperations();
      this.#totals?.count(outcome === 'applied' ? 'answered' : 'failed');
      if (outcome === 'undetermined') this.#totals?.count('undetermined');
      await this.#world.clock.sleep(random.below(1_500));
    }
  }

  async #endure(fault: Fault): Promise<void> {
    const { clock } = this.#world;
    const leases = await Promise.all(this.#clients.map(({ etcd }) => etcd.leases.grant(ttlSeconds)));
    const before = this.#clients.map(({ balancer }) => balancer.opened);
    this.#totals?.countFault(fault.kind);
    const heal = await this.#inject(fault);
    await clock.sleep(faultMs);
    for (const [at, client] of this.#clients.entries()) {
      const report = (what: string): void => void this.#findings.push(`${fault.kind}: ${client.name} ${what}`);
      const opened = client.balancer.opened - before[at]!;
      if (opened > maxConnections) report(`opened ${opened} connections`);
      if (fault.kind === 'loseQuorum') continue;
      if (leases[at]!.lost.aborted) report('lost its lease');
      const applied = [...this.#outcomes].flatMap(([key, outcome]) => (outcome === 'applied' ? [key] : []));
      await client.etcd.get('any', { timeoutMs: 1_000 }).catch((error: unknown) => report(String(error)));
      await clock.sleep(1_000);
      if (!applied.every((key) => client.seen.includes(key))) report('has a watch that lags');
    }
    for (const lease of leases) lease.release();
    await heal();
    await clock.sleep(calmMs);
  }

  /** Starts a fault, and returns the function that heals it. */
  async #inject({ kind, member }: Fault): Promise<() => void | Promise<void>> {
    const cluster = this.#cluster;
    const { name, endpoint } = cluster.members[member]!;
    switch (kind) {
      case 'kill':
        await cluster.killMember(name);
        return () => cluster.startMember(name);
      case 'hang':
        return this.#world.links.partition({ from: [endpoint], to: this.#clients.map((client) => client.name) });
      case 'isolate':
      case 'stall':
        // A follower that only cannot send still has a leader.
        cluster.partitionMember(name, { direction: kind === 'stall' ? 'outbound' : 'both' });
        return () => cluster.healMember(name);
      case 'loseQuorum':
        for (const one of cluster.members) cluster.partitionMember(one.name);
        return () => {
          for (const one of cluster.members) cluster.healMember(one.name);
        };
    }
  }

  async #checkHistory(): Promise<void> {
    const { kvs } = await this.#clients[0]!.etcd.range({ prefix: '' }, { sortBy: 'createRevision' });
    const versions = new Map(kvs.map(({ keyText, version }) => [keyText, version]));
    for (const [key, outcome] of this.#outcomes) {
      const version = versions.get(key) ?? 0n;
      const allowed = { applied: [1n], failed: [0n], undetermined: [0n, 1n] }[outcome];
      if (!allowed.includes(version)) this.#findings.push(`${key} was ${outcome}, and has version ${version}`);
    }
    const history = [...versions.keys()].join();
    for (const { name, seen } of this.#clients) {
      if (seen.join() !== history) this.#findings.push(`the watch of ${name} differs from the history`);
    }
    this.#totals?.count('changes', kvs.length);
  }
}
