import { commands } from '@tikv-client/kvproto';
import type { PdClient } from '@tikv-client/pd-client';
import { storeEngine } from '@tikv-client/region-cache';
import type { RegionLoader } from '@tikv-client/region-cache';
import type { RegionRequester, RpcInterceptor } from '@tikv-client/region-request';
import type { StoreRpc } from '@tikv-client/rpc';
import { jsonReady } from '@tikv-client/runtime';
import type { CallLimits, CallOptions, Clock } from '@tikv-client/runtime';
import { readStoreDisk } from './store-disk.js';
import type { DiskAccess, StoreDisk } from './store-disk.js';

/** Options of `client.health`. */
export interface HealthOptions extends CallOptions {
  /**
   * Also checks each store's disk, which takes a request to PD and one to the store's status port. A store fails the
   * check if its disk is almost full or already full.
   * @default false
   */
  readonly disks?: boolean | undefined;
}

/** Result of one health check. */
export interface CheckResult {
  readonly ok: boolean;
  readonly latencyMs: number;
  /** Why it failed. */
  readonly error?: string | undefined;
}

/** Result of one store's health check. */
export interface StoreHealth extends CheckResult {
  readonly id: bigint;
  readonly address: string;
  /**
   * How the store was checked. `read` is a raw read of a region that it leads. `probe` is its health service, used if
   * it is not known to lead a region.
   */
  readonly check: 'read' | 'probe';
  /** The store's disk, if the option `disks` is set and PD reports it. */
  readonly disk?: StoreDisk | undefined;
}

/** Result of `client.health`. */
export interface TikvHealth {
  /** `ok` if every check passed, `degraded` if data is readable but a check failed, and `down` if no read succeeded. */
  readonly status: 'ok' | 'degraded' | 'down';
  /** Result of fetching a timestamp and the list of stores. */
  readonly pd: CheckResult;
  /** The TiKV stores that PD lists as up; without PD, those that this client has seen. TiFlash nodes are not checked. */
  readonly stores: readonly StoreHealth[];
}

/** Number of regions that are searched to find a region that each store leads. */
const regionsSearched = 256;
/** Timeout of the PD checks if the call has no deadline. */
const maxPdMs = 5000;
/** `metapb.StoreState.Up`. */
const up = 0;

/**
 * Checks the path of real requests: a timestamp from PD, and a read from every store that is up. A failed check never
 * makes it reject.
 */
export async function checkHealth(
  parts: {
    readonly pd: PdClient;
    /** Loads regions with their boundaries as user keys. */
    readonly loader: Pick<RegionLoader, 'scanRegions'>;
    readonly requester: RegionRequester;
    readonly rpc: StoreRpc;
    readonly clock: Clock;
    /** Without it, disks are not checked. */
    readonly disks?: DiskAccess | undefined;
  },
  limits: CallLimits,
): Promise<TikvHealth> {
  const { pd, loader, requester, rpc, clock, disks } = parts;
  const timed = async (work: () => Promise<unknown>): Promise<CheckResult> => {
    const start = clock.monotonic();
    try {
      await work();
      return { ok: true, latencyMs: clock.monotonic() - start };
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      return { ok: false, latencyMs: clock.monotonic() - start, error: message };
    }
  };
  const { deadline, signal } = limits;
  const now = clock.monotonic();
  // An unresponsive PD must leave time to check the stores, which can serve cached regions without it.
  const pdDeadline = deadline === Infinity ? now + maxPdMs : now + (deadline - now) / 2;
  const options = { deadline: pdDeadline, ...(signal === undefined ? {} : { signal }) };
  const timestamp = timed(async () => pd.getTimestamp(options));
  let stores: readonly KnownStore[] = [];
  const listing = await timed(async () => {
    stores = await listStores(pd, loader, options);
  });
  signal?.throwIfAborted();
  if (!listing.ok) stores = cachedStores(requester);
  const served = new Set<bigint>();
  /** Sends an ordinary read, and records the store that served it. */
  const read = async (key: Uint8Array): Promise<bigint | undefined> => {
    let servedBy: bigint | undefined;
    const watch: RpcInterceptor = {
      name: 'health',
      intercept: async (call, next) => {
        servedBy = call.target.storeId;
        return next(call);
      },
    };
    const target = { key, deadline, signal, operation: 'health read', interceptors: watch };
    await requester.send(commands.RawGet, { context: undefined, key, cf: '' }, target, () => undefined);
    if (servedBy !== undefined) served.add(servedBy);
    return servedBy;
  };
  // If no store is known to lead a region, still try a read, so that a region without a leader is not reported as
  // healthy.
  const leaderless = stores.some(({ key }) => key !== undefined) ? undefined : timed(() => read(firstKey));
  const results = await Promise.all(
    stores.map(async ({ id, address, statusAddress = '', key }): Promise<StoreHealth> => {
      const disk = disks && listing.ok ? readStoreDisk(disks, { id, statusAddress }, limits) : undefined;
      let check: StoreHealth['check'] = key === undefined ? 'probe' : 'read';
      const result = await timed(async () => {
        if (key !== undefined) {
          if ((await read(key)) === id) return;
          // Another store leads the region now, so the read did not check this one.
          check = 'probe';
        }
        const liveness = await rpc.liveness(address, deadline);
        if (liveness !== 'reachable') throw new Error(liveness);
      });
      return withDisk({ ...result, id, address, check }, await disk);
    }),
  );
  await leaderless;
  const timestampCheck = await timestamp;
  signal?.throwIfAborted();
  const placement = timestampCheck.ok ? listing : timestampCheck;
  const all = placement.ok && results.every(({ ok }) => ok);
  return jsonReady({
    status: served.size === 0 ? 'down' : all ? 'ok' : 'degraded',
    pd: placement.ok ? timestampCheck : placement,
    stores: results,
  });
}

const diskProblems = {
  almostFull: 'the disk is almost full: delete data or add space',
  alreadyFull: 'the disk is already full: add space',
};

function withDisk(health: StoreHealth, disk: StoreDisk | undefined): StoreHealth {
  if (disk === undefined) return health;
  if (disk.usage === 'normal') return { ...health, disk };
  const error = [health.error, diskProblems[disk.usage]].filter((problem) => problem !== undefined).join('; ');
  return { ...health, ok: false, error, disk };
}

/** A store to check. `key` is in a region that it leads, if one is known. */
interface KnownStore {
  readonly id: bigint;
  readonly address: string;
  readonly statusAddress?: string;
  readonly key: Uint8Array | undefined;
}

async function listStores(
  pd: PdClient,
  loader: Pick<RegionLoader, 'scanRegions'>,
  options: { readonly deadline: number; readonly signal?: AbortSignal },
): Promise<KnownStore[]> {
  const metas = await pd.getAllStores(options);
  const empty = new Uint8Array(0);
  const regions = await loader.scanRegions(empty, empty, regionsSearched, options);
  return metas
    .filter((store) => store.state === up && storeEngine(store) === 'tikv')
    .map(({ id, address, statusAddress }) => {
      const led = regions.find(({ leader }) => leader?.storeId === id);
      return { id, address, statusAddress, key: led === undefined ? undefined : keyIn(led.meta.startKey) };
    });
}

/** The cached stores, for when PD does not respond. */
function cachedStores({ cache }: RegionRequester): KnownStore[] {
  const regions = cache.index.overlapping('', '', regionsSearched).filter(({ valid }) => valid);
  return cache.stores
    .snapshot()
    .filter(({ state, address }) => state !== 'tombstone' && address !== '')
    .filter(({ id }) => storeEngine(cache.stores.get(id)) === 'tikv')
    .map(({ id, address }) => {
      const led = regions.find(({ leaderReplica }) => leaderReplica?.store.id === id);
      return { id, address, key: led === undefined ? undefined : keyIn(led.startKey) };
    });
}

/** The lowest valid key, as stores reject an empty one. */
const firstKey = new Uint8Array(1);

/** The first key of a region. */
function keyIn(startKey: Uint8Array): Uint8Array {
  return startKey.length === 0 ? firstKey : startKey;
}
