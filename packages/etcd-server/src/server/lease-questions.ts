/** What a member asks the leader about a lease: only the leader knows its time. */
export interface LeaseQuestion {
  readonly kind: 'renew' | 'timeToLive';
  readonly id: bigint;
}

export interface LeaseAnswer {
  /** False: there is no such lease. */
  readonly known: boolean;
  /** Seconds left. */
  readonly ttl: bigint;
  /** Seconds granted. */
  readonly granted: bigint;
}

/** Members may run different releases: the first byte is the version of the form. */
const version = 1;

export const leaseQuestions = {
  encode({ kind, id }: LeaseQuestion): Uint8Array {
    const bytes = Buffer.alloc(10);
    bytes[0] = version;
    bytes[1] = kind === 'renew' ? 0 : 1;
    bytes.writeBigInt64LE(id, 2);
    return bytes;
  },
  decode(bytes: Uint8Array): LeaseQuestion {
    if (bytes[0] !== version || bytes.length < 10)
      throw new Error(`unsupported lease request type ${bytes[0]} from a peer`);
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    return { kind: bytes[1] === 0 ? 'renew' : 'timeToLive', id: view.getBigInt64(2, true) };
  },
};

/** Undefined: who was asked does not lead. */
export const leaseAnswers = {
  encode(answer: LeaseAnswer | undefined): Uint8Array {
    if (answer === undefined) return Uint8Array.of(version);
    const bytes = Buffer.alloc(18);
    bytes[0] = version;
    bytes[1] = answer.known ? 1 : 0;
    bytes.writeBigInt64LE(answer.ttl, 2);
    bytes.writeBigInt64LE(answer.granted, 10);
    return bytes;
  },
  decode(bytes: Uint8Array): LeaseAnswer | undefined {
    if (bytes[0] !== version || bytes.length < 18) return undefined;
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    return { known: bytes[1] === 1, ttl: view.getBigInt64(2, true), granted: view.getBigInt64(10, true) };
  },
};
