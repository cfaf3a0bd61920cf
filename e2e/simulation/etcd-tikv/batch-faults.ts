import type { EmbeddedCluster } from '@tikv-client/embedded-tikv';
import type { kvrpcpb } from '@tikv-client/kvproto';
import type { PausableProcess, World } from '@tikv-client/simulator';
import { UndeterminedError } from 'tikv-client';
import type { RpcInterceptor, Transaction } from 'tikv-client';
import { over } from '../over.js';
import type { Totals } from '../totals.js';
import { isRow } from './store-keys.js';
import type { TikvAccess } from './store-keys.js';

/** The steps of a batch before which a sequencer can be paused. If a commit has no `second phase`, the pause comes before `publish`. */
export const batchSteps = ['begin', 'read', 'prewrite', 'second phase', 'publish'] as const;
type BatchStep = (typeof batchSteps)[number];

/** A pause of the sequencer. */
export interface Pause {
  readonly step: BatchStep;
  readonly ms: number;
  /**
   * How long after the pause the sequencer's timers and its reads of the owner row are still delayed. During that time,
   * only the fence protects the store.
   */
  readonly lagMs: number;
}

/** The loss of every response to the request that commits one batch. */
export interface CommitLoss {
  /** With `reply`, only the responses are lost. With `request`, the commit does not reach TiKV. */
  readonly on: 'request' | 'reply';
  readonly action: 'drop' | 'error';
  /** Overrides the commit's timeout, so that the seed spends less time waiting. */
  readonly timeoutMs: number | undefined;
}

/** A front end, as the faults see it. */
interface Target {
  readonly name: string;
  readonly process: PausableProcess;
  /** Until this time, its reads of the owner wait. */
  lagsUntil: number;
}

const rivalWaitMs = 1500;

/** Faults that wait for a certain step of a batch or takeover. Each is counted when it strikes. */
export class BatchFaults {
  readonly #world: World;
  readonly #cluster: EmbeddedCluster;
  readonly #totals: Totals | undefined;
  readonly #pauses: Pause[] = [];
  readonly #losses: CommitLoss[] = [];
  /** The commits that are losing their responses, by start timestamp. */
  readonly #losing = new Map<bigint, { readonly loss: CommitLoss; isCounted: boolean }>();
  #race: { start: (() => void) | undefined } | undefined;

  constructor(world: World, cluster: EmbeddedCluster, totals: Totals | undefined) {
    this.#world = world;
    this.#cluster = cluster;
    this.#totals = totals;
  }

  /** Pauses the next sequencer that reaches the step. */
  pause(pause: Pause): void {
    this.#pauses.push(pause);
  }

  /** Loses the commit request, or its responses, of the next batch with changes. */
  loseCommit(loss: CommitLoss): void {
    this.#losses.push(loss);
  }

  /** Holds the commit of a takeover until another front end is about to commit one too. */
  raceTakeovers(): void {
    this.#race ??= { start: undefined };
  }

  /** Drops the faults that have not struck, and ends the losses. */
  heal(): void {
    this.#pauses.length = this.#losses.length = 0;
    this.#losing.clear();
    this.#race = undefined;
  }

  /** Returns the hooks for one front end. */
  hooks(
    name: string,
    process: PausableProcess,
  ): { wrap: (tikv: TikvAccess) => TikvAccess; interceptor: RpcInterceptor } {
    const target: Target = { name, process, lagsUntil: 0 };
    return { wrap: (tikv) => this.#access(target, tikv), interceptor: this.#interceptor(target) };
  }

  #access(target: Target, tikv: TikvAccess): TikvAccess {
    return {
      snapshot: (options) => tikv.snapshot(options),
      begin: async (options) => {
        await this.#reach(target, 'begin');
        const txn = await tikv.begin(options);
        await this.#reach(target, 'read');
        return this.#transaction(target, txn);
      },
    };
  }

  #transaction(target: Target, txn: Transaction): Transaction {
    let isTakeover = false;
    let hasChanges = false;
    return over(txn, {
      put: (key, value) => {
        // A handover writes an owner without a URL.
        isTakeover ||= isRow(key, 'O') && Buffer.from(value).includes('http://');
        hasChanges ||= isRow(key, 'l');
        txn.put(key, value);
      },
      commit: async (options) => {
        if (isTakeover) await this.#awaitRival(target);
        const loss = hasChanges ? this.#losses.shift() : undefined;
        if (loss !== undefined) this.#losing.set(txn.startTs, { loss, isCounted: false });
        try {
          const timeoutMs = loss?.timeoutMs;
          const result = await txn.commit(timeoutMs === undefined ? options : { ...options, timeoutMs });
          if (isTakeover) this.#totals?.count('takeovers');
          await this.#reach(target, 'publish');
          return result;
        } catch (error) {
          if (error instanceof UndeterminedError) this.#totals?.count('undetermined');
          throw error;
        } finally {
          this.#losing.delete(txn.startTs);
        }
      },
      outcome: async (options) => {
        const outcome = await txn.outcome(options);
        this.#world.note(`${target.name} finds its commit ${outcome.kind}`);
        if (outcome.kind === 'committed') this.#totals?.count('tookPlace');
        if (outcome.kind === 'rolledBack') this.#totals?.count('rolledBack');
        return outcome;
      },
    });
  }

  #interceptor(target: Target): RpcInterceptor {
    const { clock } = this.#world;
    return {
      name: 'batch faults',
      intercept: async (call, next) => {
        const { name: method } = call.command;
        if (method === 'KvGet' && isRow((call.request as kvrpcpb.GetRequest).key, 'O')) {
          if (clock.monotonic() < target.lagsUntil)
            await target.process.clock.sleep(target.lagsUntil - clock.monotonic());
        }
        if (method !== 'KvPrewrite' && method !== 'KvCommit') return next(call);
        const { startVersion, tryOnePc, keys } = call.request as kvrpcpb.PrewriteRequest & kvrpcpb.CommitRequest;
        const commits = method === 'KvPrewrite' ? tryOnePc : isRow(keys[0], 'H');
        if (method === 'KvPrewrite') await this.#reach(target, 'prewrite');
        else if (commits) await this.#reach(target, 'second phase');
        const losing = commits ? this.#losing.get(startVersion) : undefined;
        if (losing === undefined) return next(call);
        const { on, action } = losing.loss;
        const fault = this.#cluster.addFault({ method, storeId: call.target.storeId, on, action, times: 1 });
        try {
          return await next(call);
        } finally {
          fault.remove();
          if (fault.taken > 0 && !losing.isCounted) {
            losing.isCounted = true;
            this.#struck(target, `lose-${method === 'KvPrewrite' ? '1pc' : '2pc'}-${on}`);
          }
        }
      },
    };
  }

  async #reach(target: Target, step: BatchStep): Promise<void> {
    const at = this.#pauses.findIndex(
      (pause) => pause.step === step || (pause.step === 'second phase' && step === 'publish'),
    );
    if (at === -1) return;
    const { ms, lagMs } = this.#pauses.splice(at, 1)[0]!;
    this.#struck(target, 'pause-sequencer', ` before ${step} for ${ms} ms`);
    target.process.pause(ms, lagMs);
    await target.process.running();
    this.#world.note(`${target.name} resumes`);
    target.lagsUntil = this.#world.clock.monotonic() + lagMs;
  }

  async #awaitRival(target: Target): Promise<void> {
    const race = this.#race;
    if (race === undefined) return;
    if (race.start !== undefined) {
      this.#race = undefined;
      this.#struck(target, 'simultaneous-takeovers');
      return race.start();
    }
    await new Promise<void>((resolve) => {
      race.start = resolve;
      this.#world.clock.setTimer(rivalWaitMs, resolve);
    });
    race.start = undefined;
    await target.process.clock.sleep(0);
  }

  #struck({ name }: Target, fault: string, details = ''): void {
    this.#world.note(`${name} meets ${fault}${details}`);
    this.#totals?.countFault(fault);
  }
}
