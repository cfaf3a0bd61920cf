import type { JointConfig } from '../quorum/joint.js';
import { jointCommittedIndex } from '../quorum/joint.js';
import type { Message } from '../raftpb/messages.js';
import { noBytes } from '@tikv-client/wire';

export interface ReadRequest {
  readonly request: Message;
  /** The commit index when the request arrived. The reader must wait until it is applied. */
  readonly index: bigint;
}

/**
 * Reads that wait for a quorum to confirm this node's leadership. Each read has a sequence number. A heartbeat carries
 * the newest one, and its response confirms all reads up to that number.
 */
export class ReadOnly {
  #waiting: ReadRequest[] = [];
  #confirmed = 0n;
  readonly #acks = new Map<bigint, bigint>();

  add(request: Message, committed: bigint): void {
    this.#waiting.push({ request, index: committed });
  }

  /** Returns the context for a heartbeat, which is empty if no read is waiting. */
  heartbeatContext(): Uint8Array {
    if (this.#waiting.length === 0) return noBytes;
    const context = new Uint8Array(8);
    new DataView(context.buffer).setBigUint64(0, this.#confirmed + BigInt(this.#waiting.length), true);
    return context;
  }

  acknowledge(from: bigint, context: Uint8Array): void {
    if (context.length < 8) return;
    const position = new DataView(context.buffer, context.byteOffset, 8).getBigUint64(0, true);
    const before = this.#acks.get(from);
    if (before === undefined || before < position) this.#acks.set(from, position);
  }

  /** Removes and returns the reads that a quorum has confirmed. */
  advance(voters: JointConfig): ReadRequest[] {
    const confirmed = jointCommittedIndex(voters, (id) => this.#acks.get(id));
    if (confirmed <= this.#confirmed) return [];
    const ready = this.#waiting.splice(0, Number(confirmed - this.#confirmed));
    this.#confirmed = confirmed;
    return ready;
  }
}
