import type { RegionRequester } from '@tikv-client/region-request';

/** The part of a `RegionRequester` that transactions use. */
export interface TxnRequester extends Pick<RegionRequester, 'send' | 'start' | 'sendToRegion' | 'sendShards'> {
  readonly noting?: RegionRequester['noting'] | undefined;
  /** Without it, nothing checks that requests carry only timestamps that PD has issued. */
  readonly gated?: RegionRequester['gated'] | undefined;
  readonly cache: Pick<RegionRequester['cache'], 'tryLocate' | 'locateKey' | 'closing'>;
}
