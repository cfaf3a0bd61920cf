import type { etcdserverpb } from '@tikv-client/etcd-proto';

/** The header of an etcd response. A field that the server omitted is 0. */
export interface ResponseHeader {
  /** The ID of the cluster that responded. */
  readonly clusterId: bigint;
  /** The ID of the member that responded. */
  readonly memberId: bigint;
  /** The store's revision at the time of the response. */
  readonly revision: bigint;
  /** The member's Raft term. */
  readonly raftTerm: bigint;
}

/** A result together with the header of its response. */
export type WithHeader<Result> = Result & {
  /** The response's header. It is not enumerable, so `JSON.stringify`, spreading and deep comparisons omit it. */
  readonly header: ResponseHeader;
};

/** Converts the header of a decoded message. */
export function headerOf({ header }: { readonly header: etcdserverpb.ResponseHeader | undefined }): ResponseHeader {
  return new Header(header);
}

/**
 * Adds the header to a result, and makes `JSON.stringify` write the result's bigints as strings. Objects inside the
 * result need their own `toJSON`: unlike `jsonReady`, this does not search for them, because every call passes here.
 */
export function withHeader<T extends object>(result: T, header: ResponseHeader): WithHeader<T> {
  Object.defineProperty(result, 'toJSON', hiddenToJson);
  return Object.defineProperty(result, 'header', { value: header }) as WithHeader<T>;
}

/** A class, because inheriting `toJSON` is much cheaper than defining it on each header. */
class Header implements ResponseHeader {
  readonly clusterId: bigint;
  readonly memberId: bigint;
  readonly revision: bigint;
  readonly raftTerm: bigint;

  constructor(header: etcdserverpb.ResponseHeader | undefined) {
    this.clusterId = header?.clusterId ?? 0n;
    this.memberId = header?.memberId ?? 0n;
    this.revision = header?.revision ?? 0n;
    this.raftTerm = header?.raftTerm ?? 0n;
  }

  toJSON(): object {
    return bigintsAsStrings(this);
  }
}

const hiddenToJson: PropertyDescriptor = {
  configurable: true,
  value(this: object): object {
    return bigintsAsStrings(this);
  },
};

function bigintsAsStrings(fields: object): object {
  const entries: [string, unknown][] = Object.entries(fields);
  return Object.fromEntries(entries.map(([name, value]) => [name, typeof value === 'bigint' ? String(value) : value]));
}
