import type { kvrpcpb } from '@tikv-client/kvproto';
import type { RpcInterceptor } from '@tikv-client/region-request';

type ReadRequest = Pick<kvrpcpb.GetRequest, 'context' | 'version'>;
type ReadResponse = Pick<kvrpcpb.GetResponse, 'regionError'>;

/**
 * Keeps stale reads repeatable. From TiKV 7.5 on, a leader serves a stale read above its safe timestamp without raising
 * `max_ts`, so a delayed one-phase or async commit could land below the snapshot. Choosing a follower does not avoid
 * that, because the client cannot know whether the follower has become leader.
 *
 * A store therefore gets a stale read only once its `max_ts` is known to have reached the read's timestamp. Otherwise
 * the read is first sent as an ordinary read for region 0, which does not exist. A store raises `max_ts` before it
 * looks for the region, and needs no other store for that. This extra request carries the client's newest timestamp, so
 * that it also covers later snapshots.
 */
export function staleReadGuard(timestamps: { readonly latest: bigint }): RpcInterceptor {
  const raised = new Map<bigint, bigint>();
  return {
    name: 'stale-read-guard',
    async intercept(call, next) {
      const read = call.request as ReadRequest;
      const { storeId } = call.target;
      if (read.context?.staleRead !== true || read.version <= (raised.get(storeId) ?? 0n)) return next(call);
      const version = timestamps.latest;
      const request = { ...read, version, context: { ...read.context, staleRead: false, regionId: 0n } };
      const response = (await next({ ...call, request })) as ReadResponse;
      // Only `regionNotFound` shows that `max_ts` was raised. With another error, such as a busy store, the store has
      // not looked at the timestamp.
      if (response.regionError !== undefined && response.regionError.regionNotFound === undefined) return response;
      raised.set(storeId, version);
      return next(call);
    },
  };
}
