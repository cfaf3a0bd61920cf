import { EntryType } from '@tikv-client/raft';
import type { Entry } from '@tikv-client/raft';
import { EntrySlab } from './entry-slab.js';

/*
 * The data of a proposal's log entry. The header identifies the call that waits for it. A session is one run of one
 * member, so a member never mistakes another member's proposal, or one from before its restart, for its own.
 *
 *   u8 kind | u32 u32 session | u32 request number within the session | payload
 */

export type ProposalKind = 'state-machine' | 'attributes';

const kinds: readonly ProposalKind[] = ['state-machine', 'attributes'];
const headerBytes = 13;

/** Encodes and recognizes the proposals of one run of one member. */
export class Session {
  readonly #high: number;
  readonly #low: number;
  readonly #slab = new EntrySlab();

  constructor(random: { below(bound: number): number }) {
    this.#high = random.below(2 ** 32);
    this.#low = random.below(2 ** 32);
  }

  /** Returns the entry to propose. `payload` is copied. */
  encode(kind: ProposalKind, request: number, payload: Uint8Array): Entry {
    const bytes = this.#slab.allocate(headerBytes + payload.length);
    bytes[0] = kinds.indexOf(kind);
    bytes.writeUInt32LE(this.#high, 1);
    bytes.writeUInt32LE(this.#low, 5);
    bytes.writeUInt32LE(request, 9);
    bytes.set(payload, headerBytes);
    return { type: EntryType.EntryNormal, term: 0n, index: 0n, data: bytes };
  }

  /** Returns the request number of a committed proposal, or -1 if it belongs to another session. */
  requestOf(data: Uint8Array): number {
    return readU32(data, 1) === this.#high && readU32(data, 5) === this.#low ? readU32(data, 9) : -1;
  }

  /** Returns the session and request number as text, which is how membership changes carry them. */
  nameOf(request: number): string {
    return `${this.#high.toString(16)}-${this.#low.toString(16)}-${request}`;
  }
}

/** Returns the kind of a committed proposal. */
export function kindOf(data: Uint8Array): ProposalKind {
  const kind = kinds[data[0]!];
  if (kind === undefined) throw new RangeError(`a proposal of kind ${data[0]} in the log: a later version wrote it`);
  return kind;
}

/** Returns the bytes that were proposed, as a view. */
export function payloadOf(data: Uint8Array): Uint8Array {
  return data.subarray(headerBytes);
}

function readU32(bytes: Uint8Array, at: number): number {
  return (bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)) >>> 0;
}
