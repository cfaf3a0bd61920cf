import type { HardState, MemoryStorage, Message, Snapshot } from '@tikv-client/raft';
import type { Clock } from '@tikv-client/runtime';
import type { LogBatch } from './log-record.js';
import type { RaftLog } from './raft-log.js';

export interface StorageWriterDeps {
  readonly log: RaftLog;
  readonly clock: Pick<Clock, 'monotonic'>;
  /** What raft reads: it gets everything once it is durable. */
  readonly storage: MemoryStorage;
  /** Replaces the state machine's state by a snapshot that is on disk. */
  readonly install: (snapshot: Snapshot) => Promise<void>;
  /** Messages that had to wait for the disk. */
  readonly deliver: (messages: readonly Message[]) => void;
  /** The disk failed. Nothing is written any more, and what waits is never confirmed. */
  readonly fail: (error: unknown) => void;
}

/** What raft asked for in one message. Without a batch its responses wait for the writes before, and cost none. */
interface Work {
  readonly message: Message;
  readonly batch: LogBatch | undefined;
}

/**
 * Raft's storage thread: writes what raft asks for, in order, and only then lets go the messages that promise it. Whatever has gathered
 * while the disk was busy is one write and one sync.
 */
export class StorageWriter {
  readonly #deps: StorageWriterDeps;
  #queue: Work[] = [];
  #running: Promise<void> | undefined;
  #failed = false;
  #writeMs = 0;
  /** The newest that is written or waits to be. */
  #hardState: HardState | undefined;
  /** A commit index that is not on disk yet. It may be lost, so it waits for the next write, or for a quiet moment. */
  #unwritten: HardState | undefined;
  #unwrittenAtTick: HardState | undefined;

  constructor(deps: StorageWriterDeps) {
    this.#deps = deps;
  }

  /** How long the last write took, in milliseconds. */
  get writeMs(): number {
    return this.#writeMs;
  }

  get isIdle(): boolean {
    return this.#running === undefined;
  }

  /** Takes a `MsgStorageAppend`. */
  push(message: Message): void {
    const batch = batchOf(message);
    const mustWrite = isPromise(batch, this.#hardState);
    if (batch.hardState !== undefined) {
      this.#hardState = batch.hardState;
      this.#unwritten = mustWrite ? undefined : batch.hardState;
    }
    if (!mustWrite && message.responses.length === 0) return;
    // Such as the answer to a leader that only tells what is committed.
    if (!mustWrite && this.isIdle && !this.#failed) return this.#deps.deliver(message.responses);
    this.#queue.push({ message, batch: mustWrite ? batch : undefined });
    this.#start();
  }

  /** To be called at intervals: writes the commit index when nothing has taken it along for that long. */
  tick(): void {
    if (this.#unwritten !== undefined && this.#unwritten === this.#unwrittenAtTick) this.#start();
    this.#unwrittenAtTick = this.#unwritten;
  }

  /** Resolves when all that was asked for is written, the commit index too. */
  async settle(): Promise<void> {
    do {
      if (this.#unwritten !== undefined) this.#start();
      await this.#running;
    } while (this.#running !== undefined || (this.#unwritten !== undefined && !this.#failed));
  }

  #start(): void {
    if (this.#failed) return;
    this.#running ??= this.#run();
  }

  async #run(): Promise<void> {
    try {
      do {
        const work = this.#queue;
        this.#queue = [];
        await this.#write(work);
      } while (this.#queue.length > 0);
    } catch (error) {
      this.#failed = true;
      this.#deps.fail(error);
    } finally {
      // In the same step as the last look at the queue: what comes right after it must start a new run.
      this.#running = undefined;
    }
  }

  async #write(work: readonly Work[]): Promise<void> {
    const { log, storage, clock, install, deliver } = this.#deps;
    const batches: LogBatch[] = [];
    for (const { batch } of work) if (batch !== undefined) batches.push(batch);
    if (this.#unwritten !== undefined && (batches.length > 0 || work.length === 0)) {
      batches.push({ entries: [], hardState: this.#unwritten });
      this.#unwritten = undefined;
    }
    if (batches.length > 0) {
      const begunAt = clock.monotonic();
      await log.append(batches);
      this.#writeMs = clock.monotonic() - begunAt;
    }
    for (const { message } of work) {
      const { snapshot, entries } = message;
      if (snapshot !== undefined) {
        await install(snapshot);
        storage.applySnapshot(snapshot);
      }
      storage.append(entries);
    }
    for (const { message } of work) if (message.responses.length > 0) deliver(message.responses);
  }
}

/** Whether a batch has anything that others are told of: entries, a snapshot, a term or a vote. */
function isPromise({ installed, entries, hardState }: LogBatch, known: HardState | undefined): boolean {
  if (installed !== undefined || entries.length > 0) return true;
  return hardState !== undefined && (hardState.term !== known?.term || hardState.vote !== known.vote);
}

function batchOf({ snapshot, entries, term, vote, commit }: Message): LogBatch {
  return {
    installed: snapshot?.metadata,
    entries,
    hardState: term === 0n ? undefined : { term, vote, commit },
  };
}
