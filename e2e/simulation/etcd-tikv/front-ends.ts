import type { EmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createEtcdFrontEnd } from '@tikv-client/etcd-tikv';
import type { EtcdFrontEnd } from '@tikv-client/etcd-tikv';
import type { LogFields, Logger } from '@tikv-client/runtime';
import { PausableProcess, maxClockDrift } from '@tikv-client/simulator';
import type { Machine, MachineProgram, World } from '@tikv-client/simulator';
import type { Listener } from '@tikv-client/transport';
import { BrokenHistory } from '../broken-history.js';
import { clientAddress } from '../etcd/etcd-operator.js';
import type { ScenarioOptions } from '../scenario-options.js';
import { countWays } from '../tikv-txn/count-ways.js';
import { traceAttempts } from '../trace-attempts.js';
import type { BatchFaults } from './batch-faults.js';
import { frontEndBugs } from './front-end-bugs.js';
import { restoreBugs } from './restore-bugs.js';

export const frontEndNames = ['f1', 'f2', 'f3'] as const;

const hourMs = 3_600_000;
const restartMs = 300;
/** Options for a collector whose retention is so short that only the store's GC barrier protects the history. */
const eagerCollector = { retentionMs: 10_000, intervalMs: 8000, graceMs: 1000 };
/** A password hasher that costs no time. */
export const plainPasswords = {
  hash: async (password: string) => `plain ${password}`,
  matches: async (password: string, hash: string) => hash === `plain ${password}`,
};

/** The front ends of one etcd store in TiKV. Each runs on a machine whose clock is offset and drifts. */
export class FrontEnds implements MachineProgram {
  /** Rejects if a front end finds its store unusable. No fault justifies that. */
  readonly failure: Promise<never>;
  /** If true, a front end does not create a missing etcd store, but retries its start until it can serve one. */
  awaitsRestore = false;
  readonly #world: World;
  readonly #cluster: EmbeddedCluster;
  readonly #faults: BatchFaults;
  readonly #options: ScenarioOptions;
  readonly #running = new Map<string, { readonly frontEnd: EtcdFrontEnd; readonly process: PausableProcess }>();
  readonly #hasCollector: boolean;
  /** The machines whose front ends lack the challenge RPC, like those of releases 0.3 and 0.4. */
  readonly #legacy: ReadonlySet<string>;
  #fail!: (error: Error) => void;

  constructor(world: World, cluster: EmbeddedCluster, faults: BatchFaults, options: ScenarioOptions) {
    this.#world = world;
    this.#cluster = cluster;
    this.#faults = faults;
    this.#options = options;
    this.#hasCollector = world.random.fork('own collector').below(2) === 0;
    const releases = world.random.fork('releases');
    this.#legacy = new Set(frontEndNames.filter(() => releases.below(3) === 0));
    this.failure = new Promise((_resolve, reject) => (this.#fail = reject));
  }

  /** The machine of the front end that considers itself the sequencer. If several do, the highest term wins. */
  get sequencer(): string | undefined {
    return Array.from(this.#running, ([name, { frontEnd }]) => ({ name, ...frontEnd.status }))
      .filter(({ leader, memberId }) => leader === memberId)
      .toSorted((a, b) => Number(b.term - a.term))[0]?.name;
  }

  memberIdOf(machine: string): bigint | undefined {
    return this.#running.get(machine)?.frontEnd.status.memberId;
  }

  pause(machine: string, ms: number): void {
    this.#running.get(machine)?.process.pause(ms, 0);
  }

  async boot(machine: Machine): Promise<void> {
    const { name } = machine;
    const random = machine.random.fork('skew');
    const rate = 1 + (2 * random.next() - 1) * maxClockDrift;
    this.#world.skew(name, { wallMs: random.below(12 * hourMs) - 6 * hourMs, rate });
    const process = new PausableProcess(machine);
    for (;;) {
      try {
        const frontEnd = await this.#open(machine, process);
        if (this.awaitsRestore) await readyOrKilled(frontEnd);
        this.#running.set(name, { frontEnd, process });
        void frontEnd.failed.then(({ message }) => this.#fail(new BrokenHistory(`${name} gives up: ${message}`)));
        return;
      } catch (error) {
        this.#world.note(`${name} does not start: ${String(error)}`);
        await machine.clock.sleep(restartMs);
      }
    }
  }

  async stop(machine: string): Promise<void> {
    const running = this.#running.get(machine);
    await running?.process.running();
    await running?.frontEnd.close();
  }

  hasFailed(): boolean {
    return false;
  }

  onCrash(machine: string): void {
    this.#running.delete(machine);
  }

  #open({ name, random }: Machine, process: PausableProcess): Promise<EtcdFrontEnd> {
    const { bug, totals } = this.#options;
    const { clock, network } = process;
    const note = (line: string): void => this.#world.note(line);
    const log = (message: string, fields: LogFields = {}): void => {
      if (fields['problem'] === 'another front end has taken over') totals?.count('deposals');
      if (message === 'became the sequencer' && this.#legacy.has(name)) totals?.countFault('legacy-sequencer');
      note(`${name} ${message} ${Object.values(fields).join(' ')}`);
    };
    const logger: Logger = { debug: () => undefined, info: log, warn: log, error: log };
    const { wrap, interceptor } = this.#faults.hooks(name, process);
    const withBug = { ...frontEndBugs, ...restoreBugs }[bug ?? ''];
    return createEtcdFrontEnd(
      {
        tikv: { pd: this.#cluster.pdEndpoints, apiVersion: 'v1' },
        name,
        mustExist: this.awaitsRestore,
        clientAddresses: [clientAddress(name)],
        peerAddresses: [`${name}:2380`],
        garbageCollector: this.#hasCollector && {
          ...eagerCollector,
          onCollected: () => totals?.countFault('own-collector'),
        },
        // The TTL has to exceed the clock skew of up to 12 hours, because a front end checks a token that it has not
        // seen yet against the time at which another front end issued it.
        services: { authTokenTtlMs: 24 * hourMs },
      },
      {
        clock,
        random,
        logger,
        passwords: plainPasswords,
        clients: network,
        peers: { transport: network, listener: this.#legacy.has(name) ? withoutUnary(network) : network },
        tikv: {
          transport: network,
          interceptors: [interceptor, countWays((way) => totals?.count(way)), traceAttempts(name, note)],
        },
        seams: { tikv: (tikv) => wrap(withBug?.(tikv) ?? tikv) },
      },
    );
  }
}

function withoutUnary(listener: Listener): Listener {
  return { listen: (handlers, options) => listener.listen({ ...handlers, unary: undefined }, options) };
}

async function readyOrKilled(frontEnd: EtcdFrontEnd): Promise<void> {
  try {
    await frontEnd.ready();
  } catch (error) {
    await frontEnd.kill();
    throw error;
  }
}
