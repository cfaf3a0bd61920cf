import { format } from 'node:util';
import { ConfigError } from '@tikv-client/errors';
import type { SeededRandom } from '@tikv-client/runtime';
import type { World } from '@tikv-client/simulator';
import type { Fault } from '../plan/fault.js';
import { showTimeLimit } from '../story/show.js';
import { Story } from '../story/story.js';
import type { Outcome, StoryLine } from '../story/story.js';
import type { SetupContext } from './options.js';
import type { Settings } from './settings.js';
import type { Cluster } from './system.js';
import { userClock } from './user-clock.js';

/** After the stop, the processes may send this multiple of `stopAfterRequests`, and at least `minLateRequests`. */
const lateRequestsFactor = 2;
const minLateRequests = 1_000;

type StopRule = Pick<Settings<unknown, unknown>, 'stopAfterMs' | 'stopAfterRequests'>;

/** What the processes of one run share: the cluster, the story, the faults so far, and the decision to stop. */
export class Stage<Client> {
  readonly world: World;
  readonly cluster: Cluster<Client>;
  readonly story = new Story();
  /** The faults whose requests were reached. A split or a leader change among them may still fail to strike. */
  readonly triggered: Fault[] = [];
  readonly struck: Fault[] = [];
  /** The splits and leader changes, which complete in the background. */
  readonly disturbances: Promise<void>[] = [];
  /** Resolves when workers should leave their loops. */
  readonly stopped: Promise<void>;
  requests = 0;
  /** The error with which a client rejected the option `client`. */
  configError: ConfigError | undefined;
  readonly #rule: StopRule;
  readonly #originMs: number;
  #healedAtMs = 0;
  #requestsAtStop = Infinity;
  #onLimit: ((limit: string) => void) | undefined;
  #stop: (() => void) | undefined;

  constructor(world: World, cluster: Cluster<Client>, rule: StopRule) {
    this.world = world;
    this.cluster = cluster;
    this.#rule = rule;
    this.#originMs = world.clock.monotonic();
    this.stopped = new Promise((resolve) => (this.#stop = resolve));
    void this.stopped.then(() => (this.#requestsAtStop = this.requests));
  }

  /** Connects a client, and returns the context for the user's code. */
  async enter(actor: string, deps: SetupContext<Client>['deps'], random: SeededRandom): Promise<SetupContext<Client>> {
    const client = await this.cluster.connect(deps).catch((error: unknown) => {
      if (error instanceof ConfigError) this.configError = error;
      throw error;
    });
    const note = (text: string): void => this.record(actor, 'event', format(text));
    return {
      client,
      clock: userClock(deps.clock),
      random: random.fork('user'),
      endpoints: this.cluster.endpoints,
      deps,
      note,
    };
  }

  record(actor: string, kind: StoryLine['kind'], text: string, outcome?: Outcome): void {
    this.story.add({ atMs: this.world.clock.monotonic() - this.#originMs, actor, kind, text, outcome });
    // The event count also exposes real waits that were too short for the simulated time to advance.
    this.world.note(`${this.world.clock.eventCount} ${actor} ${text}`);
  }

  /** Records a fault whose effects last for `ms`. */
  recordFault(actor: string, fault: Fault, text: string, ms: number): void {
    this.struck.push(fault);
    this.record(actor, 'fault', text);
    this.#healedAtMs = Math.max(this.#healedAtMs, this.world.clock.monotonic() + ms);
  }

  countRequest(): void {
    this.requests += 1;
    if (this.requests === this.#rule.stopAfterRequests) this.#stop?.();
    const allowed = Math.max(minLateRequests, lateRequestsFactor * this.#rule.stopAfterRequests);
    if (this.requests > this.#requestsAtStop + allowed) this.#onLimit?.(`${allowed} requests of the signal to stop`);
  }

  /** Resolves with a description of the first limit that the processes exceed: the time or the number of requests. */
  limitReached(limitMs: number): Promise<string> {
    return new Promise((resolve) => {
      this.#onLimit = resolve;
      void this.#timeOut(limitMs).then(() => resolve(showTimeLimit(limitMs)));
    });
  }

  /** Stops the workers after a quiet period. Resolves when they have had another `limitMs` without faults. */
  async #timeOut(limitMs: number): Promise<void> {
    await this.#quietFor(this.#rule.stopAfterMs);
    this.#stop?.();
    await this.#quietFor(limitMs);
  }

  async #quietFor(ms: number): Promise<void> {
    const { clock } = this.world;
    let healedAtMs: number;
    do {
      healedAtMs = this.#healedAtMs;
      await clock.sleep(Math.max(0, healedAtMs - clock.monotonic()) + ms);
    } while (healedAtMs !== this.#healedAtMs);
  }
}
