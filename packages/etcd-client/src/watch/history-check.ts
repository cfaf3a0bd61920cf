import { kvMethods } from '@tikv-client/etcd-proto';
import type { Clock } from '@tikv-client/runtime';
import type { EtcdCaller } from '../call/etcd-caller.js';
import { EtcdError } from '../call/etcd-error.js';

/**
 * A watch that a member has accepted, but whose next revision is ahead of that member's, or that began in another
 * cluster.
 */
export interface Suspect {
  /** A key that the client may read. */
  readonly key: Uint8Array;
  /** The first revision that the watch needs. */
  readonly next: bigint;
  /** The two cluster IDs, if the member belongs to another cluster than the watch began in. */
  readonly clusters: { readonly expected: bigint; readonly found: bigint } | undefined;
  readonly fail: (error: EtcdError) => void;
}

const manner = { operation: 'watch', repeatable: true };
/** How long to wait for a member to cancel a watch of compacted history. etcd does so within 100 ms. */
const compactionNoticeMs = 1_000;

/**
 * Distinguishes a lagging member from a cluster that was restored from a backup, which reuses revisions for other
 * changes. All waiting watches share one check, so that resuming many watches costs few reads.
 */
export class HistoryCheck {
  readonly #caller: EtcdCaller;
  readonly #clock: Clock;
  #waiting: Suspect[] = [];
  #isRunning = false;

  constructor(caller: EtcdCaller, clock: Clock) {
    this.#caller = caller;
    this.#clock = clock;
  }

  add(suspect: Suspect): void {
    this.#waiting.push(suspect);
    if (!this.#isRunning) void this.#run(suspect.key);
  }

  async #run(key: Uint8Array): Promise<void> {
    this.#isRunning = true;
    while (this.#waiting.length > 0) {
      const suspects = this.#waiting;
      this.#waiting = [];
      // If this read fails, the revision check is skipped. It runs again when the watch moves to another member.
      const response = await this.#caller
        .call(kvMethods.Range, { key, keysOnly: true }, undefined, manner)
        .catch(() => undefined);
      const newest = response?.header?.revision;
      const foreign: Suspect[] = [];
      for (const suspect of suspects) {
        if (newest !== undefined && newest + 1n < suspect.next) suspect.fail(futureRevision(newest, suspect.next));
        else if (suspect.clusters !== undefined) foreign.push(suspect);
      }
      await this.#failForeign(key, foreign);
    }
    this.#isRunning = false;
  }

  /**
   * Fails the watches that reached another cluster with `clusterChanged`.
   *
   * A restore with `--mark-compacted` is meant to make clients start again through a compaction error. If the revision
   * is compacted, this therefore waits first, so that the member's own compaction error reaches the watches instead.
   */
  async #failForeign(key: Uint8Array, suspects: readonly Suspect[]): Promise<void> {
    if (suspects.length === 0) return;
    const revision = suspects.reduce((latest, { next }) => (next > latest ? next : latest), 0n);
    const isCompacted = await this.#caller
      .call(kvMethods.Range, { key, keysOnly: true, revision }, undefined, manner)
      .then(
        () => false,
        (error: unknown) => error instanceof EtcdError && error.kind === 'compacted',
      );
    if (isCompacted) await this.#clock.sleep(compactionNoticeMs, this.#caller.closing).catch(() => undefined);
    for (const { clusters, fail } of suspects) {
      if (clusters === undefined) continue;
      const [expected, found] = [clusters.expected.toString(16), clusters.found.toString(16)];
      const message = `the watch belongs to cluster ${expected}, but the endpoints lead to cluster ${found}: it may have been restored from a snapshot`;
      fail(new EtcdError({ kind: 'clusterChanged', message }));
    }
  }
}

function futureRevision(newest: bigint, next: bigint): EtcdError {
  const message = `the cluster is at revision ${newest}, behind revision ${next}, where this watch resumes: it may have been restored from an older snapshot`;
  return new EtcdError({ kind: 'futureRevision', message });
}
