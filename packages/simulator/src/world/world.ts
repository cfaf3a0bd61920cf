import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import type { MemoryDiskOptions } from '@tikv-client/runtime';
import { MemoryNetwork } from '@tikv-client/transport';
import { runSchedule } from '../schedule/schedule.js';
import type { Schedule } from '../schedule/schedule.js';
import { Machines } from './machines.js';
import type { ClockSkew } from './machine-clock.js';
import type { CrashKind, Machine } from './machines.js';
import { LinkFaults } from './network/link-faults.js';
import { linkPolicy } from './network/link-policy.js';
import { Trace } from './trace.js';

/** The isolated environment of a scenario. It is determined entirely by the seed. */
export interface World {
  /** The seed of the run. */
  readonly seed: number;
  /** The simulated clock. */
  readonly clock: SimulatedClock;
  /** The source of randomness. Fork it by name for each actor: `random.fork('client-1')`. */
  readonly random: SeededRandom;
  /** The transport and listener for everything that does not run on a machine. */
  readonly network: MemoryNetwork;
  /** The network's latencies, packet loss and partitions. */
  readonly links: LinkFaults;
  /** The log of the run. */
  readonly trace: Trace;
  /**
   * Starts a process on the machine `name`, with a clock, network and disk that stop working when it crashes. `disk`
   * sets the disk's faults and latency, and applies only at the machine's first start. Throws `TypeError` if a process
   * is already running there.
   */
  start(name: string, disk?: MemoryDiskOptions): Machine;
  /**
   * Kills a machine's process immediately. Its timers never fire, its pending I/O never settles, and its connections
   * break. With the default kind, `machine`, the disk loses or tears unsynced writes. With `process`, it keeps all
   * writes.
   */
  crash(name: string, kind?: CrashKind): Promise<void>;
  /** Skews a machine's clock from now on, also across restarts. `{ wallMs: 0, rate: 1 }` removes the skew. */
  skew(name: string, skew: ClockSkew): void;
  /** Silently flips one bit on a machine's disk. The trace records its position. */
  rot(name: string): void;
  /** Adds a line to the trace, at the current time. */
  note(what: string): void;
  /** Adds to the count of workload operations. */
  countOperations(operations?: number): void;
  /** Adds to the count of injected faults. `play` already counts the actions that it runs. */
  countFaults(faults?: number): void;
  /** Runs a schedule, and traces and counts each action. */
  play<A>(schedule: Schedule<A>, perform: (action: A) => void | Promise<void>, signal?: AbortSignal): Promise<void>;
}

/** An action of a schedule that was run. */
export interface PlayedAction {
  /** The position among all actions of the run, from 0. */
  readonly number: number;
  /** The time in milliseconds after its schedule started. */
  readonly atMs: number;
  /** The action, as plain data. */
  readonly action: unknown;
}

interface SeededWorldOptions {
  /** Numbers of the actions that are performed. @default all */
  readonly only?: readonly number[] | undefined;
  readonly onLine?: ((line: string) => void) | undefined;
}

/** The `World` of one seed, with its counters. */
export class SeededWorld implements World {
  readonly seed: number;
  readonly clock = new SimulatedClock();
  readonly random: SeededRandom;
  readonly links: LinkFaults;
  readonly network: MemoryNetwork;
  readonly trace: Trace;
  readonly played: PlayedAction[] = [];
  operations = 0;
  faults = 0;
  readonly #machines: Machines;
  readonly #only: ReadonlySet<number> | undefined;
  #actions = 0;

  constructor(seed: number, { only, onLine }: SeededWorldOptions = {}) {
    this.seed = seed;
    this.#only = only === undefined ? undefined : new Set(only);
    this.trace = new Trace({ onLine });
    this.random = new SeededRandom(seed);
    this.links = new LinkFaults(this.random.fork('links'));
    const network = new MemoryNetwork({ clock: this.clock, link: linkPolicy(this.links) });
    this.links.onHeal(() => network.wake());
    this.network = network;
    this.#machines = new Machines({ clock: this.clock, random: this.random.fork('machines'), network });
  }

  start(name: string, disk?: MemoryDiskOptions): Machine {
    const machine = this.#machines.start(name, disk);
    this.note(`${name} starts`);
    return machine;
  }

  crash(name: string, kind: CrashKind = 'machine'): Promise<void> {
    this.note(`${name} crashes`);
    return this.#machines.crash(name, kind);
  }

  skew(name: string, skew: ClockSkew): void {
    this.#machines.skew(name, skew);
  }

  rot(name: string): void {
    const place = this.#machines.rot(name);
    this.note(
      place === undefined
        ? `${name} has no data to corrupt`
        : `bit flipped on ${name}: ${place.path} at ${place.offset}`,
    );
  }

  note(what: string): void {
    this.trace.add(this.clock.monotonic(), what);
  }

  countOperations(operations = 1): void {
    this.operations += operations;
  }

  countFaults(faults = 1): void {
    this.faults += faults;
  }

  play: World['play'] = (schedule, perform, signal) => {
    const first = this.#actions;
    this.#actions += schedule.length;
    const played = schedule
      .map(({ atMs, action }, at) => ({ atMs, action: { number: first + at, action } }))
      .filter(({ action: { number } }) => this.#only?.has(number) !== false);
    for (const { atMs, action } of played) this.played.push({ atMs, ...action });
    return runSchedule(
      played,
      ({ number, action }) => {
        this.countFaults();
        this.note(`fault ${number} ${JSON.stringify(action)}`);
        return perform(action);
      },
      { clock: this.clock, signal },
    );
  };
}
