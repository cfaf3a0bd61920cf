import type { etcdserverpb } from '@tikv-client/etcd-proto';
import { jsonReady } from '@tikv-client/runtime';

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
  const { clusterId = 0n, memberId = 0n, revision = 0n, raftTerm = 0n } = header ?? {};
  return jsonReady({ clusterId, memberId, revision, raftTerm });
}

/** Adds the header to a result, and prepares the result for `JSON.stringify`. */
export function withHeader<T extends object>(result: T, header: ResponseHeader): WithHeader<T> {
  return Object.defineProperty(jsonReady(result), 'header', { value: header }) as WithHeader<T>;
}
