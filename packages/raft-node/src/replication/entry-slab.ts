import { MessageType } from '@tikv-client/raft';
import type { Message } from '@tikv-client/raft';

const slabBytes = 16 * 1024;

/**
 * Allocates the data of log entries, which are long-lived. In Node's shared buffer pool, each entry would retain a whole
 * pool block that otherwise holds only short-lived buffers.
 */
export class EntrySlab {
  #slab = Buffer.alloc(0);
  #used = 0;

  /** Returns uninitialized memory. */
  allocate(bytes: number): Buffer {
    if (bytes > slabBytes / 4) return Buffer.allocUnsafeSlow(bytes);
    if (this.#used + bytes > this.#slab.length) {
      this.#slab = Buffer.allocUnsafeSlow(slabBytes);
      this.#used = 0;
    }
    this.#used += bytes;
    return this.#slab.subarray(this.#used - bytes, this.#used);
  }

  /** Returns `message` with copies of its log entries, if `batch`, from which it was decoded, is part of a larger buffer. */
  adopt(message: Message, batch: Uint8Array): Message {
    const hasLogEntries = message.type === MessageType.MsgApp || message.type === MessageType.MsgProp;
    if (!hasLogEntries || message.entries.length === 0 || batch.length === batch.buffer.byteLength) return message;
    const entries = message.entries.map((entry) => {
      const data = this.allocate(entry.data.length);
      data.set(entry.data);
      return { ...entry, data };
    });
    return { ...message, entries };
  }
}
