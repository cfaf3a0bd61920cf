import type { HttpGet } from '@tikv-client/connection';
import { commands } from '@tikv-client/kvproto';
import type { metapb } from '@tikv-client/kvproto';
import type { PdClient } from '@tikv-client/pd-client';
import { storeEngine } from '@tikv-client/region-cache';
import type { StoreRpc } from '@tikv-client/rpc';
import { runWithin } from '@tikv-client/runtime';
import type { CallLimits, Clock } from '@tikv-client/runtime';
import type { SafeTimestampSource, SafeTimestampStore } from '@tikv-client/txnkv';
import { parseMinResolvedTs } from './min-resolved-ts.js';
import type { MinResolvedTs } from './min-resolved-ts.js';

export interface SafeTsParts {
  readonly pd: Pick<PdClient, 'members' | 'getAllStores'>;
  readonly rpc: Pick<StoreRpc, 'send'>;
  /** If `undefined`, PD's HTTP API is not used. */
  readonly http: HttpGet | undefined;
  readonly clock: Clock;
}

const path = '/pd/api/v1/min-resolved-ts';
/** Maximum timeout of a query to PD's HTTP API. */
const maxTimeoutMs = 30_000;
const noKey = new Uint8Array(0);

/** Gets safe timestamps from PD's HTTP API and from the stores. */
export function safeTsSource(parts: SafeTsParts): SafeTimestampSource {
  return {
    ofCluster: async (limits) => (await queryPd(parts, path, limits)).minimum,
    ofStores: async (ids, limits) => (await queryPd(parts, `${path}?scope=${ids.join(',')}`, limits)).stores,
    stores: async ({ deadline, signal }) =>
      (await parts.pd.getAllStores({ deadline, signal }))
        .filter((store) => storeEngine(store) !== 'tiflash_compute')
        .map((store) => safeTsStore(parts, store)),
  };
}

function safeTsStore({ rpc }: SafeTsParts, { id, address, peerAddress, labels }: metapb.Store): SafeTimestampStore {
  const label = (name: string): string | undefined => labels.find(({ key }) => key === name)?.value;
  // TiFlash serves this request on its peer address, not its client address.
  const at = storeEngine({ labels }) === 'tiflash' && peerAddress !== '' ? peerAddress : address;
  return {
    id,
    zone: label('zone'),
    safeTs: async ({ deadline, signal }) =>
      new Promise((resolve, reject) => {
        const request = { keyRange: { startKey: noKey, endKey: noKey } };
        rpc.send(at, commands.GetStoreSafeTS, request, { deadline, signal }, (error, response) => {
          if (response === undefined) reject(error ?? new Error('no response'));
          else resolve(response.safeTs);
        });
      }),
  };
}

/** Queries the leader, and then the other members, until one responds. */
async function queryPd({ pd, http, clock }: SafeTsParts, target: string, limits: CallLimits): Promise<MinResolvedTs> {
  if (http === undefined) throw new Error('no HTTP client');
  const { deadline, signal } = limits;
  const members = await pd.members({ deadline, signal });
  const urls = members.toSorted((a, b) => Number(b.isLeader) - Number(a.isLeader)).flatMap((one) => one.clientUrls);
  const bounds = { deadline: Math.min(deadline, clock.monotonic() + maxTimeoutMs), signal };
  const query = async (running: AbortSignal): Promise<MinResolvedTs> => {
    let failure: unknown = new Error('PD reported no members');
    for (const url of urls) {
      try {
        return parseMinResolvedTs(await http(url.replace(/\/$/, '') + target, running));
      } catch (error) {
        failure = error;
        if (running.aborted) break;
      }
    }
    throw failure;
  };
  return runWithin(query, clock, bounds, () => new Error('timed out'));
}
