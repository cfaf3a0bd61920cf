import { createKeyspaceCodec } from '@tikv-client/codec';
import type { KeyMode } from '@tikv-client/codec';
import { kvrpcpb } from '@tikv-client/kvproto';
import { createRegionCache } from '@tikv-client/region-cache';
import type { RegionCache, RegionCacheDeps, RegionCacheOptions, RegionLoader } from '@tikv-client/region-cache';
import { codecLoader, createRegionRequester, createRequestCodec } from '@tikv-client/region-request';
import type { RegionRequester, RegionRequesterDeps, RegionRequesterOptions } from '@tikv-client/region-request';
import type { CallLimits } from '@tikv-client/runtime';
import type { ApiVersion } from '../options.js';

/** The requester and region cache for raw or for transactional data. */
export interface ModeRequester {
  readonly cache: RegionCache;
  readonly requester: RegionRequester;
  /** Loads regions, with their boundaries as user keys. */
  readonly loader: RegionLoader;
}

/** The components from which a `ModeRequester` is built. */
export interface ModeParts {
  readonly apiVersion: ApiVersion;
  /** The keyspace id, under API v2. */
  readonly keyspaceId: number | undefined;
  readonly regionCache: RegionCacheOptions;
  readonly requester: Omit<RegionRequesterOptions, 'apiVersion'>;
  readonly cacheDeps: RegionCacheDeps;
  readonly requesterDeps: Omit<RegionRequesterDeps, 'cache' | 'codec'>;
  /** Called with the name of each request's command. */
  readonly onRequest?: ((mode: KeyMode, command: string) => void) | undefined;
  /** Set if no store confirmed the API version when the client connected. It rejects for a wrong version. */
  readonly confirmApiVersion?: ((limits: CallLimits) => Promise<void>) | undefined;
}

/**
 * Creates the requester for raw or transactional data. Raw keys under API v1 need no codec. Transactional regions have
 * encoded boundaries, and under API v2 every key has a keyspace prefix.
 */
export function createModeRequester(mode: KeyMode, parts: ModeParts): ModeRequester {
  const { apiVersion, keyspaceId, cacheDeps, requesterDeps } = parts;
  const onRequest = parts.onRequest?.bind(undefined, mode);
  const v2 = apiVersion === 'v2';
  const codec = v2
    ? createKeyspaceCodec({ apiVersion, mode, keyspaceId })
    : mode === 'txn'
      ? createKeyspaceCodec({ apiVersion, mode })
      : undefined;
  const loader = codec === undefined ? cacheDeps.loader : codecLoader(cacheDeps.loader, codec);
  const cache = createRegionCache(parts.regionCache, { ...cacheDeps, loader });
  const requester = createRegionRequester(
    { ...parts.requester, apiVersion: v2 ? kvrpcpb.APIVersion.V2 : kvrpcpb.APIVersion.V1 },
    { ...requesterDeps, cache, onRequest, codec: codec === undefined ? undefined : createRequestCodec(codec) },
  );
  return { cache, requester, loader };
}
