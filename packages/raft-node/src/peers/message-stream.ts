import type { Message } from '@tikv-client/raft';
import { handOver } from '@tikv-client/transport';
import type { Channel, ClientStream, Metadata, Status } from '@tikv-client/transport';
import { encodeMessages, peerPaths } from './peer-protocol.js';

export interface MessageStreamEvents {
  /** The peer accepted the stream, and sent this metadata. */
  readonly onAccepted: (metadata: Metadata) => void;
  /** The queue has become empty. */
  readonly onDrain: () => void;
  /** The stream broke, or was never established. Not called after `cancel`. */
  readonly onEnd: (status: Status) => void;
}

/**
 * A batch takes no more messages once it has this many bytes, so that the batches for a follower that is catching up
 * stay within its gRPC message size limit.
 */
const maxBatchBytes = 1024 * 1024;
/** The memory that a queued batch takes besides its bytes. */
const batchOverheadBytes = 256;

/** One stream of Raft messages to a peer, with a queue for the batches that its connection cannot take yet. */
export class MessageStream {
  readonly #stream: ClientStream;
  readonly #maxQueuedBytes: number;
  readonly #events: MessageStreamEvents;
  readonly #queue: Uint8Array[] = [];
  #queuedBytes = 0;
  #isBlocked = false;
  #isAccepted = false;
  #isClosed = false;

  constructor(channel: Channel, metadata: Metadata, maxQueuedBytes: number, events: MessageStreamEvents) {
    this.#maxQueuedBytes = maxQueuedBytes;
    this.#events = events;
    const onMetadata = (received: Metadata): void => {
      if (this.#isClosed) return;
      this.#isAccepted = true;
      events.onAccepted(received);
    };
    this.#stream = channel.stream(
      peerPaths.messages,
      { deadline: Infinity, metadata, onMetadata },
      {
        // The peer sends only keepalives.
        onMessage: () => undefined,
        onDrain: () => this.#drain(),
        onEnd: (status) => {
          if (this.#isClosed) return;
          this.#isClosed = true;
          events.onEnd(status);
        },
      },
    );
  }

  get isAccepted(): boolean {
    return this.#isAccepted;
  }

  get queuedBytes(): number {
    return this.#queuedBytes;
  }

  /** Sends messages in order. Returns false if the queue was full and some of them were dropped. */
  send(messages: readonly Message[]): boolean {
    for (let start = 0, end = 0; start < messages.length; start = end) {
      if (this.#queuedBytes > this.#maxQueuedBytes) return false;
      end = endOfBatch(messages, start);
      const batch = encodeMessages(end - start === messages.length ? messages : messages.slice(start, end));
      if (this.#isBlocked) {
        // A small batch is a view of Node's buffer pool, and would keep the whole pool in memory.
        this.#queue.push(batch.length < batch.buffer.byteLength ? new Uint8Array(batch) : batch);
        this.#queuedBytes += batch.length + batchOverheadBytes;
      } else {
        this.#isBlocked = !this.#stream.send(handOver(batch));
      }
    }
    return true;
  }

  cancel(): void {
    this.#isClosed = true;
    this.#stream.cancel();
  }

  #drain(): void {
    if (this.#isClosed) return;
    this.#isBlocked = false;
    let sent = 0;
    for (; !this.#isBlocked && sent < this.#queue.length; sent++) {
      const batch = this.#queue[sent]!;
      this.#queuedBytes -= batch.length + batchOverheadBytes;
      this.#isBlocked = !this.#stream.send(handOver(batch));
    }
    this.#queue.splice(0, sent);
    if (!this.#isBlocked && this.#isAccepted) this.#events.onDrain();
  }
}

/** The end of the batch that starts with the message at `start`. */
function endOfBatch(messages: readonly Message[], start: number): number {
  let end = start;
  for (let bytes = 0; end < messages.length && bytes < maxBatchBytes; end += 1) {
    for (const { data } of messages[end]!.entries) bytes += data.length;
  }
  return end;
}
