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

/** A snapshot for another member. */
export type LentSnapshot = Pick<StoredSnapshot, 'head' | 'chunks' | 'close'>;

export interface SnapshotLimits {
  /** Entries after which the state is written. */
  readonly count: number;
  /** Entries before a snapshot that stay. */
  readonly catchUp: number;
  /** Neither of the two may hold more bytes. */
  readonly bytes: number;
  /** What stays for members that install a snapshot may have so many bytes, or as many as the snapshot. */
  readonly heldBytes: number;
  /** What each entry counts for besides its data. @default 0 */
  readonly entryOverheadBytes?: number | undefined;
}

/** A state is small while this share of `bytes` holds it. A larger one is not written before as many bytes of entries have come: that would be most of the work. */
const smallShare = 1 / 16;

/**
 * Every so many entries, or bytes of them, the state is brought to disk and the log before it cut. A state machine in memory is written as a snapshot, which
 * other members get too; one that keeps itself on disk only says that all is there, and others get its state as it is at that time.
 */
export class Snapshots {
  readonly #deps: SnapshotsDeps;
  readonly #count: bigint;
  readonly #catchUp: bigint;
  readonly #maxBytes: number;
  readonly #maxHeldBytes: number;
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
    this.#maxHeldBytes = limits.heldBytes;
    this.#entryOverheadBytes = limits.entryOverheadBytes ?? 0;
  }

  /** To be called between two calls of `apply`. `bytes` includes the overhead of the entries. */
  onApplied(
    { index, bytes }: { readonly index: bigint; readonly bytes: number },
    confState: ConfState,
    membership: Membership,
  ): void {
    this.#bytes += bytes;
    const last = this.#deps.storage.snapshot().metadata.index;
    const isLong = index - last >= this.#count || this.#bytes >= this.#maxBytes;
    const isWorthIt = this.#snapshotBytes <= smallShare * this.#maxBytes || this.#bytes >= this.#snapshotBytes;
    if (isLong && isWorthIt) this.take(index, confState, membership);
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
      .then(() => this.#cut(head))
      .catch(fail)
      .finally(() => (this.#writing = undefined));
  }

  async settle(): Promise<void> {
    await this.#writing;
  }

  /** The newest snapshot on disk. */
  async newest(): Promise<StoredSnapshot> {
    const snapshot = await this.#deps.store.newest();
    if (snapshot === undefined) throw new Error('there is no snapshot yet');
    return snapshot;
  }

  /** The state of a state machine that keeps it on disk, as it is now. To be called between two calls of `apply`. */
  current(index: bigint, confState: ConfState, membership: Membership): LentSnapshot {
    const { stateMachine } = this.#deps;
    if (stateMachine.appliedIndex > index) throw new Error('the log is still being read');
    return { head: this.#headOf(index, confState, membership), ...closable(stateMachine.snapshot().chunks) };
  }

  /** Keeps the log after `index` for a member that gets a snapshot, until `letGo`: without it the member would need another one. */
  hold(member: bigint, index: bigint): void {
    this.#installing.set(member, index);
  }

  letGo(member: bigint): void {
    this.#installing.delete(member);
  }

  /** The last entry that can go: up to `count` before `index` stay, as long as they have no more than `maxBytes`. */
  #cutFor(index: bigint, count: bigint, maxBytes: number): bigint {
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

  async #cut({ index, confState }: SnapshotHead): Promise<void> {
    const { log, logger, storage, store } = this.#deps;
    const last = storage.snapshot().metadata.index;
    // One from the leader may have come meanwhile.
    if (index <= last) return store.removeBefore(last);
    storage.createSnapshot(index, confState, new Uint8Array());
    let cut = this.#cutFor(index, this.#catchUp, this.#maxBytes);
    const most = Math.max(this.#maxHeldBytes, this.#snapshotBytes);
    for (const [member, from] of this.#installing) {
      if (from >= cut) continue;
      const held = this.#cutFor(index, index - from, most);
      if (held > from) {
        const limit = { peer: member.toString(16), 'snapshot-catchup-bytes': this.#maxHeldBytes };
        logger.warn('more was written than the log keeps while a member gets a snapshot: it will need another', limit);
      }
      if (held < cut) cut = held;
    }
    if (cut >= storage.firstIndex()) storage.compact(cut);
    await log.release(index);
    await store.removeBefore(index);
    logger.info('saved a snapshot and cut the log', { index, 'first-index': storage.firstIndex() });
  }
}

/** Chunks that can be let go of unread: a generator that never began has nothing to end. */
function closable(chunks: AsyncIterable<Uint8Array>): Pick<LentSnapshot, 'chunks' | 'close'> {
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
