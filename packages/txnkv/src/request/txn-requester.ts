import type { RegionRequester, StoreFeatures } from '@tikv-client/region-request';

/** The part of a `RegionRequester` that transactions use. */
export interface TxnRequester extends Pick<RegionRequester, 'send' | 'start' | 'sendToRegion' | 'sendShards'> {
  readonly noting?: RegionRequester['noting'] | undefined;
  /** Without it, nothing checks that requests carry only timestamps that PD has issued. */
  readonly gated?: RegionRequester['gated'] | undefined;
  /**
   * The features of the stores. Without it, they are taken to have only those of the oldest supported release. A wrapper
   * of a `RegionRequester` passes that requester's `features` on.
   */
  readonly features?: StoreFeatures | undefined;
  readonly cache: Pick<RegionRequester['cache'], 'tryLocate' | 'locateKey' | 'closing'>;
}
