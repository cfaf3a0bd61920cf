import type { ConfState, MemoryStorage } from '@tikv-client/raft';
import type { StateMachine } from '@tikv-client/replication';
import { packChunks } from '@tikv-client/replication/internal';
import type { Logger } from '@tikv-client/runtime';
import type { RaftLog } from '../log/raft-log.js';
import { Membership } from '../membership/membership.js';
import type { SnapshotHead } from './snapshot-head.js';
import { chunkBytes } from './snapshot-store.js';
import type { SnapshotStore, StoredSnapshot } from './snapshot-store.js';

export interface SnapshotsDeps {
  readonly clusterId: bigint;
  readonly stateMachine: StateMachine<unknown>;
  readonly store: SnapshotStore;
  readonly storage: MemoryStorage;
  readonly log: RaftLog;
  readonly logger: Logger;
  /** The size of the newest snapshot on disk. @default 0 */
  readonly savedBytes?: number | undefined;
  /** A snapshot could not be written. */
  readonly fail: (error: unknown) => void;
}

/** A snapshot to send to another member. */
export type OutgoingSnapshot = Pick<StoredSnapshot, 'head' | 'chunks' | 'close'>;

export interface SnapshotLimits {
  /** The number of entries after which a snapshot is taken. */
  readonly count: number;
  /** The number of entries before a snapshot that stay in memory. */
  readonly catchUp: number;
  /**
   * The size of applied entries at which a snapshot is taken, even before `count` is reached. It also limits the size
   * of the `catchUp` entries.
   */
  readonly bytes: number;
  /**
   * The maximum bytes of log that are retained for members that install a snapshot. If the snapshot is larger, its size
   * is the limit.
   */
  readonly retainedBytes: number;
  /** The memory of an entry besides its data. @default 0 */
  readonly entryOverheadBytes?: number | undefined;
}

/**
 * A state counts as large if its snapshot exceeds this fraction of `SnapshotLimits.bytes`. A large state is written
 * again only once the entries applied since add up to the snapshot's size. Otherwise writing snapshots would be most of
 * the member's work.
 */
const smallFraction = 1 / 16;

/**
 * Takes periodic snapshots and truncates the log. An in-memory state machine is written to a snapshot file, which is
 * also what followers receive. A state machine with `persist` only syncs, and followers receive its current state.
 *
 * A large state is written rarely. In between, the log is truncated in memory only, and the WAL keeps the entries for a
 * restart. The file is then too old for a follower to continue from, so followers receive the current state too.
 */
export class Snapshots {
  readonly #deps: SnapshotsDeps;
  readonly #count: bigint;
  readonly #catchUp: bigint;
  readonly #maxBytes: number;
  readonly #maxRetainedBytes: number;
  readonly #entryOverheadBytes: number;
  #savedIndex: bigint;
  /** The size of the entries that were applied since the last snapshot. */
  #bytes = 0;
  /** The size of the entries that were applied since the last snapshot or truncation. */
  #recentBytes = 0;
  #snapshotBytes: number;
  #writing: Promise<void> | undefined;
  /** The members that are installing a snapshot, and the index after which they will need the log. */
  readonly #installing = new Map<bigint, bigint>();

  constructor(limits: SnapshotLimits, deps: SnapshotsDeps) {
    this.#deps = deps;
    this.#savedIndex = deps.storage.snapshot().metadata.index;
    this.#snapshotBytes = deps.savedBytes ?? 0;
    this.#count = BigInt(limits.count);
    this.#catchUp = BigInt(limits.catchUp);
    this.#maxBytes = limits.bytes;
    this.#maxRetainedBytes = limits.retainedBytes;
    this.#entryOverheadBytes = limits.entryOverheadBytes ?? 0;
  }

  /** The index of the newest snapshot on disk. */
  get savedIndex(): bigint {
    return this.#savedIndex;
  }

  /** Whether the newest snapshot on disk has the state, and the log in memory continues it. */
  get isFileUsable(): boolean {
    const { stateMachine, storage } = this.#deps;
    return stateMachine.persist === undefined && storage.snapshot().metadata.index <= this.#savedIndex;
  }

  /** Whether the last snapshot was so large that the state is written only rarely. */
  get isLarge(): boolean {
    return this.#snapshotBytes > smallFraction * this.#maxBytes;
  }

  /** A snapshot from the leader has been stored and installed. `bytes` is its size on disk. */
  onInstalled(index: bigint, bytes = 0): void {
    this.#savedIndex = index;
    this.#snapshotBytes = bytes;
  }

  /**
   * Takes a snapshot or truncates the log in memory, if either is due. Call it between two calls of `apply`. `bytes`
   * includes the entries' overhead.
   */
  onApplied(
    { index, bytes }: { readonly index: bigint; readonly bytes: number },
    confState: ConfState,
    membership: Membership,
  ): void {
    this.#bytes += bytes;
    this.#recentBytes += bytes;
    const isLong = index - this.#savedIndex >= this.#count || this.#bytes >= this.#maxBytes;
    if (!isLong) return;
    const { isLarge } = this;
    if (this.#writing === undefined && (!isLarge || this.#bytes >= this.#snapshotBytes)) {
      this.take(index, confState, membership);
    } else if (isLarge) {
      const last = this.#deps.storage.snapshot().metadata.index;
      if (index - last < this.#count && this.#recentBytes < this.#maxBytes) return;
      this.#recentBytes = 0;
      this.#truncateInMemory(index, confState);
    }
  }

  take(index: bigint, confState: ConfState, membership: Membership): void {
    if (this.#writing !== undefined) return;
    this.#bytes = 0;
    this.#recentBytes = 0;
    const { fail, stateMachine, store } = this.#deps;
    const head = this.#headOf(index, confState, membership);
    const written =
      stateMachine.persist === undefined
        ? store.write(head, stateMachine.snapshot().chunks, (bytes) => (this.#snapshotBytes = bytes))
        : stateMachine.persist(index).then(() => store.writeHead(head));
    this.#writing = written
      .then(() => this.#truncateLog(head))
      .catch(fail)
      .finally(() => (this.#writing = undefined));
  }

  /**
   * Writes a snapshot that is not due, as a second copy of the entries since the last one. The WAL keeps the entries
   * that followers may need after a restart. A failure is only logged, and `signal` abandons the file.
   */
  takeExtra(index: bigint, confState: ConfState, membership: Membership, signal?: AbortSignal): void {
    if (this.#writing !== undefined || index <= this.#savedIndex) return;
    const { logger, stateMachine, store } = this.#deps;
    const write = async (): Promise<void> => {
      const head = this.#headOf(index, confState, membership);
      const covered = this.#bytes;
      let size = 0;
      await store.write(head, abortable(stateMachine.snapshot().chunks, signal), (bytes) => (size = bytes));
      signal?.throwIfAborted();
      this.#snapshotBytes = size;
      this.#bytes -= covered;
      this.#recentBytes = Math.min(this.#recentBytes, this.#bytes);
      await this.#truncateLog(head, { keepsCatchUp: true });
    };
    this.#writing = write()
      .catch((error: unknown) => {
        if (signal?.aborted !== true) logger.warn('could not save an extra snapshot', { reason: String(error) });
      })
      .finally(() => (this.#writing = undefined));
  }

  async drain(): Promise<void> {
    await this.#writing;
  }

  /** The newest snapshot on disk. */
  async newest(): Promise<StoredSnapshot> {
    const snapshot = await this.#deps.store.newest();
    if (snapshot === undefined) throw new Error('there is no snapshot yet');
    return snapshot;
  }

  /** The state machine's current state. Call it between two calls of `apply`. */
  current(index: bigint, confState: ConfState, membership: Membership): OutgoingSnapshot {
    const { stateMachine } = this.#deps;
    if (stateMachine.appliedIndex > index) throw new Error('the log is still being replayed');
    const head = this.#headOf(index, confState, membership);
    // Repack the state machine's chunks: they can have any size, and the receiver buffers whole chunks.
    return { head, ...closable(packChunks(stateMachine.snapshot().chunks, chunkBytes)) };
  }

  /** Retains the log after `index` until `releaseLog`. Without it, the member would need another snapshot. */
  retainLog(member: bigint, index: bigint): void {
    this.#installing.set(member, index);
  }

  releaseLog(member: bigint): void {
    this.#installing.delete(member);
  }

  /** The last entry that can be dropped. Up to `count` entries before `index` stay, within `maxBytes`. */
  #compactIndexFor(index: bigint, count: bigint, maxBytes: number): bigint {
    const { storage } = this.#deps;
    const first = storage.firstIndex();
    if (index < first || count === 0n) return index;
    const entries = storage.entries(index - count < first ? first : index - count + 1n, index + 1n, Infinity);
    let kept = 0;
    for (let bytes = 0; kept < entries.length; kept += 1) {
      bytes += entries[entries.length - 1 - kept]!.data.length + this.#entryOverheadBytes;
      if (bytes > maxBytes) break;
    }
    return index - BigInt(kept);
  }

  #headOf(index: bigint, confState: ConfState, membership: Membership): SnapshotHead {
    const { clusterId, storage } = this.#deps;
    const term = storage.term(index);
    return { clusterId, index, term, confState, membership: Membership.decode(membership.encode()) };
  }

  async #truncateLog({ index, confState }: SnapshotHead, { keepsCatchUp = false } = {}): Promise<void> {
    const { log, logger, storage, store } = this.#deps;
    // A snapshot from the leader may have been installed in the meantime.
    if (index <= this.#savedIndex) return store.removeBefore(this.#savedIndex);
    this.#savedIndex = index;
    this.#truncateInMemory(index, confState);
    await log.release(keepsCatchUp ? storage.firstIndex() - 1n : index);
    await store.removeBefore(index);
    logger.info('saved a snapshot and truncated the log', { index, 'first-index': storage.firstIndex() });
  }

  /**
   * Drops the entries before `index` that no follower is expected to need. Raft's snapshot moves to `index` even if no
   * file has it, because Raft probes a follower from there after sending it a snapshot.
   */
  #truncateInMemory(index: bigint, confState: ConfState): void {
    const { logger, storage } = this.#deps;
    if (index <= storage.snapshot().metadata.index) return;
    storage.createSnapshot(index, confState, new Uint8Array());
    let cut = this.#compactIndexFor(index, this.#catchUp, this.#maxBytes);
    const maxBytes = Math.max(this.#maxRetainedBytes, this.#snapshotBytes);
    for (const [member, from] of this.#installing) {
      if (from >= cut || from + 1n < storage.firstIndex()) continue;
      const retained = this.#compactIndexFor(index, index - from, maxBytes);
      if (retained > from) {
        const limit = { peer: member.toString(16), 'snapshot-catchup-bytes': this.#maxRetainedBytes };
        logger.warn(
          'the log outgrew its limit while a member was receiving a snapshot; the member will need another one',
          limit,
        );
      }
      if (retained < cut) cut = retained;
    }
    if (cut >= storage.firstIndex()) storage.compact(cut);
  }
}

async function* abortable(
  chunks: AsyncIterable<Uint8Array>,
  signal: AbortSignal | undefined,
): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) {
    signal?.throwIfAborted();
    yield chunk;
  }
  signal?.throwIfAborted();
}

/** Makes chunks closable without being read. A generator that never started would not run its cleanup. */
function closable(chunks: AsyncIterable<Uint8Array>): Pick<OutgoingSnapshot, 'chunks' | 'close'> {
  let isRead = false;
  async function* read(): AsyncGenerator<Uint8Array> {
    isRead = true;
    yield* chunks;
  }
  const close = async (): Promise<void> => {
    if (isRead) return;
    isRead = true;
    for await (const _first of chunks) break;
  };
  return { chunks: read(), close };
}
