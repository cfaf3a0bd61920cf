/** A lease request that a member forwards to the leader, which alone knows the expiry times. */
export interface LeaseRequest {
  readonly kind: 'renew' | 'timeToLive';
  readonly id: bigint;
}

export interface LeaseResponse {
  /** Whether the lease exists. */
  readonly known: boolean;
  /** The remaining TTL, in seconds. */
  readonly ttl: bigint;
  /** The granted TTL, in seconds. */
  readonly granted: bigint;
}

/** The format version in the first byte. Members may run different releases. */
const version = 1;

export const leaseRequests = {
  encode({ kind, id }: LeaseRequest): Uint8Array {
    const bytes = Buffer.alloc(10);
    bytes[0] = version;
    bytes[1] = kind === 'renew' ? 0 : 1;
    bytes.writeBigInt64LE(id, 2);
    return bytes;
  },
  decode(bytes: Uint8Array): LeaseRequest {
    if (bytes[0] !== version || bytes.length < 10)
      throw new Error(`unsupported lease request type ${bytes[0]} from a peer`);
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    return { kind: bytes[1] === 0 ? 'renew' : 'timeToLive', id: view.getBigInt64(2, true) };
  },
};

/** The codec of responses. `undefined` means that the responding member is not the leader. */
export const leaseResponses = {
  encode(response: LeaseResponse | undefined): Uint8Array {
    if (response === undefined) return Uint8Array.of(version);
    const bytes = Buffer.alloc(18);
    bytes[0] = version;
    bytes[1] = response.known ? 1 : 0;
    bytes.writeBigInt64LE(response.ttl, 2);
    bytes.writeBigInt64LE(response.granted, 10);
    return bytes;
  },
  decode(bytes: Uint8Array): LeaseResponse | undefined {
    if (bytes[0] !== version || bytes.length < 18) return undefined;
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    return { known: bytes[1] === 1, ttl: view.getBigInt64(2, true), granted: view.getBigInt64(10, true) };
  },
};
