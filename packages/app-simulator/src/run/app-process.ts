import { PausableProcess } from '@tikv-client/simulator';
import type { Machine } from '@tikv-client/simulator';
import { formatFault } from '../plan/fault.js';
import type { Access, Fault } from '../plan/fault.js';
import { RequestLog } from '../plan/request-log.js';
import { errorName, showSeconds } from '../story/show.js';
import type { Outcome } from '../story/story.js';
import { AwaitGuard, lingerMs } from './await-guard.js';
import { isExplained, stemsFrom } from './expected-errors.js';
import type { Exposure } from './expected-errors.js';
import type { Program, Settings } from './settings.js';
import type { Stage } from './stage.js';
import type { AppRequest } from './system.js';
import { tapChannel } from './tap.js';
import type { RequestObserver } from './tap.js';

/** A short pause takes this share of a call's timeout. The rest is left for the call's retries. */
const shortPauseShare = 0.8;
const maxRestartDelayMs = 2_000;
/** A pause outlasts leases of up to this TTL. Longer pauses cost too much CPU, because the cluster keeps running. */
const maxLeaseMs = 120_000;
/** The time after a lease's TTL in which etcd revokes it and another process takes over. */
const takeoverMs = 3_000;
/** Calls that are never resent fail as soon as their connection breaks. A brief outage lets their retry through. */
const briefOutageMs = 100;
/** In three of four seeds, a process that resumes reads its sockets for this long before its overdue timers fire. */
const timerLagMs = 20;

interface ProcessSpec<Client, State> extends Program<Client, State> {
  readonly id: number;
  readonly state: State;
  readonly faults: readonly Fault[];
}

/** One start of a process. */
interface Incarnation {
  readonly machine: Machine;
  readonly pausable: PausableProcess;
  /** Reports a crash. Without a delay, the process does not restart. */
  readonly onCrash: (restartDelayMs: number | undefined) => void;
}

/** One process of the application, across its restarts. It injects the faults that are aimed at its requests. */
export class AppProcess<Client, State> {
  readonly name: string;
  readonly log = new RequestLog();
  status: 'running' | 'finished' | 'stopped' | 'crashed' | 'gaveUp' = 'running';
  readonly #stage: Stage<Client>;
  readonly #settings: Settings<Client, State>;
  readonly #spec: ProcessSpec<Client, State>;
  readonly #host: string;
  readonly #guard: AwaitGuard;
  readonly #servers = new Set<string>();
  #absenceMs: number;
  #wasStruck = false;
  #isCutOff = false;

  constructor(stage: Stage<Client>, settings: Settings<Client, State>, spec: ProcessSpec<Client, State>) {
    this.name = spec.name;
    this.#stage = stage;
    this.#settings = settings;
    this.#spec = spec;
    this.#guard = new AwaitGuard(stage.world.clock, 'process', spec.name);
    this.#host = `process-${spec.id}`;
    this.#absenceMs = settings.faultMs;
  }

  /** Resolves when the process is gone for good. Rejects with any error of its code that no fault explains. */
  async run(startDelayMs: number): Promise<void> {
    let delayMs: number | undefined = startDelayMs;
    while (delayMs !== undefined) {
      await this.#stage.world.clock.sleep(delayMs);
      delayMs = await new Promise<number | undefined>((resolve, reject) => {
        this.#execute(this.#start(resolve)).then(() => resolve(undefined), reject);
      });
    }
    await this.#stage.world.crash(this.#host);
  }

  #start(onCrash: Incarnation['onCrash']): Incarnation {
    const machine = this.#stage.world.start(this.#host);
    const { protocol } = this.#settings.system;
    const network: Machine['network'] = {
      listen: (handlers, options) => machine.network.listen(handlers, options),
      open: (address, options) => {
        this.#servers.add(address);
        const channel = machine.network.open(address, options);
        return tapChannel(channel, machine.clock, protocol, (request) => this.#observe(incarnation, request));
      },
    };
    const incarnation = { machine, pausable: new PausableProcess({ clock: machine.clock, network }), onCrash };
    if (machine.starts > 1) this.#stage.record(this.name, 'event', 'restarts');
    return incarnation;
  }

  async #execute({ machine, pausable: { clock, network } }: Incarnation): Promise<void> {
    const stage = this.#stage;
    const { main, id, state } = this.#spec;
    const stop = new AbortController();
    const { signal } = stop;
    void stage.stopped.then(() => clock.nextTurn(() => stop.abort()));
    const exit = (status: 'finished' | 'stopped' | 'gaveUp', text: string): void => {
      if (!machine.running) return;
      this.status = status;
      stage.record(this.name, 'event', text);
    };
    try {
      const deps = { clock, random: machine.random, transport: network };
      const context = await stage.enter(this.name, deps, machine.random);
      await main({ ...context, state, id, restarts: machine.starts - 1, signal });
      exit(signal.aborted ? 'stopped' : 'finished', 'finishes');
      // After a fault or the stop, correct code also leaves requests behind, for example those of an aborted call.
      this.#guard.isArmed = this.#exposure() === 'none' && !signal.aborted;
    } catch (error) {
      const isStop = (cause: unknown): boolean => signal.aborted && cause === signal.reason;
      if (stemsFrom(error, isStop)) exit('stopped', 'stops');
      else exit('gaveUp', `exits with ${errorName(error)}`);
      if (!stemsFrom(error, (cause) => isStop(cause) || isExplained(cause, this.#exposure()))) throw error;
    }
    await clock.sleep(lingerMs);
  }

  #exposure(): Exposure {
    if (this.#wasStruck) return 'direct';
    return this.#stage.triggered.length > 0 ? 'indirect' : 'none';
  }

  #observe(incarnation: Incarnation, request: AppRequest): RequestObserver {
    const { access, leaseMs } = request;
    const isTarget = (): boolean => incarnation.machine.running && this.status === 'running' && !this.#isCutOff;
    if (leaseMs !== undefined && leaseMs <= maxLeaseMs) {
      this.#absenceMs = Math.max(this.#absenceMs, leaseMs + takeoverMs);
    }
    const result = { text: 'no response', ok: false };
    const fault = isTarget() ? this.#count(access, result) : undefined;
    const delayMs = fault?.kind === 'pause' && fault.phase === 'before' ? this.#pauseMs(fault) : 0;
    const record = (): void => this.#stage.record(this.name, access, request.text, result);
    if (delayMs === 0) record();
    else incarnation.machine.clock.setTimer(delayMs, record);
    if (fault?.phase === 'before') this.#strike(incarnation, fault, request);
    return {
      delayMs,
      onRejection: (text) => void (result.text = text),
      onResponse: (outcome) => {
        Object.assign(result, outcome);
        if (fault?.phase !== 'after' || !isTarget()) return this.#guard.onResponse(request);
        this.#strike(incarnation, fault, request);
        return fault.kind === 'pause' ? 'deliver' : 'drop';
      },
    };
  }

  /** Counts a request, and returns the fault that is aimed at it. */
  #count(access: Access, outcome: Outcome): Fault | undefined {
    this.#stage.countRequest();
    const nth = this.log.add(access, outcome);
    return this.#spec.faults.find((fault) => fault.access === access && fault.nth === nth);
  }

  #strike({ pausable, onCrash }: Incarnation, fault: Fault, request: AppRequest): void {
    const stage = this.#stage;
    const { kind, phase } = fault;
    stage.triggered.push(fault);
    // Each fault has a separate random source, so that its details stay the same while shrinking removes others.
    const random = stage.world.random.fork(formatFault(fault));
    const [verb] = request.text.split(' ');
    const message = phase === 'before' ? `the ${verb} request` : `the ${verb} response`;
    const moment = `before it ${phase === 'before' ? 'sends' : 'reads'} ${message}`;
    const record = (text: string, ms: number): void => stage.recordFault(this.name, fault, text, ms);
    if (kind === 'split' || kind === 'leader-change') {
      const disturbing = stage.cluster.disturb(kind, request, random);
      stage.disturbances.push(disturbing.then((text) => (text === undefined ? undefined : record(text, 0))));
      return;
    }
    this.#wasStruck = true;
    if (kind === 'pause') {
      const ms = this.#pauseMs(fault);
      record(`pauses for ${showSeconds(ms)} ${moment}`, ms);
      pausable.pause(ms, stage.world.seed % 4 === 3 ? 0 : timerLagMs);
    } else if (kind === 'crash' || kind === 'restart') {
      record(`crashes ${moment}`, this.#absenceMs);
      if (kind === 'crash') this.status = 'crashed';
      void stage.world.crash(this.#host);
      onCrash(kind === 'restart' ? random.next() * maxRestartDelayMs : undefined);
    } else {
      const ms = random.below(3) === 0 ? briefOutageMs : this.#settings.faultMs;
      record(`${message} is lost, and the process is cut off for ${showSeconds(ms)}`, ms);
      this.#cutOff(ms);
    }
  }

  #pauseMs({ isShort }: Fault): number {
    return Math.min(this.#absenceMs, isShort === true ? shortPauseShare * this.#settings.system.timeoutMs : Infinity);
  }

  /** Breaks the process's connections, with all messages in flight, and blocks new connections for `ms`. */
  #cutOff(ms: number): void {
    const { clock, links, network } = this.#stage.world;
    const heal = links.partition({ from: [this.#host], to: ['*'] });
    this.#isCutOff = true;
    clock.nextTurn(() => {
      for (const server of this.#servers) network.breakConnections(this.#host, server);
    });
    clock.setTimer(ms, () => {
      this.#isCutOff = false;
      heal();
    });
  }
}
