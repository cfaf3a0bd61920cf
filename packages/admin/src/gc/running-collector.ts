import { extractPhysical } from '@tikv-client/codec';
import { announceSafePoint } from '@tikv-client/connection/internal';
import type { ModeParts, OpenReads } from '@tikv-client/connection/internal';
import { ClosedError, TxnAbortedByGcError } from '@tikv-client/errors';
import type { PdCallOptions, PdClient } from '@tikv-client/pd-client';
import type { PdEtcd } from '@tikv-client/pd-client/internal';
import { jsonReady } from '@tikv-client/runtime';
import type { Clock, Logger, Timer } from '@tikv-client/runtime';
import { HoldRenewer } from '@tikv-client/runtime/internal';
import { collectClusterGarbage } from '../admin/collect-cluster-garbage.js';
import type { ClusterGcResult } from '../admin/collect-cluster-garbage.js';
import { etcdOf, findTidb, hasOwnSafePoint } from '../admin/find-tidb.js';
import type { CollectorSettings } from './collector-options.js';
import { decodeRecord, electionKey, encodeRecord, isRoundDue, leaseMs } from './election.js';
import type { RoundRecord } from './election.js';
import type { GarbageCollector, GarbageCollectorState, GarbageCollectorStatus } from './garbage-collector.js';
import { ProcessHold } from './process-hold.js';

export interface CollectorParts {
  readonly pd: PdClient;
  readonly modeParts: ModeParts;
  readonly openReads: OpenReads;
  readonly clock: Clock;
  readonly logger: Logger;
  /** The client's collectors. Each adds itself before it writes to PD, and removes itself once it is closed. */
  readonly running: Set<Pick<GarbageCollector, 'close'>>;
  /** Throws if the client is closed. */
  readonly assertOpen: () => void;
}

interface Round {
  readonly startedAtMs: number;
  readonly abort: AbortController;
  /**
   * Cancels the round once its record in PD's etcd has not been renewed for `leaseMs`, because other collectors may
   * then take it over.
   */
  lease?: Timer;
  finished?: Promise<void>;
  outcome?: RoundRecord['state'];
}

const closeTimeoutMs = 2000;

/** Starts a collector. Resolves once its hold (this process's limit on the safe point) is stored in PD. */
export async function startCollector(
  parts: CollectorParts,
  settings: CollectorSettings,
  limits: { readonly deadline: number },
): Promise<GarbageCollector> {
  const { pd, modeParts } = parts;
  const { keyspaceId } = modeParts;
  // The id is unique, because PD never issues a timestamp twice.
  const id = `tikv-client-${await pd.getTimestamp(limits)}`;
  const isOwn = keyspaceId !== undefined && (await hasOwnSafePoint(pd, keyspaceId, limits));
  parts.assertOpen();
  const collector = new RunningCollector(parts, settings, id, isOwn ? keyspaceId : undefined);
  await collector.start(limits);
  return collector;
}

/**
 * On every tick, it renews this process's hold, and then claims a round of garbage collection, renews its claim or
 * records the round's end. It does so in a record in PD's etcd that all collectors share. Only ticks and `close` write
 * that record, so this collector's writes never overlap.
 */
class RunningCollector implements GarbageCollector {
  readonly #parts: CollectorParts;
  readonly #settings: CollectorSettings;
  readonly #id: string;
  readonly #etcd: PdEtcd;
  readonly #key: string;
  readonly #hold: ProcessHold;
  readonly #renewer: HoldRenewer;
  readonly #stop = new AbortController();
  #state: GarbageCollectorState = 'idle';
  #round: Round | undefined;
  #firstTick: Promise<void> | undefined;
  #closing: Promise<void> | undefined;
  #heldTimestamp: bigint | undefined;
  /** The oldest timestamp within `retentionMs` at the last renewal of the hold. */
  #retainedFrom: bigint | undefined;
  #missingHistoryMs = 0;
  #wasTidbRunning = false;
  #rounds = 0;
  #lastResult: ClusterGcResult | undefined;
  #tickError: Error | undefined;
  #holdError: Error | undefined;
  #roundError: Error | undefined;

  constructor(parts: CollectorParts, settings: CollectorSettings, id: string, ownKeyspaceId: number | undefined) {
    this.#parts = parts;
    this.#settings = settings;
    this.#id = id;
    this.#etcd = etcdOf(parts.pd);
    this.#key = electionKey(ownKeyspaceId);
    this.#hold = new ProcessHold(parts.pd, id, settings.holdTtlMs, ownKeyspaceId);
    this.#renewer = new HoldRenewer(parts.clock, () => this.#tickInBackground());
  }

  /** Runs the first tick, whose failure the caller receives, and the later ticks in the background. */
  async start({ deadline }: { readonly deadline: number }): Promise<void> {
    this.#parts.running.add(this);
    const first = this.#tick({ deadline, signal: this.#stop.signal });
    this.#firstTick = first.then(
      () => this.#renewer.renewAfter(this.#settings.tickMs),
      () => undefined,
    );
    try {
      await first;
    } catch (error) {
      await this.close();
      throw error;
    }
    this.#parts.logger.info('started the garbage collector', { id: this.#id });
  }

  status(): GarbageCollectorStatus {
    const isClosed = this.#stop.signal.aborted;
    const status = jsonReady<GarbageCollectorStatus>({
      id: this.#id,
      state: isClosed ? 'closed' : this.#state,
      heldTimestamp: isClosed ? undefined : this.#heldTimestamp,
      missingHistoryMs: this.#missingHistoryMs,
      rounds: this.#rounds,
      lastResult: this.#lastResult,
      lastError: undefined,
    });
    return Object.assign(status, { lastError: this.#tickError ?? this.#holdError ?? this.#roundError });
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** Resolves to the milliseconds until the next tick. */
  async #tickInBackground(): Promise<number | undefined> {
    const { signal } = this.#stop;
    try {
      await this.#tick({ signal });
      this.#tickError = undefined;
    } catch (error) {
      if (signal.aborted) return undefined;
      this.#tickError = this.#report('the garbage collector could not coordinate through PD and will retry', error);
    }
    return this.#settings.tickMs;
  }

  async #tick(options: PdCallOptions): Promise<void> {
    const { pd, clock } = this.#parts;
    const tickedAt = clock.monotonic();
    const now = await pd.getTimestamp(options);
    const missingMs = await this.#renewHold(now, options);
    await this.#takeTurn(now, tickedAt, options);
    this.#noteMissingHistory(this.#state === 'tidb' ? 0 : missingMs);
  }

  /** Resolves to the part of the retention that can no longer be protected, in milliseconds. */
  async #renewHold(now: bigint, options: PdCallOptions): Promise<number> {
    const { retentionMs, maxReadAgeMs, tickMs } = this.#settings;
    // The hold is below `now` even without open reads, so it also covers every read that begins before the next tick.
    const limit = before(now, this.#state === 'tidb' ? tickMs : retentionMs);
    const tooOld = before(now, maxReadAgeMs);
    const neededFrom = (floor: bigint): bigint =>
      max(floor, min(limit, this.#parts.openReads.oldestBetween(max(floor, tooOld), limit)));
    let safePoint = 0n;
    const held = await this.#hold.renew((floor) => {
      safePoint = max(safePoint, floor);
      return neededFrom(floor);
    }, options);
    const promised = this.#heldTimestamp === undefined ? undefined : neededFrom(this.#heldTimestamp);
    this.#heldTimestamp = held;
    this.#retainedFrom = limit;
    this.#holdError = undefined;
    if (promised !== undefined && safePoint > promised) {
      const message = "history is lost: this process's hold expired or was removed, or another collector ignores holds";
      this.#holdError = this.#report(message, new TxnAbortedByGcError(promised, safePoint));
    }
    return Math.max(0, extractPhysical(safePoint) - extractPhysical(limit));
  }

  /**
   * Warns when the held history becomes shorter than `retentionMs`. That is not an error: it also happens when
   * `retentionMs` is raised, and ends as new history accumulates.
   */
  #noteMissingHistory(missingHistoryMs: number): void {
    if (missingHistoryMs > 0 && this.#missingHistoryMs === 0) {
      const fields = { id: this.#id, retentionMs: this.#settings.retentionMs, missingHistoryMs };
      this.#parts.logger.warn(
        'the hold covers less than retentionMs, because older history has been collected',
        fields,
      );
    }
    this.#missingHistoryMs = missingHistoryMs;
  }

  async #takeTurn(now: bigint, tickedAt: number, options: PdCallOptions): Promise<void> {
    const { intervalMs } = this.#settings;
    const nowMs = extractPhysical(now);
    const entry = await this.#etcd.get(this.#key, options);
    const record = decodeRecord(entry?.value);
    const write = (state: RoundRecord['state'], atMs: number): Promise<boolean> =>
      this.#etcd.swap(this.#key, entry?.revision ?? 0n, encodeRecord({ owner: this.#id, state, atMs }), options);
    const round = this.#round;
    if (round !== undefined) {
      const { outcome } = round;
      const isOwner = record?.owner === this.#id;
      if (outcome !== undefined) {
        if (isOwner) await write(outcome, outcome === 'done' ? round.startedAtMs : nowMs);
        this.#round = undefined;
      } else if (!isOwner) {
        round.abort.abort();
      } else if (await write('collecting', nowMs)) {
        this.#extendLease(round, tickedAt);
      }
      return;
    }

    if (record?.state === 'done') this.#roundError = undefined;
    if (!isRoundDue(record, this.#id, nowMs, intervalMs)) {
      this.#state = record?.state === 'collecting' ? 'standby' : 'idle';
    } else if (await this.#yieldsToTidb(options)) {
      this.#state = 'tidb';
      this.#roundError = undefined;
    } else if (await write('collecting', nowMs)) {
      this.#beginRound(now, tickedAt);
    } else {
      this.#state = 'standby';
    }
  }

  async #yieldsToTidb(options: PdCallOptions): Promise<boolean> {
    const { pd, modeParts, logger } = this.#parts;
    const { allKeyspaces, ignoreStoppedTidb } = this.#settings;
    const tidb = await findTidb(pd, (id) => allKeyspaces === true || id === modeParts.keyspaceId, options);
    if (tidb === undefined || (!tidb.isRunning && ignoreStoppedTidb === true)) return false;
    if (this.#state === 'tidb' && this.#wasTidbRunning === tidb.isRunning) return true;
    this.#wasTidbRunning = tidb.isRunning;
    if (tidb.isRunning) logger.info('TiDB uses this cluster, so garbage collection is left to it', { ...tidb });
    else
      logger.warn('no garbage is collected: TiDB has used this cluster but is not running; see ignoreStoppedTidb', {
        ...tidb,
      });
    return true;
  }

  #beginRound(now: bigint, claimedAt: number): void {
    this.#stop.signal.throwIfAborted();
    const { retentionMs, tickMs } = this.#settings;
    const round: Round = { startedAtMs: extractPhysical(now), abort: new AbortController() };
    this.#round = round;
    this.#state = 'collecting';
    this.#extendLease(round, claimedAt);
    // Other processes move their holds only once per tick. The target stays two ticks behind the retention, so that the
    // hold of an idle process does not appear in `blockedBy`.
    round.finished = this.#runRound(round, before(now, retentionMs + 2 * tickMs));
  }

  #extendLease(round: Round, renewedAt: number): void {
    const { clock } = this.#parts;
    round.lease?.cancel();
    if (round.outcome !== undefined) return;
    round.lease = clock.setTimer(Math.max(0, renewedAt + leaseMs - clock.monotonic()), () => round.abort.abort());
  }

  async #runRound(round: Round, target: bigint): Promise<void> {
    const { pd, modeParts, clock, logger } = this.#parts;
    const { allKeyspaces, graceMs, roundTimeoutMs, onCollected } = this.#settings;
    const { signal } = round.abort;
    const letReadersLearn = async (safePoint: bigint): Promise<void> => {
      await announceSafePoint(this.#etcd, safePoint, { signal });
      await clock.sleep(graceMs, signal);
    };
    try {
      const options = { allKeyspaces, signal, timeoutMs: graceMs + roundTimeoutMs };
      const result = await collectClusterGarbage(
        { pd, modeParts, afterTxnSafePoint: letReadersLearn },
        target,
        options,
      );
      this.#endRound(round, 'done');
      this.#rounds += 1;
      this.#lastResult = result;
      this.#roundError = undefined;
      if (result.blockedBy === undefined) logger.info('collected garbage', { ...result });
      else logger.warn('garbage collection was held back', { ...result });
      this.#notify(onCollected, result);
    } catch (error) {
      this.#endRound(round, signal.aborted ? 'abandoned' : 'failed');
      if (!signal.aborted) this.#roundError = this.#report('garbage collection failed and will be retried', error);
      else if (!this.#stop.signal.aborted)
        logger.warn('stopped a garbage collection whose lease was lost', { id: this.#id });
    }
  }

  #endRound(round: Round, outcome: RoundRecord['state']): void {
    round.outcome = outcome;
    round.lease?.cancel();
    this.#state = 'idle';
  }

  async #close(): Promise<void> {
    const { clock, logger, running } = this.#parts;
    this.#stop.abort(new ClosedError('garbage collector'));
    this.#round?.abort.abort();
    await Promise.all([this.#firstTick, this.#renewer.stop(), this.#round?.finished]);
    const options = { deadline: clock.monotonic() + closeTimeoutMs };
    for (const result of await Promise.allSettled([this.#releaseHold(options), this.#resign(options)])) {
      if (result.status === 'fulfilled') continue;
      const error: unknown = result.reason;
      logger.warn("could not remove the garbage collector's entry from PD, where it will expire", {
        id: this.#id,
        error,
      });
    }
    running.delete(this);
  }

  #releaseHold(options: PdCallOptions): Promise<unknown> {
    const from = this.#retainedFrom;
    if (from === undefined || this.#settings.keepHoldOnClose !== true || this.#state === 'tidb')
      return this.#hold.remove(options);
    return this.#hold.renew((floor) => max(floor, from), options);
  }

  /** Records the end of this collector's round, so that the others need not wait for its lease. */
  async #resign(options: PdCallOptions): Promise<void> {
    const entry = await this.#etcd.get(this.#key, options);
    const record = decodeRecord(entry?.value);
    if (entry === undefined || record?.owner !== this.#id || record.state !== 'collecting') return;
    const round = this.#round;
    const last: RoundRecord =
      round?.outcome === 'done'
        ? { ...record, state: 'done', atMs: round.startedAtMs }
        : { ...record, state: 'abandoned' };
    await this.#etcd.swap(this.#key, entry.revision, encodeRecord(last), options);
  }

  #report(message: string, thrown: unknown): Error {
    const error = thrown instanceof Error ? thrown : new Error(String(thrown));
    this.#parts.logger.warn(message, { id: this.#id, error });
    this.#notify(this.#settings.onError, error);
    return error;
  }

  /** Calls back after the status has been updated. A callback that throws or rejects must not stop the collector. */
  #notify<T>(listener: ((value: T) => unknown) | undefined, value: T): void {
    Promise.resolve(value)
      .then((given) => listener?.(given))
      .catch((error: unknown) => this.#parts.logger.error('a callback of the garbage collector failed', { error }));
  }
}

/** The timestamp `ms` milliseconds earlier, but no lower than 1, the first valid timestamp. */
function before(timestamp: bigint, ms: number): bigint {
  return max(1n, timestamp - (BigInt(ms) << 18n));
}

function min(a: bigint, b: bigint): bigint {
  return a < b ? a : b;
}

function max(a: bigint, b: bigint): bigint {
  return a > b ? a : b;
}
