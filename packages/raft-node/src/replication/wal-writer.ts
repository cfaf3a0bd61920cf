import type { HardState, MemoryStorage, Message } from '@tikv-client/raft';
import type { LogBatch } from '../log/log-record.js';
import type { RaftLog } from '../log/raft-log.js';
import type { SnapshotExchange } from './snapshot-exchange.js';

/** The part of `RaftDriver` that this file uses. */
export interface WalWriterDriver {
  readonly snapshots: Pick<SnapshotExchange, 'install'>;
  route(messages: readonly Message[]): void;
  fail(reason: unknown): void;
}

/** One `MsgStorageAppend`. Without a batch it writes nothing, and its responses only wait for earlier writes. */
interface Work {
  readonly message: Message;
  readonly batch: LogBatch | undefined;
}

/**
 * Once the queue is this long, a message that writes nothing replaces the last queued message if that writes nothing
 * either. Otherwise a stalled disk would let the queue grow without bound, because a follower acknowledges an empty
 * append after every heartbeat. Raft tolerates the loss of the replaced responses.
 */
const maxQueuedResponses = 1_024;

/**
 * Raft's append thread. It writes entries and hard state to the write-ahead log in order, and releases the attached
 * responses once they are durable. Everything that is queued during one write shares the next write and its sync.
 *
 * After a disk failure it writes nothing more, and the queued responses are never sent.
 */
export class WalWriter {
  readonly #driver: WalWriterDriver;
  readonly #log: Pick<RaftLog, 'append'>;
  /** The log that Raft reads. Entries are added to it once they are durable. */
  readonly #storage: MemoryStorage;
  #queue: Work[] = [];
  #running: Promise<void> | undefined;
  #hasFailed = false;
  /** The newest hard state that is written or queued. */
  #hardState: HardState | undefined;
  /** A commit index that is not on disk yet. Losing it is harmless, so it waits for the next write or an idle tick. */
  #unwritten: HardState | undefined;
  #unwrittenAtTick: HardState | undefined;

  constructor(driver: WalWriterDriver, log: Pick<RaftLog, 'append'>, storage: MemoryStorage) {
    this.#driver = driver;
    this.#log = log;
    this.#storage = storage;
  }

  /** Takes a `MsgStorageAppend`. */
  push(message: Message): void {
    const batch = batchOf(message);
    const needsWrite = mustSync(batch, this.#hardState);
    if (batch.hardState !== undefined) {
      this.#hardState = batch.hardState;
      this.#unwritten = needsWrite ? undefined : batch.hardState;
    }
    if (!needsWrite && message.responses.length === 0) return;
    // With nothing to write and no write in progress, the responses can be sent now. An example is the acknowledgement
    // of an append that only advances the commit index.
    if (!needsWrite && this.#running === undefined && !this.#hasFailed) return this.#driver.route(message.responses);
    if (!needsWrite && this.#queue.length >= maxQueuedResponses && this.#queue.at(-1)!.batch === undefined)
      this.#queue.pop();
    this.#queue.push({ message, batch: needsWrite ? batch : undefined });
    this.#start();
  }

  /** Writes the commit index if no write has carried it for a whole tick. */
  tick(): void {
    if (this.#unwritten !== undefined && this.#unwritten === this.#unwrittenAtTick) this.#start();
    this.#unwrittenAtTick = this.#unwritten;
  }

  /** Resolves when the queue and the commit index have been written. */
  async drain(): Promise<void> {
    do {
      if (this.#unwritten !== undefined) this.#start();
      await this.#running;
    } while (this.#running !== undefined || (this.#unwritten !== undefined && !this.#hasFailed));
  }

  #start(): void {
    if (this.#hasFailed) return;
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
      this.#hasFailed = true;
      this.#driver.fail(error);
    } finally {
      // No await may come between the last check of the queue and this, or a push in between would be stranded.
      this.#running = undefined;
    }
  }

  async #write(work: readonly Work[]): Promise<void> {
    const batches: LogBatch[] = [];
    for (const { batch } of work) if (batch !== undefined) batches.push(batch);
    if (this.#unwritten !== undefined && (batches.length > 0 || work.length === 0)) {
      batches.push({ entries: [], hardState: this.#unwritten });
      this.#unwritten = undefined;
    }
    if (batches.length > 0) await this.#log.append(batches);
    for (const { message } of work) {
      const { snapshot, entries } = message;
      if (snapshot !== undefined) {
        await this.#driver.snapshots.install(snapshot);
        this.#storage.applySnapshot(snapshot);
      }
      this.#storage.append(entries);
    }
    for (const { message } of work) if (message.responses.length > 0) this.#driver.route(message.responses);
  }
}

/** Whether a batch has anything that other members will rely on: entries, a snapshot, a new term or a vote. */
function mustSync({ installed, entries, hardState }: LogBatch, previous: HardState | undefined): boolean {
  if (installed !== undefined || entries.length > 0) return true;
  return hardState !== undefined && (hardState.term !== previous?.term || hardState.vote !== previous.vote);
}

function batchOf({ snapshot, entries, term, vote, commit }: Message): LogBatch {
  return {
    installed: snapshot?.metadata,
    entries,
    hardState: term === 0n ? undefined : { term, vote, commit },
  };
}
