import type { kvrpcpb } from '@tikv-client/kvproto';
import { smallestPart } from '@tikv-client/simulator';
import { eventually } from '../../runner/eventually.js';
import type { ApiVersion } from '../peers.js';
import type { ComparedStore } from './compared-store.js';
import { logicalBits, maxUint64, noBytes, scopeMs, step as newStep } from './history.js';
import type { History, Scope, Step } from './history.js';
import { messageText, normalized } from './message-text.js';
import { prefixOf } from './store-connection.js';

/** What a store did with a request: its response as text, or the cause of its panic. */
interface Outcome {
  readonly text: string;
  readonly isPanic: boolean;
}

/** The first request of a run on which the stores disagree. */
interface Difference {
  /** The places in the history of the requests up to this one. */
  readonly places: readonly number[];
  readonly command: string;
  readonly isPanic: boolean;
  readonly report: string;
}

const maxShrinkRuns = 150;

/** Runs histories on a reference store and on its imitation, one request at a time. */
export class Comparison {
  /** The requests that both stores have received, without those that shrink a history. */
  requests = 0;
  readonly #reference: ComparedStore;
  readonly #imitation: ComparedStore;
  readonly #api: ApiVersion;
  readonly #confirmedPanics: Set<string>;
  #runs = 1;
  #nextTs: bigint | undefined;

  /**
   * A restart is slow, so the reference gets only the first request of each kind that panics the imitation.
   * `confirmedPanics` collects those kinds.
   */
  constructor(reference: ComparedStore, imitation: ComparedStore, api: ApiVersion, confirmedPanics: Set<string>) {
    this.#reference = reference;
    this.#imitation = imitation;
    this.#api = api;
    this.#confirmedPanics = confirmedPanics;
  }

  /** Returns undefined if the stores agree. Otherwise returns a short history that differs, with both responses. */
  async check(history: History): Promise<string | undefined> {
    const found = await this.#run(history, undefined);
    if (found === undefined) return undefined;
    let shortest = found;
    const differs = async (places: readonly number[]): Promise<boolean> => {
      const again = await this.#run(history, [...places, ...found.places.slice(-1)]);
      if (again?.command !== found.command) return false;
      shortest = again;
      return true;
    };
    const earlier = found.places.slice(0, -1);
    if (!(await differs([]))) await smallestPart(earlier, differs, found.isPanic ? 10 : maxShrinkRuns);
    return shortest.report;
  }

  /** Runs the whole history, or only the steps at some places. */
  async #run(history: History, only: readonly number[] | undefined): Promise<Difference | undefined> {
    const scope = await this.#newScope(history.mode);
    const steps = [...history.steps(scope).entries()].filter(([place]) => only?.includes(place) !== false);
    const difference = await this.#compare(history, steps, scope, only === undefined);
    // Leftover locks would fill the stores' memory for pessimistic locks, each at its own pace.
    for (const [, { command, request }] of steps) {
      if (command.name !== 'KvPessimisticLock') continue;
      const { startVersion, mutations = [] } = request as Partial<kvrpcpb.PessimisticLockRequest>;
      if (mutations.length === 0) continue;
      const keys = mutations.map(({ key }) => key);
      const unlock = newStep('KVPessimisticRollback', { startVersion, forUpdateTs: maxUint64, keys });
      await Promise.all([this.#reference, this.#imitation].map(({ connection }) => connection.send('txn', unlock)));
    }
    return difference;
  }

  async #compare(
    history: History,
    steps: readonly (readonly [place: number, step: Step])[],
    scope: Scope,
    isCounted: boolean,
  ): Promise<Difference | undefined> {
    const lines: string[] = [];
    const places: number[] = [];
    for (const [place, step] of steps) {
      const ours = await this.#send(this.#imitation, history, step, scope);
      const kind = ours.text.replaceAll(/\d+/g, 'N');
      if (ours.isPanic && this.#confirmedPanics.has(kind)) {
        // This request raises `max_ts` before it panics, so the stores would differ from here on.
        if (step.command.name === 'KvScanLock') return undefined;
        continue;
      }
      const theirs = await this.#send(this.#reference, history, step, scope);
      if (isCounted) this.requests += 1;
      places.push(place);
      lines.push(`> ${step.command.name} ${messageText(step.request, scope)}`);
      if (ours.isPanic && theirs.isPanic) {
        this.#confirmedPanics.add(kind);
        // The restarted store has lost its in-memory locks, so the history ends here.
        return undefined;
      }
      if (ours.text !== theirs.text) {
        lines.push(`  ${this.#reference.name}: ${theirs.text}`, `  ${this.#imitation.name}: ${ours.text}`);
        return { places, command: step.command.name, isPanic: theirs.isPanic, report: lines.join('\n') };
      }
      lines.push(`  ${theirs.text}`);
    }
    return undefined;
  }

  async #send(store: ComparedStore, { mode }: History, step: Step, scope: Scope): Promise<Outcome> {
    const response = await store.connection.send(mode, step).catch((error: unknown) => new Error(String(error)));
    const panic = await store.recover(response instanceof Error);
    if (panic === undefined) {
      if (response instanceof Error) return { text: response.message, isPanic: false };
      return { text: messageText(normalized(response, store.connection.version), scope), isPanic: false };
    }
    // A restart raises `max_ts` to the present.
    if (store === this.#reference) this.#nextTs = undefined;
    return { text: `panic: ${panic}`, isPanic: true };
  }

  async #newScope(mode: History['mode']): Promise<Scope> {
    const now = (): Promise<bigint[]> => {
      return Promise.all([this.#reference, this.#imitation].map(({ connection }) => connection.timestamp()));
    };
    const latest = (await now()).reduce((a, b) => (a > b ? a : b));
    const firstTs = this.#nextTs ?? ((latest >> logicalBits) + 1n) << logicalBits;
    const end = firstTs + (scopeMs << logicalBits);
    await eventually('both PDs have issued the timestamps', async () => (await now()).every((ts) => ts >= end));
    this.#nextTs = end;
    this.#runs += 1;
    const api = this.#api;
    const openEnd = api === 'v2' ? prefixOf(api, mode, this.#runs + 1) : noBytes;
    return { api, prefix: prefixOf(api, mode, this.#runs), openEnd, firstTs };
  }
}
