import type { MemoryDiskOptions, Random } from '@tikv-client/runtime';
import { randomSchedule } from '../schedule/schedule.js';
import type { Schedule } from '../schedule/schedule.js';
import type { ClockSkew } from './machine-clock.js';
import type { Machine } from './machines.js';
import type { World } from './world.js';

/** A fault of one or more machines, as plain data. */
export type MachineFault =
  /** Kills the process. With `power`, the machine also loses its unsynced writes. */
  | { readonly kind: 'crash'; readonly machine: string; readonly power: boolean }
  | { readonly kind: 'start'; readonly machine: string }
  /** Stops the program gracefully, and restarts it `ms` later. */
  | { readonly kind: 'restart'; readonly machine: string; readonly ms: number }
  /** Partitions these machines from all others for `ms`. With `oneWay`, only their outgoing packets are lost. */
  | { readonly kind: 'cut'; readonly machines: readonly string[]; readonly oneWay: boolean; readonly ms: number }
  | { readonly kind: 'lossy'; readonly dropRate: number }
  /** Makes every disk sync fail until the machine restarts. */
  | { readonly kind: 'failSync'; readonly machine: string }
  | { readonly kind: 'slowDisk'; readonly machine: string; readonly ms: number }
  /** See `World.skew`. */
  | ({ readonly kind: 'skew'; readonly machine: string } & ClockSkew)
  /** Flips one bit on the disk. With `crash`, the machine also loses power, so that it has to read the damaged data. */
  | { readonly kind: 'rot'; readonly machine: string; readonly crash: boolean };

/** The options of `MachineFaults.plan`. */
export interface MachineFaultPlan {
  /** The length of the schedule in milliseconds. */
  readonly durationMs: number;
  /** The number of faults to generate. */
  readonly count: number;
  /**
   * The only machine whose disk may get bits flipped. The program must recover the lost data from the other machines.
   * @default none
   */
  readonly rotting?: string | undefined;
}

/** The largest fraction by which a planned fault makes a clock run fast or slow. */
export const maxClockDrift = 0.05;
const dayMs = 86_400_000;
/** A program that takes longer to stop is killed. */
const stopTimeoutMs = 10_000;

/** The program that runs on every machine. */
export interface MachineProgram {
  /**
   * Starts the program, and resolves once it is running. After a crash it is called again, with the data that the disk
   * has kept.
   */
  boot(machine: Machine): Promise<void>;
  /** Stops the program gracefully, as SIGTERM would. */
  stop(machine: string): Promise<void>;
  /** Returns whether the program needs a restart, for example because its disk failed. */
  hasFailed(machine: string): boolean;
  /** Notifies the program that its machine has crashed. */
  onCrash(machine: string): void;
}

interface DiskState {
  failsSync: boolean;
  slowMs: number;
}

/**
 * A group of machines that run one program, with fault injection: crashes, power failures, partitions, packet loss,
 * disk faults and clock skew.
 */
export class MachineFaults {
  readonly #world: World;
  readonly #names: readonly string[];
  /** The machines that must be running after `heal`. */
  readonly #inUse: Set<string>;
  readonly #program: MachineProgram;
  readonly #disks = new Map<string, DiskState>();
  readonly #up = new Set<string>();
  /** The machines that have been started at least once. */
  readonly #known = new Set<string>();

  /**
   * Creates the group. `spare` machines stay stopped until they are passed to `use`. `plan` also generates faults for
   * them, and a disk fault that is still active applies once the machine starts.
   */
  constructor(world: World, names: readonly string[], program: MachineProgram, spare: readonly string[] = []) {
    this.#world = world;
    this.#names = [...names, ...spare];
    this.#inUse = new Set(names);
    this.#program = program;
  }

  /** Starts every machine that is in use and not running. */
  async startAll(): Promise<void> {
    await Promise.all(Array.from(this.#inUse, (name) => this.#start(name)));
  }

  /** Puts a spare machine into use, and resolves once its program is running. */
  async use(name: string): Promise<void> {
    this.#inUse.add(name);
    await this.#start(name);
  }

  /** Takes a machine out of use, so that it is never restarted. A running program continues. */
  retire(name: string): void {
    this.#inUse.delete(name);
  }

  /** Generates a random schedule for `World.play`. */
  plan(random: Random, { durationMs, count, rotting }: MachineFaultPlan): Schedule<MachineFault> {
    return randomSchedule<MachineFault>(random, { durationMs, count, draw: (source) => this.#draw(source, rotting) });
  }

  /** Injects one fault. Pass it to `World.play`. */
  readonly perform = async (fault: MachineFault): Promise<void> => {
    const { clock, links } = this.#world;
    switch (fault.kind) {
      case 'crash':
        return this.#crash(fault.machine, fault.power);
      case 'start':
        if (!this.#inUse.has(fault.machine)) return;
        this.#disk(fault.machine).failsSync = false;
        if (this.#program.hasFailed(fault.machine)) await this.#crash(fault.machine, false);
        return this.#start(fault.machine);
      case 'restart':
        await this.#stop(fault.machine);
        await clock.sleep(fault.ms);
        return this.perform({ kind: 'start', machine: fault.machine });
      case 'cut': {
        const to = this.#names.filter((name) => !fault.machines.includes(name));
        const heal = links.partition({ from: fault.machines, to, oneWay: fault.oneWay });
        await clock.sleep(fault.ms);
        heal();
        return;
      }
      case 'lossy':
        links.setDefault({ dropRate: fault.dropRate });
        return;
      case 'failSync':
        this.#disk(fault.machine).failsSync = true;
        return;
      case 'slowDisk':
        this.#disk(fault.machine).slowMs = fault.ms;
        return;
      case 'skew':
        if (this.#known.has(fault.machine)) this.#world.skew(fault.machine, fault);
        return;
      case 'rot':
        if (!this.#known.has(fault.machine)) return;
        this.#world.rot(fault.machine);
        if (fault.crash) await this.#crash(fault.machine, true);
    }
  };

  /**
   * Undoes the network, disk and clock faults, and restarts the stopped machines that are in use. Flipped bits remain.
   */
  async heal(): Promise<void> {
    this.#world.links.heal();
    for (const name of new Set([...this.#names, ...this.#inUse])) {
      Object.assign(this.#disk(name), { failsSync: false, slowMs: 0 });
      if (this.#known.has(name)) this.#world.skew(name, { wallMs: 0, rate: 1 });
      if (this.#program.hasFailed(name)) await this.#crash(name, false);
    }
    await this.startAll();
    this.#world.note('healed');
  }

  #draw(random: Random, rotting: string | undefined) {
    const machine = this.#names[random.below(this.#names.length)]!;
    const afterMs = 200 + random.below(4_000);
    const restart = { action: { kind: 'start', machine } as const, afterMs };
    switch (random.below(rotting === undefined ? 9 : 10)) {
      case 0:
      case 1:
        return { action: { kind: 'crash', machine, power: random.below(3) > 0 } as const, undo: restart };
      case 2: {
        const machines = this.#names.filter(() => random.below(2) === 0);
        return { action: { kind: 'cut', machines, oneWay: random.below(3) === 0, ms: afterMs } as const };
      }
      case 3:
        return {
          action: { kind: 'lossy', dropRate: 0.05 + random.next() / 4 } as const,
          undo: { action: { kind: 'lossy', dropRate: 0 } as const, afterMs },
        };
      case 4:
        return { action: { kind: 'failSync', machine } as const, undo: restart };
      case 5: {
        const wallMs = Math.round((random.next() - 0.5) * 2 * dayMs);
        const rate = 1 + (random.next() - 0.5) * 2 * maxClockDrift;
        return {
          action: { kind: 'skew', machine, wallMs, rate } as const,
          undo: { action: { kind: 'skew', machine, wallMs: 0, rate: 1 } as const, afterMs: 2 * afterMs },
        };
      }
      case 7:
      case 8:
        return { action: { kind: 'restart', machine, ms: random.below(1_000) } as const };
      case 9: {
        const action = { kind: 'rot', machine: rotting!, crash: random.below(3) > 0 } as const;
        return { action, undo: { action: { kind: 'start', machine: rotting! } as const, afterMs } };
      }
      default:
        return {
          action: { kind: 'slowDisk', machine, ms: 1 + random.below(200) } as const,
          undo: { action: { kind: 'slowDisk', machine, ms: 0 } as const, afterMs },
        };
    }
  }

  async #start(name: string): Promise<void> {
    if (this.#up.has(name)) return;
    this.#up.add(name);
    this.#known.add(name);
    const disk = this.#disk(name);
    const { clock } = this.#world;
    const options: MemoryDiskOptions = {
      before: async (step) => {
        if (step === 'sync' && disk.failsSync)
          throw Object.assign(new Error('EIO: simulated disk failure'), { code: 'EIO' });
        if (disk.slowMs > 0) await clock.sleep(disk.slowMs);
      },
    };
    const machine = this.#world.start(name, options);
    // If the machine crashes while booting, `booted` never settles, so also poll `machine.running`.
    const booted = this.#program.boot(machine);
    while (machine.running && !(await settledWithin(booted, clock.sleep(100))));
  }

  async #stop(name: string): Promise<void> {
    if (!this.#up.has(name)) return;
    await settledWithin(this.#program.stop(name), this.#world.clock.sleep(stopTimeoutMs));
    await this.#crash(name, false);
  }

  async #crash(name: string, power: boolean): Promise<void> {
    if (!this.#up.delete(name)) return;
    this.#program.onCrash(name);
    await this.#world.crash(name, power ? 'machine' : 'process');
  }

  #disk(name: string): DiskState {
    const disk = this.#disks.get(name) ?? { failsSync: false, slowMs: 0 };
    this.#disks.set(name, disk);
    return disk;
  }
}

function settledWithin(work: Promise<void>, time: Promise<void>): Promise<boolean> {
  return Promise.race([work.then(() => true), time.then(() => false)]);
}
