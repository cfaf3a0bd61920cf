import type { errorpb, kvrpcpb } from '@tikv-client/kvproto';
import type { Region } from '@tikv-client/region-cache';

/** A request to a region, which always has a context. */
export interface RegionRequest {
  context?: kvrpcpb.Context | undefined;
}

/** A response from a region, which may be a region error. */
export interface RegionResponse {
  readonly regionError?: errorpb.Error | undefined;
}

/**
 * A request, or a function that builds it once the region is known. `items` is how many of `SendOptions.items` to
 * request.
 */
export type RequestFor<Req> = Req | ((region: Region, items: number) => Req);

/**
 * Builds the request of one attempt. The first attempt (`isFirst`) reuses the given object, because nothing else
 * references it yet.
 */
export function requestWith<Req extends RegionRequest>(
  given: RequestFor<Req>,
  context: kvrpcpb.Context,
  isFirst: boolean,
  region: Region,
  items: number,
): Req {
  // Copy the request, because an earlier attempt may still be queued for sending, and interceptors may hold it.
  if (typeof given !== 'function' && !isFirst) return { ...given, context };
  const request = typeof given === 'function' ? given(region, items) : given;
  request.context = context;
  return request;
}

/**
 * Converts a response to the call's result. An exception fails the call. `items` is the number of values that were
 * requested.
 */
export type ReadResponse<Res, T> = (response: Res, region: Region, items: number) => T;

/**
 * The result of `sendToRegion` when the region has changed. The cache has been updated, and the caller must group its
 * keys again.
 */
export const regroup: unique symbol = Symbol('regroup');
/** The type of `regroup`. */
export type Regroup = typeof regroup;
