/** What a leader notes of leases that nobody renews, so that the next one need not begin anew. */
export interface LeaseTimes {
  /** The term it was seen in; in any other one it is void: leases may have been renewed since. */
  readonly term: bigint;
  readonly checkpoints: readonly LeaseTime[];
}

export interface LeaseTime {
  readonly ID: bigint;
  /** Seconds; 0 for all of them. */
  readonly remainingTTL: bigint;
}

const headBytes = 8;
const timeBytes = 16;

export const LeaseTimes = {
  encode: ({ term, checkpoints }: LeaseTimes) => ({
    finish(): Uint8Array {
      const bytes = Buffer.alloc(headBytes + checkpoints.length * timeBytes);
      bytes.writeBigUInt64LE(term, 0);
      for (const [place, { ID, remainingTTL }] of checkpoints.entries()) {
        bytes.writeBigInt64LE(ID, headBytes + place * timeBytes);
        bytes.writeBigInt64LE(remainingTTL, headBytes + place * timeBytes + 8);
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
