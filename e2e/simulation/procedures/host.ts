import type { Clock, Disk, Random, Timer } from '@tikv-client/runtime';
import type { Transport } from '@tikv-client/transport';
import { TikvError } from 'tikv-client';
import type { RpcInterceptor, TikvClient, TikvClientDeps } from 'tikv-client';
import { PausableProcess } from '@tikv-client/simulator';
import { over } from '../over.js';
import { withProcedureBug } from './procedure-bugs.js';
import { between, idle, minutes, oneOf, seconds } from './run.js';
import type { Run } from './run.js';
import type { Site } from './site.js';

/** What can happen to a process: SIGKILL, a power failure, SIGTERM, or SIGSTOP for minutes. */
export const processFaults = ['kill-process', 'power-failure', 'interrupt-process', 'pause-process'] as const;

/** The environment of a program. After a kill, none of it responds again, so no cleanup code can run. */
export interface Process {
  readonly clock: Clock;
  readonly disk: Disk;
  readonly deps: TikvClientDeps;
  /** Aborted by SIGTERM. */
  readonly signal: AbortSignal;
  isAlive(): boolean;
  /** Whether it has been paused, so that its holds may have expired. */
  wasPaused(): boolean;
  /** Waits for I/O that takes `ms`. Like a request, it is a step at which a fault can strike. */
  io(ms?: number): Promise<void>;
}

interface Fate {
  readonly fault: (typeof processFaults)[number];
  /** The fault strikes at this step, counted from `from`. */
  readonly step: number;
  /**
   * When the counting of steps begins: this many milliseconds after the start, or at the first I/O that takes a second
   * or more.
   */
  readonly from: number | 'first stall';
}

const initialSteps = 30;

/**
 * A machine that runs one process at a time, and plans a fault for every service and for some of the jobs. A fault
 * strikes at a random request or I/O and not at a random time, which would nearly always find the process asleep.
 */
export class Host {
  readonly name: string;
  readonly random: Random;
  readonly #run: Run;
  /** The number of steps of each program's last complete run. */
  readonly #steps = new Map<string, number>();

  constructor(run: Run, name: string) {
    this.#run = run;
    this.name = name;
    this.random = run.world.random.fork(name);
  }

  /** Runs a program that exits by itself. Resolves to undefined if it was killed. */
  job<T>(program: string, main: (process: Process) => Promise<T>): Promise<T | undefined> {
    const { random } = this;
    const fault = oneOf(random, processFaults);
    // Dumps and restores get more faults, because a seed has few of them and has to test that they resume. Most faults
    // of a dump wait for its first stall, because most of its steps come before it has written anything.
    if (random.below(100) >= (program === 'dump' || program === 'restore' ? 60 : 35)) {
      return this.#start(program, undefined, main);
    }
    const fate: Fate =
      program === 'dump' && random.below(4) > 0
        ? { fault, step: random.below(initialSteps / 2), from: 'first stall' }
        : { fault, step: random.below(this.#steps.get(program) ?? initialSteps), from: 0 };
    return this.#start(program, fate, main);
  }

  /**
   * Runs a program with a client until the faults end, and restarts it whenever it has exited or was killed. `main`
   * returns on SIGTERM, or fails with an error of the client.
   */
  async service(site: Site, main: (client: TikvClient, process: Process) => Promise<void>): Promise<void> {
    const { random } = this;
    const { world, calm } = this.#run;
    do {
      const from = random.below(4) === 0 ? 0 : random.below(4 * minutes);
      const fate = { fault: oneOf(random, processFaults), step: random.below(initialSteps), from };
      await this.#start('service', fate, (process) => this.withClient(site, process, main), calm);
      world.countOperations();
    } while (await idle(this.#run, between(random, 1, random.below(8) === 0 ? 300 : 80) * seconds));
  }

  /** Runs `main` with a new client. Resolves to undefined if it fails with an error of the client, or on SIGTERM. */
  async withClient<T>(
    site: Site,
    process: Process,
    main: (client: TikvClient, process: Process) => Promise<T>,
  ): Promise<T | undefined> {
    try {
      await using client = await site.connect(process.deps);
      return await main(client, process);
    } catch (error) {
      if (!(error instanceof TikvError) && error !== process.signal.reason) throw error;
      this.#run.world.note(`${this.name} fails: ${String(error)}`);
      return undefined;
    }
  }

  async #start<T>(
    program: string,
    fate: Fate | undefined,
    main: (process: Process) => Promise<T>,
    stop?: AbortSignal,
  ): Promise<T | undefined> {
    const { name, random } = this;
    const { world, totals, calm, bug } = this.#run;
    const machine = world.start(name);
    const pausable = new PausableProcess(machine);
    const sigterm = new AbortController();
    const interrupt = (): void => void pausable.running().then(() => sigterm.abort(new Error('interrupted')));
    let wasPaused = false;
    let onKilled = (): void => undefined;
    const killed = new Promise<undefined>((resolve) => (onKilled = () => resolve(undefined)));

    const strike = ({ fault }: Fate): void => {
      if (calm.aborted) return;
      world.note(`${name} is struck by ${fault}`);
      world.countFaults();
      totals?.countFault(fault);
      if (fault === 'interrupt-process') return interrupt();
      if (fault === 'pause-process') {
        wasPaused = true;
        return pausable.pause(between(random, 10, 400) * seconds, random.below(20));
      }
      void world.crash(name, fault === 'power-failure' ? 'machine' : 'process').then(onKilled);
    };
    let countsFromMs = fate?.from === 'first stall' ? Infinity : world.clock.monotonic() + (fate?.from ?? 0);
    let steps = 0;
    let striking: Timer | undefined;
    const step = (): void => {
      if (world.clock.monotonic() < countsFromMs || steps++ !== fate?.step) return;
      // Up to a round trip later, so that the request may or may not have been applied.
      striking = world.clock.setTimer(random.next() * 3, () => strike(fate));
    };

    const { clock } = pausable;
    const deps = { clock, random: machine.random, ...observed(pausable.network, step) };
    const process: Process = {
      clock,
      disk: machine.disk,
      deps: withProcedureBug(bug, program, deps),
      signal: sigterm.signal,
      isAlive: () => machine.running,
      wasPaused: () => wasPaused,
      io: (ms = 1) => {
        if (ms >= seconds && fate?.from === 'first stall') countsFromMs = 0;
        step();
        return clock.sleep(ms);
      },
    };
    stop?.addEventListener('abort', interrupt);
    const result = await Promise.race([main(process), killed]);
    stop?.removeEventListener('abort', interrupt);
    striking?.cancel();
    if (!machine.running) return killed;
    if (fate === undefined) this.#steps.set(program, Math.max(steps, 1));
    // What a program has reported as saved has to survive a power failure right after its exit.
    await world.crash(name, 'machine');
    return result;
  }
}

/** Calls `step` for each request to a store, and each unary request to PD. */
function observed(network: Transport, step: () => void): { transport: Transport; interceptors: RpcInterceptor[] } {
  const transport: Transport = {
    open(address, options) {
      const channel = network.open(address, options);
      return over(channel, {
        unary: (...args) => {
          step();
          return channel.unary(...args);
        },
      });
    },
  };
  const intercept: RpcInterceptor['intercept'] = (call, next) => {
    step();
    return next(call);
  };
  return { transport, interceptors: [{ name: 'steps', intercept }] };
}
