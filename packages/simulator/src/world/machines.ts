import { MemoryDisk } from '@tikv-client/runtime';
import type { Clock, Disk, MemoryDiskOptions, SeededRandom } from '@tikv-client/runtime';
import type { Listener, MemoryNetwork, Transport } from '@tikv-client/transport';
import { Lifetime } from './lifetime.js';
import { MachineClock } from './machine-clock.js';
import type { ClockSkew } from './machine-clock.js';
import { MachineNetwork } from './machine-network.js';

/** The resources that a simulated process gets from its machine. They stop working when the process crashes. */
export interface Machine {
  /** The machine's name, which is also its host name. */
  readonly name: string;
  /** The number of starts so far, including this one. */
  readonly starts: number;
  /** The machine's clock, including any skew. */
  readonly clock: Clock;
  /** The process's source of randomness. */
  readonly random: SeededRandom;
  /**
   * The machine's network. Connections originate from the machine's name, and listening addresses should use it, as in
   * `node-1:2380`.
   */
  readonly network: Transport & Listener;
  /**
   * The machine's disk, which outlives the process. The next process finds the synced data, and any other data that
   * survived `crash`.
   */
  readonly disk: Disk;
  /** Whether the process has not crashed yet. */
  readonly running: boolean;
}

/**
 * The scope of a crash. `process` is a SIGKILL, and the disk keeps all writes. `machine` is a power failure, and
 * unsynced writes may be lost.
 */
export type CrashKind = 'process' | 'machine';

interface Place {
  readonly clock: MachineClock;
  readonly disk: MemoryDisk;
  readonly starts: number;
  readonly lifetime: Lifetime;
  readonly network: MachineNetwork;
}

interface Deps {
  readonly clock: Clock;
  readonly random: SeededRandom;
  readonly network: MemoryNetwork;
}

/** The machines of one simulation, by name. Each runs at most one process. */
export class Machines {
  readonly #deps: Deps;
  readonly #places = new Map<string, Place>();
  #rotten = 0;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /**
   * Starts a process. Throws a `TypeError` if the machine already runs a process. `disk` applies only at the first
   * start.
   */
  start(name: string, disk: MemoryDiskOptions = {}): Machine {
    const before = this.#places.get(name);
    if (before?.lifetime.over === false) throw new TypeError(`${name} is already running`);
    const lifetime = new Lifetime();
    const starts = (before?.starts ?? 0) + 1;
    const clock = before?.clock ?? new MachineClock(this.#deps.clock);
    const network = new MachineNetwork(name, this.#deps.network, lifetime, clock);
    const place = { clock, disk: before?.disk ?? new MemoryDisk(disk), starts, lifetime, network };
    this.#places.set(name, place);
    return {
      name,
      starts,
      clock: lifetime.clock(clock),
      random: this.#deps.random.fork(`${name}/${starts}`),
      network,
      disk: lifetime.disk(place.disk),
      get running() {
        return !lifetime.over;
      },
    };
  }

  /** Skews a machine's clock from now on, also across restarts. */
  skew(name: string, skew: ClockSkew): void {
    this.#place(name).clock.skew(skew);
  }

  /** Flips one bit on a machine's disk. Returns its location, or `undefined` if the disk has no data. */
  rot(name: string): { readonly path: string; readonly offset: number } | undefined {
    return this.#place(name).disk.rot(this.#deps.random.fork(`${name}/rot/${this.#rotten++}`));
  }

  /** Kills a machine's process immediately. Does nothing if none is running. */
  async crash(name: string, kind: CrashKind): Promise<void> {
    const place = this.#place(name);
    if (place.lifetime.over) return;
    place.lifetime.end();
    const random = kind === 'machine' ? this.#deps.random.fork(`${name}/${place.starts}/crash`) : undefined;
    this.#places.set(name, { ...place, disk: place.disk.crash(random) });
    await place.network.breakAll();
  }

  #place(name: string): Place {
    const place = this.#places.get(name);
    if (place === undefined) throw new TypeError(`there is no machine ${name}`);
    return place;
  }
}
