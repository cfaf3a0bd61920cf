import { EntryType } from '@tikv-client/raft';
import type { Entry } from '@tikv-client/raft';

/*
 * What the log holds for each proposal: who waits for it, and the bytes that were proposed. A session is one start of one member, so no
 * member takes another's proposal, or one from before its restart, for its own.
 *
 *   u8 what it is for | u32 u32 session | u32 number within the session | data
 */

export type ProposalKind = 'state-machine' | 'attributes';

const kinds: readonly ProposalKind[] = ['state-machine', 'attributes'];
const headBytes = 13;
const slabBytes = 16 * 1024;

/** Marks the proposals of one start of one member. */
export class Session {
  readonly #high: number;
  readonly #low: number;
  #slab = Buffer.alloc(0);
  #slabUsed = 0;

  constructor(random: { below(bound: number): number }) {
    this.#high = random.below(2 ** 32);
    this.#low = random.below(2 ** 32);
  }

  /** An entry as raft takes proposals. `data` is copied. */
  propose(kind: ProposalKind, request: number, data: Uint8Array): Entry {
    const bytes = this.#allocate(headBytes + data.length);
    bytes[0] = kinds.indexOf(kind);
    bytes.writeUInt32LE(this.#high, 1);
    bytes.writeUInt32LE(this.#low, 5);
    bytes.writeUInt32LE(request, 9);
    bytes.set(data, headBytes);
    return { type: EntryType.EntryNormal, term: 0n, index: 0n, data: bytes };
  }

  /** The number of the request that waits for a committed proposal, or -1 when nobody here does. */
  requestOf(data: Uint8Array): number {
    return readU32(data, 1) === this.#high && readU32(data, 5) === this.#low ? readU32(data, 9) : -1;
  }

  /** The same for changes of members, which name their requests in text. */
  nameOf(request: number): string {
    return `${this.#high.toString(16)}-${this.#low.toString(16)}-${request}`;
  }

  /** Entries stay in memory for long. In Node's shared pool each would keep short-lived buffers alive with it. */
  #allocate(bytes: number): Buffer {
    if (bytes > slabBytes / 4) return Buffer.allocUnsafeSlow(bytes);
    if (this.#slabUsed + bytes > this.#slab.length) {
      this.#slab = Buffer.allocUnsafeSlow(slabBytes);
      this.#slabUsed = 0;
    }
    this.#slabUsed += bytes;
    return this.#slab.subarray(this.#slabUsed - bytes, this.#slabUsed);
  }
}

/** What a committed proposal is for. */
export function kindOf(data: Uint8Array): ProposalKind {
  const kind = kinds[data[0]!];
  if (kind === undefined) throw new RangeError(`a proposal of kind ${data[0]} in the log: a later version wrote it`);
  return kind;
}

/** What was proposed, as a view. */
export function payloadOf(data: Uint8Array): Uint8Array {
  return data.subarray(headBytes);
}

function readU32(bytes: Uint8Array, at: number): number {
  return (bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)) >>> 0;
}
