import type { Command } from '@tikv-client/kvproto';

/**
 * Maps the keys of requests and responses to and from a keyspace. It handles only traffic to stores: the region cache
 * works with user keys, which its loader maps for PD.
 */
export interface RequestCodec {
  /** `kvrpcpb.Context.keyspace_id`; undefined leaves it out. */
  readonly keyspaceId: number | undefined;
  /** Returns a copy with encoded keys. The request is unchanged, so that it can be retried. */
  mapRequest<Req, Res>(command: Command<Req, Res>, request: Req): Req;
  /** Returns the response with user keys, including those in region errors. */
  mapResponse<Req, Res>(command: Command<Req, Res>, response: Res): Res;
}
