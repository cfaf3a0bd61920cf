import { ReplicationError } from '@tikv-client/replication';
import type { PeerCalls } from '../peers/peer-calls.js';
import type { RaftDriver } from '../replication/raft-driver.js';

export interface Progress {
  readonly applied: bigint;
  /** How long the member's oldest disk operation has been in progress, in milliseconds. */
  readonly waitedMs: number;
}

/**
 * Queries the progress of other members, and reports this member's. Raft's own messages show neither whether a member
 * applies its entries nor whether its disk is stalled too.
 */
export class PeerProgress {
  readonly #driver: RaftDriver;
  readonly #calls: PeerCalls;
  readonly #inFlight = new Set<bigint>();
  readonly #latest = new Map<bigint, Progress>();

  constructor(driver: RaftDriver, calls: PeerCalls, own: () => Progress) {
    this.#driver = driver;
    this.#calls = calls;
    calls.setHandler('progress', () => encode(own()));
  }

  /** Returns a member's latest report, and requests the next one unless a request is in flight. */
  poll(id: bigint): Progress | undefined {
    if (!this.#driver.peers.isConnected(id)) this.#latest.delete(id);
    else if (!this.#inFlight.has(id)) void this.#request(id);
    return this.#latest.get(id);
  }

  forget(): void {
    this.#latest.clear();
  }

  async #request(id: bigint): Promise<void> {
    this.#inFlight.add(id);
    try {
      const call = this.#driver.calls.begin<Uint8Array>({});
      this.#calls.send(id, 'progress', new Uint8Array(), call);
      this.#latest.set(id, decode(await call.promise));
    } catch (error) {
      // Releases up to 0.6 reject the call. A leader still knows which entries such a member has written.
      const isRejected = error instanceof ReplicationError && error.code === 'peer-unreachable';
      if (isRejected) this.#latest.set(id, { applied: this.#driver.matchOf(id) ?? 0n, waitedMs: 0 });
      else this.#latest.delete(id);
    } finally {
      this.#inFlight.delete(id);
    }
  }
}

function encode({ applied, waitedMs }: Progress): Uint8Array {
  const bytes = Buffer.alloc(16);
  bytes.writeBigUInt64BE(applied, 0);
  bytes.writeDoubleBE(waitedMs, 8);
  return bytes;
}

function decode(response: Uint8Array): Progress {
  const bytes = Buffer.from(response);
  return { applied: bytes.readBigUInt64BE(0), waitedMs: bytes.readDoubleBE(8) };
}
