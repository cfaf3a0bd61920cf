import type { ConfState, MemoryStorage } from '@tikv-client/raft';
import type { Logger } from '@tikv-client/runtime';
import type { RaftLog } from '../log/raft-log.js';
import { Membership } from '../membership/membership.js';
import type { SnapshotHead } from './snapshot-head.js';
import type { SnapshotStore, StoredSnapshot } from './snapshot-store.js';
import type { StateMachine } from '../model/state-machine.js';

export interface SnapshotsDeps {
  readonly clusterId: bigint;
  readonly stateMachine: StateMachine<unknown>;
  readonly store: SnapshotStore;
  readonly storage: MemoryStorage;
  readonly log: RaftLog;
  readonly logger: Logger;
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
  /** A limit in bytes on the entries of both `count` and `catchUp`. */
  readonly bytes: number;
  /** The log retained for members that install a snapshot has at most this many bytes, or the snapshot's size. */
  readonly retainedBytes: number;
  /** The memory of an entry besides its data. @default 0 */
  readonly entryOverheadBytes?: number | undefined;
}

/**
 * A state larger than this fraction of `bytes` is written only after entries of its own size have been applied.
 * Otherwise snapshots would be most of the work.
 */
const smallFraction = 1 / 16;

/**
 * Takes periodic snapshots and truncates the log. An in-memory state machine is written to a snapshot file, which is
 * also what followers receive. A state machine with `persist` only syncs, and followers receive its current state.
 */
export class Snapshots {
  readonly #deps: SnapshotsDeps;
  readonly #count: bigint;
  readonly #catchUp: bigint;
  readonly #maxBytes: number;
  readonly #maxRetainedBytes: number;
  readonly #entryOverheadBytes: number;
  /** Of the entries that were applied since the last snapshot. */
  #bytes = 0;
  #snapshotBytes = 0;
  #writing: Promise<void> | undefined;
  /** Members that install a snapshot, and the entry after which they will ask for more. */
  readonly #installing = new Map<bigint, bigint>();

  constructor(limits: SnapshotLimits, deps: SnapshotsDeps) {
    this.#deps = deps;
    this.#count = BigInt(limits.count);
    this.#catchUp = BigInt(limits.catchUp);
    this.#maxBytes = limits.bytes;
    this.#maxRetainedBytes = limits.retainedBytes;
    this.#entryOverheadBytes = limits.entryOverheadBytes ?? 0;
  }

  /** Takes a snapshot if one is due. Call it between two calls of `apply`. `bytes` includes the entries' overhead. */
  onApplied(
    { index, bytes }: { readonly index: bigint; readonly bytes: number },
    confState: ConfState,
    membership: Membership,
  ): void {
    this.#bytes += bytes;
    const last = this.#deps.storage.snapshot().metadata.index;
    const isLong = index - last >= this.#count || this.#bytes >= this.#maxBytes;
    const isAmortized = this.#snapshotBytes <= smallFraction * this.#maxBytes || this.#bytes >= this.#snapshotBytes;
    if (isLong && isAmortized) this.take(index, confState, membership);
  }

  take(index: bigint, confState: ConfState, membership: Membership): void {
    if (this.#writing !== undefined) return;
    this.#bytes = 0;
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

  async drain(): Promise<void> {
    await this.#writing;
  }

  /** The newest snapshot on disk. */
  async newest(): Promise<StoredSnapshot> {
    const snapshot = await this.#deps.store.newest();
    if (snapshot === undefined) throw new Error('there is no snapshot yet');
    return snapshot;
  }

  /** The current state of a state machine with `persist`. Call it between two calls of `apply`. */
  current(index: bigint, confState: ConfState, membership: Membership): OutgoingSnapshot {
    const { stateMachine } = this.#deps;
    if (stateMachine.appliedIndex > index) throw new Error('the log is still being replayed');
    return { head: this.#headOf(index, confState, membership), ...closable(stateMachine.snapshot().chunks) };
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
    let cut = index;
    let bytes = 0;
    while (cut >= first && index - cut < count) {
      bytes += storage.entries(cut, cut + 1n, Infinity)[0]!.data.length + this.#entryOverheadBytes;
      if (bytes > maxBytes) break;
      cut -= 1n;
    }
    return cut;
  }

  #headOf(index: bigint, confState: ConfState, membership: Membership): SnapshotHead {
    const { clusterId, storage } = this.#deps;
    const term = storage.term(index);
    return { clusterId, index, term, confState, membership: Membership.decode(membership.encode()) };
  }

  async #truncateLog({ index, confState }: SnapshotHead): Promise<void> {
    const { log, logger, storage, store } = this.#deps;
    const last = storage.snapshot().metadata.index;
    // A snapshot from the leader may have been installed in the meantime.
    if (index <= last) return store.removeBefore(last);
    storage.createSnapshot(index, confState, new Uint8Array());
    let cut = this.#compactIndexFor(index, this.#catchUp, this.#maxBytes);
    const maxBytes = Math.max(this.#maxRetainedBytes, this.#snapshotBytes);
    for (const [member, from] of this.#installing) {
      if (from >= cut) continue;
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
    await log.release(index);
    await store.removeBefore(index);
    logger.info('saved a snapshot and truncated the log', { index, 'first-index': storage.firstIndex() });
  }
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
