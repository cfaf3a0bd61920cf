import type { Clock, Random } from '@tikv-client/runtime';
import type { Transport } from '@tikv-client/transport';
import type { FaultKind } from '../plan/fault.js';

/** The argument of `setup`. Processes and `check` get these properties too. */
export interface SetupContext<Client> {
  /** A connected client. It does not need to be closed. */
  readonly client: Client;
  /** The simulated clock. Use it instead of `Date.now` and `setTimeout`. A delay is at least 1 ms. */
  readonly clock: Clock;
  /** A seeded source of randomness. Use it instead of `Math.random` and `node:crypto`. */
  readonly random: Random;
  /** The addresses of PD or of the etcd members, for code that creates its own client. */
  readonly endpoints: readonly string[];
  /** The second argument of `createTikvClient` or `createEtcdClient`, for code that creates its own client. */
  readonly deps: { readonly clock: Clock; readonly random: Random; readonly transport: Transport };
  /** Adds a line to the story that a failure prints. */
  readonly note: (text: string) => void;
}

/** The argument of `check`. */
export interface CheckContext<Client, State = undefined> extends SetupContext<Client> {
  /** The result of this run's `setup`. All processes share it, and it survives crashes, like the outside world. */
  readonly state: State;
}

/** The argument of a process's code. */
export interface ProcessContext<Client, State = undefined> extends CheckContext<Client, State> {
  /** The number of the process, from 0. A restart keeps it. */
  readonly id: number;
  /** The number of times that the process has restarted. */
  readonly restarts: number;
  /** A signal that aborts when a worker should leave its loop. Throwing its reason counts as finishing. */
  readonly signal: AbortSignal;
}

/** The code of a process. The process exits after the promise settles. Its value is ignored. */
export type ProcessMain<Client, State = undefined> = (context: ProcessContext<Client, State>) => PromiseLike<unknown>;

/** The options that `simulateTikv` and `simulateEtcd` share. All times are in simulated milliseconds. */
export interface SimulationOptions<Client, State = undefined> {
  /** Prepares each run's new cluster, without faults, and returns the run's `state`. */
  readonly setup?: ((context: SetupContext<Client>) => State | PromiseLike<State>) | undefined;
  /** The code of every process, or an object with the code of each process by name. */
  readonly run: ProcessMain<Client, State> | Readonly<Record<string, ProcessMain<Client, State>>>;
  /** Throws if an invariant is violated. It runs after all processes have exited and all faults have healed. */
  readonly check?: ((context: CheckContext<Client, State>) => unknown) | undefined;
  /** The number of processes, from 1 to 100, if `run` is a function. @default 3 */
  readonly processes?: number | undefined;
  /** The number of runs after the one without faults. They are the same each time. @default 50 */
  readonly seeds?: number | undefined;
  /** The kinds of fault to inject. With `[]`, the runs differ only in timing and randomness. @default all */
  readonly faults?: readonly FaultKind[] | undefined;
  /**
   * The length of a pause or an outage. Make it longer than the application's timeouts and leases. A pause is extended
   * to outlast the process's etcd leases of up to two minutes. A short pause is capped at 80% of `timeoutMs`.
   * @default the client's `timeoutMs` plus 2000
   */
  readonly faultMs?: number | undefined;
  /** The time without a fault after which each process's `signal` aborts. @default 5000 */
  readonly stopAfterMs?: number | undefined;
  /**
   * The number of requests in a run after which that signal aborts at the latest. The run fails after twice
   * as many further requests, or 1000 if that is more.
   * @default 1000
   */
  readonly stopAfterRequests?: number | undefined;
  /** The time that `setup` and `check` may each take, and that processes get beyond `stopAfterMs`. @default 300000 */
  readonly limitMs?: number | undefined;
  /** The string that a failure printed. Only that run is executed, once. It is valid within one release. */
  readonly replay?: string | undefined;
  /** A signal that stops the simulation, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}
