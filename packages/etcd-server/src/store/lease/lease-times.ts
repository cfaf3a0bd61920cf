/** A checkpoint of the remaining TTLs of leases, so that the next leader need not restart them. */
export interface LeaseTimes {
  /** The term in which it was taken. It is rejected in any other term, because leases may have been renewed since. */
  readonly term: bigint;
  readonly checkpoints: readonly LeaseTime[];
}

export interface LeaseTime {
  readonly ID: bigint;
  /** The remaining TTL in seconds. 0 means the full TTL. */
  readonly remainingTTL: bigint;
}

const headBytes = 8;
const timeBytes = 16;

export const LeaseTimes = {
  encode: ({ term, checkpoints }: LeaseTimes) => ({
    finish(): Uint8Array {
      const bytes = Buffer.alloc(headBytes + checkpoints.length * timeBytes);
      bytes.writeBigUInt64LE(term, 0);
      for (const [index, { ID, remainingTTL }] of checkpoints.entries()) {
        bytes.writeBigInt64LE(ID, headBytes + index * timeBytes);
        bytes.writeBigInt64LE(remainingTTL, headBytes + index * timeBytes + 8);
      }
      return bytes;
    },
  }),
  decode(bytes: Uint8Array): LeaseTimes {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    const checkpoints: LeaseTime[] = [];
    for (let at = headBytes; at < bytes.length; at += timeBytes) {
      checkpoints.push({ ID: view.getBigInt64(at, true), remainingTTL: view.getBigInt64(at + 8, true) });
    }
    return { term: view.getBigUint64(0, true), checkpoints };
  },
};
