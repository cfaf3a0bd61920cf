import type { Clock, Logger } from '@tikv-client/runtime';
import { HoldRenewer } from '@tikv-client/runtime/internal';
import { TxnAbortedByGcError } from 'tikv-client';
import type { AdminClient } from 'tikv-client';
import { decodeHead } from '../format/head.js';
import type { Position } from '../format/head.js';
import { logName } from '../format/layout.js';
import type { Layout } from '../format/layout.js';
import type { BatchBase } from '../format/log-row.js';
import { findBatch } from '../read/event-log.js';
import type { PositionReader } from '../read/position-reader.js';
import { logicalBits, readAt, withTransaction } from '../read/tikv-access.js';
import type { TikvAccess } from '../read/tikv-access.js';

export interface HistoryKeeperDeps {
  readonly tikv: TikvAccess;
  readonly admin: Pick<AdminClient, 'protectHistory'>;
  readonly layout: Layout;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly store: { readonly reader: PositionReader };
  /** How long revisions are kept, in milliseconds, if compaction is periodic. */
  readonly retentionMs: number | undefined;
  /** Compacts the store through this sequencer. */
  readonly compact: (revision: number) => void;
  /** Called with the timestamp of each barrier that was set. */
  readonly onBarrier: (timestamp: bigint) => void;
}

const intervalMs = 60_000;
const retryMs = 5000;
/** How long history outlives the last sequencer. */
const barrierTtlSeconds = 24n * 3600n;
/** The age of the barrier from which a warning is logged. */
const staleBarrierMs = 24 * 3_600_000;
const rowsPerDelete = 1024;

/**
 * Makes TiKV keep the store's uncompacted history, and lets it drop the rest. It holds a GC barrier at the oldest
 * snapshot that a read can need, and deletes the change-log rows before that snapshot. Both are computed from committed
 * state, so a replaced sequencer that still runs this does no harm.
 */
export class HistoryKeeper {
  readonly #deps: HistoryKeeperDeps;
  readonly #renewer: HoldRenewer;
  #isClosed = false;
  /** The log has no rows before this key. Starting there avoids a scan over deleted rows. */
  #trimmedTo: Uint8Array;

  constructor(deps: HistoryKeeperDeps) {
    this.#deps = deps;
    this.#renewer = new HoldRenewer(deps.clock, () => this.#round());
    this.#trimmedTo = deps.layout.log.keyOf('');
  }

  /** Updates the barrier and trims the log now, and periodically from then on. */
  wake(): void {
    this.#renewer.renewNow();
  }

  close(): void {
    this.#isClosed = true;
    void this.#renewer.stop();
  }

  /** Resolves to the milliseconds until the next round. */
  async #round(): Promise<number> {
    const { logger, retentionMs = Infinity } = this.#deps;
    try {
      return (await this.#advance()) ? 0 : Math.min(intervalMs, retentionMs);
    } catch (error) {
      if (!this.#isClosed) logger.warn('failed to move the GC barrier or trim the log', { error: String(error) });
      return retryMs;
    }
  }

  /** Returns whether there may be more to delete. */
  async #advance(): Promise<boolean> {
    const { admin, compact, layout, logger, onBarrier, store } = this.#deps;
    const { reader } = store;
    const { compactRevision, readTs, revision } = reader.position;
    const oldest = Math.max(compactRevision, 1);
    const { baseTs, baseRevision }: BatchBase =
      oldest === revision
        ? { baseTs: readTs, baseRevision: revision }
        : await findBatch(await reader.rows(), layout, oldest + 1);
    try {
      await admin.protectHistory({ id: `etcd-tikv-${layout.name}`, timestamp: baseTs, ttlSeconds: barrierTtlSeconds });
      if (!this.#isClosed) onBarrier(baseTs);
    } catch (error) {
      if (!(error instanceof TxnAbortedByGcError) || oldest === revision) throw error;
      logger.warn('garbage collection has passed the old revisions; compacting to the current one', { revision });
      compact(revision);
      return false;
    }
    await this.#applyRetention(reader.position, baseTs);
    // A watch may start at the compact revision, and a read at it replays its batch from the start.
    return this.#trim(layout.log.keyOf(logName(Math.min(oldest, baseRevision + 1), 0)));
  }

  /**
   * Compacts to the revision that the store had `retentionMs` ago. That revision is read from a TiKV snapshot and not
   * remembered, so restarts do not delay compaction.
   */
  async #applyRetention({ compactRevision, readTs }: Position, barrier: bigint): Promise<void> {
    const { compact, layout, logger, retentionMs, tikv } = this.#deps;
    const heldMs = Number((readTs - barrier) >> logicalBits);
    if (retentionMs === undefined) {
      if (heldMs < staleBarrierMs) return;
      const hours = Math.floor(heldMs / 3_600_000);
      logger.warn('the store holds back garbage collection in TiKV until it is compacted', { hours });
    } else if (heldMs > retentionMs) {
      const then = await readAt(tikv, readTs - (BigInt(Math.ceil(retentionMs)) << logicalBits));
      const { revision } = decodeHead((await then.get(layout.head))!);
      if (revision > Math.max(compactRevision, 1)) compact(revision);
    }
  }

  /**
   * Deletes log rows before `end`, and returns whether more may remain. It uses a transaction, so that reads at earlier
   * timestamps still see the rows.
   */
  #trim(end: Uint8Array): Promise<boolean> {
    return withTransaction(this.#deps.tikv, async (txn, reader) => {
      const rows = await reader.scan({ start: this.#trimmedTo, end }, { keyOnly: true, limit: rowsPerDelete });
      for (const { key } of rows) txn.delete(key);
      await txn.commit();
      this.#trimmedTo = rows.at(-1)?.key ?? this.#trimmedTo;
      return rows.length === rowsPerDelete;
    });
  }
}
