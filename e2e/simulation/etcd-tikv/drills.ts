import type { EmbeddedCluster } from '@tikv-client/embedded-tikv';
import { kvMethods } from '@tikv-client/etcd-proto';
import type { World } from '@tikv-client/simulator';
import { BrokenHistory } from '../broken-history.js';
import { awaitWrites } from '../etcd/await-writes.js';
import { bytesOf } from '../etcd/etcd-client.js';
import type { EtcdClient } from '../etcd/etcd-client.js';
import { clientAddress } from '../etcd/etcd-operator.js';
import type { Totals } from '../totals.js';
import type { BatchFaults } from './batch-faults.js';
import { frontEndNames } from './front-ends.js';
import type { FrontEnds } from './front-ends.js';

/** The system that drills act on. */
export interface DrillSystem {
  readonly world: World;
  readonly cluster: EmbeddedCluster;
  readonly frontEnds: FrontEnds;
  readonly batches: BatchFaults;
  readonly totals: Totals | undefined;
  /** Returns a new client, which the caller closes. */
  readonly connect: () => EtcdClient;
}

/** The names of the drills in the totals. */
export const drillNames = ['replace-idle-sequencer', 'outnumber-sequencer', 'sequencer-loses-store'] as const;

/** Faults that are injected one at a time, so that the store has a known time limit to recover from each. */
export class Drills {
  readonly #system: DrillSystem;

  constructor(system: DrillSystem) {
    this.#system = system;
  }

  /** Runs the first drill, and in most seeds one of the others. Call it while no other fault is active. */
  async run(): Promise<void> {
    const random = this.#system.world.random.fork('drills');
    await this.awaitWrites(frontEndNames, 10_000, 'the start');
    await this.#replaceIdleSequencer();
    await this.awaitWrites(frontEndNames, 15_000, 'a pause of the sequencer');
    const choice = random.below(3);
    if (choice === 0) await this.#outnumberSequencer(random.below(3));
    else if (choice === 1) await this.#loseStore(random.below(3));
    await this.awaitWrites(frontEndNames, 15_000, 'a partition has healed');
  }

  /** Resolves when each of these front ends has taken a write. @throws BrokenHistory if that takes too long */
  async awaitWrites(names: readonly string[], limitMs: number, event: string): Promise<void> {
    await awaitWrites(this.#system.world, this.#system.connect(), names.map(clientAddress), limitMs, event);
  }

  /**
   * Pauses the sequencer until it is replaced, and then deletes through it a key that its successor wrote. The deletion
   * finds nothing in the transaction that the former sequencer opened ahead, so it commits nothing. It must not be
   * reported as a success with 0 keys deleted.
   */
  async #replaceIdleSequencer(): Promise<void> {
    const { batches, connect, frontEnds, totals, world } = this.#system;
    const former = frontEnds.sequencer!;
    // The others first see the unpublished batch as progress, so they take over after about 7 s.
    const pauseMs = 9000;
    batches.pause({ step: 'publish', ms: pauseMs, lagMs: 300 });
    for (let waitedMs = 0; (frontEnds.sequencer ?? former) === former; waitedMs += 100) {
      if (waitedMs > 2 * pauseMs) throw new BrokenHistory(`${former} is not replaced during a pause`);
      await world.clock.sleep(100);
    }
    const heir = frontEnds.sequencer!;
    const client = connect();
    await client.put(clientAddress(heir), 'drill', 'drill', 0n, 5000);
    const deleting = client.call(clientAddress(former), kvMethods.DeleteRange, { key: bytesOf('drill') }, 8000);
    const response = await deleting.catch(() => undefined);
    client.close();
    if (response?.deleted === 0n) throw new BrokenHistory(`violated: ${former} misses a write of its successor`);
    totals?.countFault('replace-idle-sequencer');
  }

  /** Partitions the sequencer from the other front ends. The holder of the `KeptLease` is on the majority's side. */
  async #outnumberSequencer(direction: number): Promise<void> {
    const { frontEnds, totals, world } = this.#system;
    const sequencer = [frontEnds.sequencer!];
    const others = frontEndNames.filter((name) => name !== sequencer[0]);
    const majority = [...others, 'keeper'];
    const [from, to] = direction === 1 ? [majority, sequencer] : [sequencer, majority];
    const heal = world.links.partition({ from, to, oneWay: direction > 0 });
    await this.awaitWrites(others, 15_000, `${from.join()} lost ${to.join()}`);
    heal();
    totals?.countFault('outnumber-sequencer');
  }

  async #loseStore(index: number): Promise<void> {
    const { cluster, frontEnds, totals, world } = this.#system;
    const sequencer = frontEnds.sequencer!;
    const { address } = cluster.stores[index]!;
    const heal = world.links.partition({ from: [sequencer], to: [address] });
    const others = frontEndNames.filter((name) => name !== sequencer);
    await this.awaitWrites(others, 50_000, `${sequencer} lost ${address}`);
    heal();
    totals?.countFault('sequencer-loses-store');
  }
}
