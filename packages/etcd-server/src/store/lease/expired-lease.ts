/** A leader's command to revoke an expired lease. */
export interface ExpiredLease {
  readonly ID: bigint;
  /** The term in which the leader saw it expire. The command is rejected in any other term. */
  readonly term: bigint;
}

export const ExpiredLease = {
  encode: ({ ID, term }: ExpiredLease) => ({
    finish(): Uint8Array {
      const bytes = Buffer.alloc(16);
      bytes.writeBigInt64LE(ID, 0);
      bytes.writeBigUInt64LE(term, 8);
      return bytes;
    },
  }),
  decode(bytes: Uint8Array): ExpiredLease {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    return { ID: view.getBigInt64(0, true), term: view.getBigUint64(8, true) };
  },
};
