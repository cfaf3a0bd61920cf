import { InvalidArgumentError, KeyExistsError, UndeterminedError } from '@tikv-client/errors';
import type { CallLimits } from '@tikv-client/runtime';
import { deadlineAfter, jsonReady } from '@tikv-client/runtime';
import type { CommitConstraints } from '../commit/commit-constraints.js';
import { commitPrimary } from '../commit/commit-keys.js';
import { leavesLock, planMutations } from '../commit/mutation-plan.js';
import type { TransactionOutcome } from '../commit/outcome.js';
import { getOutcome } from '../commit/outcome.js';
import type { Heartbeat, LargeTransaction } from '../lock/heartbeat.js';
import { rollbackKeys } from '../lock/rollback-keys.js';
import { until } from '../lock/until.js';
import type { ReadComponents } from '../snapshot/components.js';
import { MemBuffer, tombstone } from '../state/membuffer/mem-buffer.js';
import type { TransactionCore } from '../state/transaction-core.js';
import { flushMutations } from './flush-mutations.js';
import { FlushPace } from './flush-pace.js';
import { FlushedWrites } from './flushed-writes.js';
import type { FlushSettings } from './pipelined-options.js';
import { resolveFlushed } from './resolve-flushed.js';

/** The status of a large transaction, as broadcast to the stores. */
export interface LargeTransactionStatus {
  readonly startTs: bigint;
  /** `ongoing` means that it will not commit below `minCommitTs`. `completed` means that none of its locks is left. */
  readonly state: 'ongoing' | 'committed' | 'rolledBack' | 'completed';
  /** 0n unless it has committed. */
  readonly commitTs: bigint;
  readonly minCommitTs: bigint;
}

/** Broadcasts a transaction's status to all stores, so that readers of its locks need not check its primary key. */
export type BroadcastStatus = (status: LargeTransactionStatus, limits: CallLimits) => Promise<void>;

/** The components that a pipelined transaction uses. */
export interface PipelinedComponents extends ReadComponents {
  readonly broadcast: BroadcastStatus | undefined;
}

/** Timeouts of a flush, of resolving all flushed locks, and of a status broadcast. */
const flushMs = 120_000;
const resolveMs = 600_000;
const broadcastMs = 5000;

/** Measured memory overhead of one buffer entry. */
const entryBytes = 300;

/**
 * Yield to the event loop after this many writes. A loop of awaited writes would otherwise starve flushes and
 * heartbeats.
 */
const writesPerTurn = 256;

const ready: Promise<void> = Promise.resolve();

/** Estimates a buffer's memory. Small entries take several times their own size. */
function memoryOf({ count, size }: MemBuffer): number {
  return size + count * entryBytes;
}

/** Buffers, flushes and commits the writes of a pipelined transaction. */
export class PipelinedWrites {
  readonly core: TransactionCore;
  readonly flushed: FlushedWrites;
  readonly #components: PipelinedComponents;
  readonly #heartbeat: Heartbeat;
  readonly #settings: FlushSettings;
  readonly #pace: FlushPace;
  readonly #onEnd: () => void;
  readonly #end = new AbortController();
  #buffer: MemBuffer;
  #flushing: MemBuffer | undefined;
  /** The flush in flight. It never rejects: its error is stored in `#failure`. */
  #flush: Promise<void> | undefined;
  #failure: { readonly error: unknown } | undefined;
  #generation = 0n;
  #flushedKeys = 0;
  #flushedBytes = 0;
  #sinceTurn = 0;
  /** The keys of the flush that is in flight or has failed. Its requests may still reach the stores. */
  #unconfirmed: Uint8Array[] = [];

  constructor(
    components: PipelinedComponents,
    core: TransactionCore,
    heartbeat: Heartbeat,
    settings: FlushSettings,
    onEnd: () => void,
  ) {
    this.core = core;
    this.flushed = new FlushedWrites(components, core.startTs);
    this.#components = components;
    this.#heartbeat = heartbeat;
    this.#settings = settings;
    this.#pace = new FlushPace(settings.throttleRatio);
    this.#onEnd = onEnd;
    this.#buffer = this.#newBuffer();
  }

  /** Number of flushes so far, including the one in flight. */
  get generation(): bigint {
    return this.#generation;
  }

  /** Bytes of keys and values that are still buffered. */
  get buffered(): number {
    return this.#buffer.size + (this.#flushing?.size ?? 0);
  }

  /** Totals of all writes, flushed or not. A key counts once for each flush that contains it. */
  get written(): { readonly keys: number; readonly bytes: number } {
    const { count, size } = this.#buffer;
    return { keys: this.#flushedKeys + count, bytes: this.#flushedBytes + size };
  }

  /** Throws unless the transaction is active. If a failure ended it, throws that failure. */
  assertActive(): void {
    if (this.#failure !== undefined) throw this.#failure.error;
    this.core.assertActive();
  }

  /** The buffered value of a key. A delete is `tombstone`. */
  local(key: Uint8Array): Uint8Array | undefined {
    return this.#buffer.get(key)?.value ?? this.#flushing?.get(key)?.value;
  }

  /**
   * Buffers a write without copying it. Resolves when the buffer has capacity again. `limits` apply only to that wait.
   */
  put(key: Uint8Array, value: Uint8Array, limits: CallLimits): Promise<void> {
    this.#buffer.set(key, value);
    return this.#afterWrite(limits);
  }

  insert(key: Uint8Array, value: Uint8Array, limits: CallLimits): Promise<void> {
    const there = this.local(key);
    if (there !== undefined && there !== tombstone) {
      throw new KeyExistsError({ key }, { redact: this.#components.settings.redactKeys });
    }
    if (there === undefined) this.#buffer.set(key, value, 'setPresumeNotExists', 'setNewlyInserted');
    else this.#buffer.set(key, value);
    return this.#afterWrite(limits);
  }

  delete(key: Uint8Array, limits: CallLimits): Promise<void> {
    this.#buffer.delete(key);
    return this.#afterWrite(limits);
  }

  async commit(constraints: CommitConstraints, limits: CallLimits): Promise<bigint | undefined> {
    this.assertActive();
    const { core } = this;
    core.moveTo({ kind: 'committing' });
    try {
      await this.#flushed(limits);
      if (this.#buffer.count > 0) this.#startFlush();
      await this.#flushed(limits);
      const { primary } = core;
      if (primary === undefined) {
        core.moveTo({ kind: 'committed', commitTs: undefined });
        return undefined;
      }
      const { commitTs } = await commitPrimary(
        this.#components,
        core,
        { keys: [primary], primary: 0, constraints },
        limits,
      );
      core.moveTo({ kind: 'committed', commitTs });
      this.#finish(commitTs);
      return commitTs;
    } catch (error) {
      core.moveTo({ kind: error instanceof UndeterminedError ? 'undetermined' : 'rolledBack' });
      if (core.state.kind === 'rolledBack') this.#cleanUp();
      throw error;
    } finally {
      this.#heartbeat.stop();
      this.#onEnd();
    }
  }

  /** Discards the buffered writes, and rolls back the flushed ones in the background. */
  rollback(): void {
    if (this.core.state.kind === 'rolledBack') return;
    this.core.assertActive();
    this.#abort();
  }

  async outcome(limits: CallLimits): Promise<TransactionOutcome> {
    const { core } = this;
    const { primary, startTs } = core;
    if (core.state.kind === 'undetermined' && primary !== undefined) {
      const outcome = await getOutcome(this.#components, { primary, startTs }, limits);
      // A concurrent call may have recorded the outcome already.
      if (core.state.kind === 'undetermined') {
        core.moveTo(outcome);
        if (outcome.kind === 'rolledBack') this.#cleanUp();
        else if (outcome.commitTs !== undefined) this.#finish(outcome.commitTs);
      }
    }
    const { state } = core;
    if (state.kind === 'committed') return jsonReady({ kind: 'committed', commitTs: state.commitTs });
    if (state.kind === 'rolledBack') return { kind: 'rolledBack' };
    throw new InvalidArgumentError('transaction', 'committed or rolled back first', state.kind);
  }

  /** Rolls back a transaction whose object V8 garbage-collected while it was open. */
  abandon(): void {
    if (this.core.state.kind === 'active') this.#abort();
  }

  /** Handles the loss of the primary lock, after which further writes are pointless. */
  #lost(error: Error): void {
    if (this.core.state.kind !== 'active') return;
    this.#failure ??= { error };
    this.#abort();
  }

  #abort(): void {
    this.core.moveTo({ kind: 'rolledBack' });
    this.#heartbeat.stop();
    this.#buffer = this.#newBuffer();
    this.#cleanUp();
    this.#onEnd();
  }

  #newBuffer(): MemBuffer {
    // The transaction's total size is unlimited. `maxBufferedBytes` limits the buffer.
    return new MemBuffer({ ...this.#components.settings, maxTxnBytes: Infinity });
  }

  #afterWrite(limits: CallLimits): Promise<void> {
    this.#flushIfDue();
    const capacity = this.#isFull ? this.#waitForCapacity(limits) : ready;
    this.#sinceTurn += 1;
    if (this.#sinceTurn < writesPerTurn) return capacity;
    this.#sinceTurn = 0;
    return this.#afterTurn(capacity);
  }

  async #afterTurn(capacity: Promise<void>): Promise<void> {
    await capacity;
    await new Promise<void>((resolve) => this.#components.clock.nextTurn(resolve));
  }

  get #isFull(): boolean {
    return memoryOf(this.#buffer) >= this.#settings.maxBufferedBytes;
  }

  #flushIfDue(): void {
    if (this.#flush !== undefined) return;
    const { flushKeys, flushBytes } = this.#settings;
    const isEnough = this.#buffer.count >= flushKeys && memoryOf(this.#buffer) >= flushBytes;
    if (isEnough || this.#isFull) this.#startFlush();
  }

  async #waitForCapacity(limits: CallLimits): Promise<void> {
    const { clock, retryCause } = this.#components;
    while (this.#flush !== undefined && this.#isFull) {
      await until(this.#flush, 'buffer space for further writes (this write is kept)', clock, limits, retryCause);
    }
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  /** Waits until no flush is in flight, and throws the error of a failed one. */
  async #flushed(limits: CallLimits): Promise<void> {
    const { clock, retryCause } = this.#components;
    while (this.#flush !== undefined) await until(this.#flush, 'a flush of the transaction', clock, limits, retryCause);
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  #startFlush(): void {
    const buffer = this.#buffer;
    this.#buffer = this.#newBuffer();
    this.#flushing = buffer;
    this.#flushedKeys += buffer.count;
    this.#flushedBytes += buffer.size;
    this.#generation += 1n;
    this.#flush = this.#write(buffer, this.#generation)
      .catch((error: unknown) => {
        this.#failure ??= { error };
        // During a commit, `commit` reports the failure instead.
        if (this.core.state.kind === 'active') this.#abort();
      })
      .then(() => {
        this.#flushing = undefined;
        this.#flush = undefined;
        if (this.core.state.kind === 'active') this.#flushIfDue();
      });
  }

  async #write(buffer: MemBuffer, generation: bigint): Promise<void> {
    const { clock, observe } = this.#components;
    const { startTs } = this.core;
    const began = clock.monotonic();
    const limits = { deadline: began + flushMs, signal: this.#end.signal };
    const send = async (): Promise<void> => this.#send(buffer, generation, limits);
    const about = { name: 'flush', startTs, keys: buffer.count, bytes: buffer.size } as const;
    await (observe === undefined ? send() : observe(about, send));
    const pauseMs = this.#pace.pauseAfter(clock.monotonic() - began);
    if (pauseMs > 0 && this.core.state.kind === 'active') await clock.sleep(pauseMs, this.#end.signal);
  }

  async #send(buffer: MemBuffer, generation: bigint, limits: CallLimits): Promise<void> {
    const { core } = this;
    const plan = planMutations(buffer.entries(), { pessimistic: false, primary: core.primary });
    const mutations = await this.flushed.prepare(plan.mutations, limits);
    let rest = mutations;
    const chosen = core.primary === undefined ? mutations[plan.primary] : undefined;
    if (chosen !== undefined) {
      // Write the primary lock first, because a client that encounters another lock checks it.
      core.primary = chosen.key;
      await flushMutations(this.#components, core, [chosen], generation, limits);
      const large: LargeTransaction = {
        onLost: (error) => this.#lost(error),
        onBeat: (minCommitTs) =>
          this.#inBackground('transaction status broadcast', (signal) => this.#broadcast({ minCommitTs }, signal)),
      };
      this.#heartbeat.start(chosen.key, { large });
      rest = mutations.filter((mutation) => mutation !== chosen);
    }
    this.#unconfirmed = rest.filter(leavesLock).map(({ key }) => key);
    await flushMutations(this.#components, core, rest, generation, limits);
    this.#unconfirmed = [];
  }

  #finish(commitTs: bigint): void {
    this.#inBackground('commit of flushed keys', async (signal) => this.#resolveLocks(commitTs, signal));
  }

  #cleanUp(): void {
    this.#end.abort(this.core.refusal);
    this.#inBackground('rollback of flushed keys', async (signal) => {
      // Wait for the flush in flight, which could otherwise write locks after the rollback.
      await this.#flush;
      const { primary } = this.core;
      if (primary === undefined) return;
      const deadline = deadlineAfter(this.#components.clock, flushMs);
      await rollbackKeys(this.#components, this.core, [primary], { deadline, signal });
      await this.#resolveLocks(0n, signal);
    });
  }

  /** Broadcasts the outcome, and then resolves the locks region by region. */
  async #resolveLocks(commitTs: bigint, signal: AbortSignal): Promise<void> {
    const range = this.flushed.locked.bounds;
    if (range === undefined) return;
    await this.#broadcast({ state: commitTs === 0n ? 'rolledBack' : 'committed', commitTs }, signal);
    const limits = { deadline: deadlineAfter(this.#components.clock, resolveMs), signal };
    await resolveFlushed(this.#components, this.core.startTs, commitTs, range, limits);
    // `resolveFlushed` finds only existing locks, and an unconfirmed flush may still arrive. Rollback records on its
    // keys make the stores reject it.
    await rollbackKeys(this.#components, this.core, this.#unconfirmed.splice(0), limits);
    // Stores cache the outcome until they receive the state `completed`.
    await this.#broadcast({ state: 'completed', commitTs }, signal);
  }

  /** Broadcasts the status. It never rejects, because readers can still check the primary key. */
  async #broadcast(fields: Partial<LargeTransactionStatus>, signal: AbortSignal): Promise<void> {
    const { broadcast, clock, logger } = this.#components;
    const { startTs } = this.core;
    const status = { startTs, state: 'ongoing', commitTs: 0n, minCommitTs: 0n, ...fields } as const;
    await broadcast?.(status, { deadline: deadlineAfter(clock, broadcastMs), signal }).catch((error: unknown) =>
      logger.warn('could not broadcast the status of a transaction', { startTs, error }),
    );
  }

  #inBackground(name: string, task: (signal: AbortSignal) => Promise<void>): void {
    const { background, logger } = this.#components;
    if (background.tryStart(name, task)) return;
    logger.warn(`${name} skipped: too many background tasks; other transactions will resolve the locks`, {
      startTs: this.core.startTs,
    });
  }
}
