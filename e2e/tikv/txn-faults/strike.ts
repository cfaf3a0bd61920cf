import type { Fault, InjectedFault } from '@tikv-client/embedded-tikv';
import type { RpcCall, RpcInterceptor } from 'tikv-client';
import { boundary, splitPoints, ttlMs } from './stage.js';
import type { Stage } from './stage.js';

/** A fault that hits one request. */
export type FaultKind =
  | 'request lost'
  | 'reply lost'
  | 'duplicated'
  | 'delayed past the TTL'
  | 'late, when all is over'
  | 'region error: split'
  | 'region error: leader moved'
  | 'store death before it'
  | 'store death after it';

/** Less than the attempt timeout, so the client still waits for the late request's response. */
const pastTtlMs = ttlMs + 1000;
/** More than the attempt timeout, so the client has retried the request and finished the transaction by then. */
const lateMs = 12_000;

const wireFaults: Partial<Record<FaultKind, Pick<Fault, 'on' | 'action' | 'delayMs'>>> = {
  'request lost': { on: 'request', action: 'drop' },
  'reply lost': { on: 'reply', action: 'drop' },
  duplicated: { on: 'request', action: 'duplicate' },
  'delayed past the TTL': { on: 'request', action: 'delay', delayMs: pastTtlMs },
  'late, when all is over': { on: 'request', action: 'delay', delayMs: lateMs },
  'store death after it': { on: 'reply', action: 'drop' },
};

type Next = (call: RpcCall) => Promise<unknown>;

/** Injects one fault into one request of a client, and records whether it occurred. */
export class Strike {
  readonly #kind: FaultKind;
  readonly #command: string;
  readonly #aim: (request: object) => boolean;
  readonly #died: bigint[] = [];
  #stage: Stage | undefined;
  #aimed = false;
  #taken = 0;
  #onTaken: () => void = () => undefined;

  /** How long a delayed message may still arrive after everything has finished, in ms. */
  get settlesMs(): number {
    return this.#kind === 'late, when all is over' ? lateMs : 2 * ttlMs;
  }

  constructor(kind: FaultKind, command: string, aim: (request: object) => boolean) {
    this.#kind = kind;
    this.#command = command;
    this.#aim = aim;
  }

  /** How often the fault has happened. */
  get taken(): number {
    return this.#taken;
  }

  /** Makes the fault hit the next matching request. */
  arm(stage: Stage, onTaken: () => void): void {
    this.#stage = stage;
    this.#onTaken = onTaken;
  }

  /** Restarts the crashed stores. */
  async revive(): Promise<void> {
    for (const id of this.#died.splice(0)) await this.#stage?.cluster.startStore(id);
  }

  readonly interceptor: RpcInterceptor = {
    name: 'strike',
    intercept: async (call, next) => {
      const stage = this.#stage;
      const fits = call.command.name === this.#command && this.#aim(call.request as object);
      if (stage === undefined || this.#aimed || !fits) return next(call);
      this.#aimed = true;
      return this.#perform(stage, call, next);
    },
  };

  async #perform(stage: Stage, call: RpcCall, next: Next): Promise<unknown> {
    const { cluster } = stage;
    const { storeId, regionId } = call.target;
    switch (this.#kind) {
      case 'region error: split': {
        const start = cluster.regions().find(({ id }) => id === regionId)?.startKey ?? new Uint8Array(0);
        const [, at] = splitPoints.find(([from]) => Buffer.compare(start, boundary(from)) >= 0) ?? ['', 'b'];
        await cluster.splitRegion(boundary(at));
        return this.#expectRegionError(call, next);
      }
      case 'region error: leader moved': {
        const others = cluster.stores.filter(({ id }) => id !== storeId);
        cluster.transferLeader(regionId, others[0]?.id ?? storeId);
        return this.#expectRegionError(call, next);
      }
      case 'store death before it':
        await this.#kill(stage, storeId);
        this.#take();
        return next(call);
      default: {
        const { on, action, delayMs } = wireFaults[this.#kind] ?? { on: 'request', action: 'drop' };
        const fault = cluster.addFault({ method: this.#command, storeId, on, action, delayMs, times: 1 });
        const response = next(call);
        void this.#watch(stage, fault, storeId);
        return response;
      }
    }
  }

  async #expectRegionError(call: RpcCall, next: Next): Promise<unknown> {
    const response = await next(call);
    if ((response as { readonly regionError?: unknown }).regionError !== undefined) this.#take();
    return response;
  }

  async #watch(stage: Stage, fault: InjectedFault, storeId: bigint): Promise<void> {
    for (let waitedMs = 0; fault.taken === 0 && waitedMs < 1000; waitedMs += 1) await stage.sleep(1);
    if (fault.taken === 0) return;
    if (this.#kind === 'store death after it') await this.#kill(stage, storeId);
    this.#take();
  }

  async #kill(stage: Stage, storeId: bigint): Promise<void> {
    this.#died.push(storeId);
    await stage.cluster.stopStore(storeId);
  }

  #take(): void {
    this.#taken += 1;
    this.#onTaken();
  }
}
