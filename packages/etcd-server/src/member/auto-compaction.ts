import type { Backend } from '../server/backend.js';
import type { Clock, Logger, Timer } from '@tikv-client/runtime';
import { encodeCommand } from '../store/command.js';

/** How much history automatic compaction keeps: a period in milliseconds, or a number of revisions. */
export type Retention =
  | { readonly mode: 'periodic'; readonly ms: number }
  | { readonly mode: 'revision'; readonly count: number };

export interface AutoCompactionDeps {
  readonly backend: Pick<Backend, 'propose' | 'status' | 'store'>;
  readonly clock: Clock;
  readonly logger: Logger;
}

const hourMs = 3_600_000;
const revisionIntervalMs = 300_000;
/** Samples of the revision within one interval of a periodic compaction, as in etcd. */
const samplesPerInterval = 10;

/**
 * Starts automatic compaction, and returns the function that stops it. Every member samples the revision and only the
 * leader compacts, so a new leader continues where the old one stopped.
 */
export function startAutoCompaction(retention: Retention, deps: AutoCompactionDeps): () => void {
  const { clock, logger, backend } = deps;
  const { store } = backend;
  const intervalMs =
    retention.mode === 'revision' ? revisionIntervalMs : Math.min(retention.ms, hourMs) / samplesPerInterval;
  /** Revisions at the last ticks, the newest last. */
  const samples: number[] = [];
  let sinceCompaction = 0;
  let timer: Timer | undefined;

  const compact = async (revision: number): Promise<void> => {
    const { leader, memberId } = backend.status;
    if (revision <= Math.max(store.state.keys.compactRevision, 1) || leader !== memberId) return;
    const request = { revision: BigInt(revision), physical: false };
    try {
      await backend.propose(encodeCommand({ kind: 'compact', request, caller: { user: '', authRevision: 0 } }));
      logger.info('compacted old revisions', { revision });
    } catch (error) {
      // The next round retries.
      logger.warn('could not compact old revisions', { revision, reason: String(error) });
    }
  };

  const tick = (): void => {
    timer = clock.setTimer(intervalMs, tick);
    timer.unref();
    const { revision } = store.state.keys;
    if (retention.mode === 'revision') {
      void compact(revision - retention.count);
      return;
    }
    samples.push(revision);
    if (samples.length <= Math.ceil(retention.ms / intervalMs)) return;
    const old = samples.shift()!;
    if (++sinceCompaction < samplesPerInterval) return;
    sinceCompaction = 0;
    void compact(old);
  };
  timer = clock.setTimer(intervalMs, tick);
  timer.unref();
  return () => timer?.cancel();
}
