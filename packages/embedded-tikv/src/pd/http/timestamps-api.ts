import type { JsonValue } from '@tikv-client/transport';
import { percentDecode } from '@tikv-client/transport';
import { parseError, parseUint64 } from './go-format.js';
import { v1 } from './http-response.js';
import type { HttpCall, Route } from './route-table.js';
import { gcWorker, nullKeyspaceId } from '../state/gc-states.js';
import type { PdState } from '../state/pd-state.js';
import { unknownResolvedTs } from '../state/resolved-timestamps.js';

/** The stores that lead a region. The resolved timestamp of any other store is unknown. */
function leadingStores(state: PdState): ReadonlySet<bigint> {
  const leading = new Set<bigint>();
  for (const { leader } of state.regions.all()) {
    if (leader !== undefined && state.stores.get(leader.storeId) !== undefined) leading.add(leader.storeId);
  }
  return leading;
}

function body(minimum: bigint, stores: ReadonlyMap<bigint, bigint> | undefined): JsonValue {
  return {
    is_real_time: true,
    min_resolved_ts: minimum,
    persist_interval: '1s',
    stores_min_resolved_ts:
      stores === undefined ? null : Object.fromEntries([...stores].map(([id, ts]) => [`${id}`, ts])),
  };
}

function minResolvedTs({ state, query }: HttpCall) {
  const leading = leadingStores(state);
  const ofStore = (id: bigint): bigint => (leading.has(id) ? state.resolved.ofStore(id) : unknownResolvedTs);
  const scope = state.release.scopesMinResolvedTs ? query.text('scope') : '';
  const cluster = state.resolved.ofCluster(leading);
  if (scope === '') {
    return v1(200, body(cluster, undefined));
  }
  if (scope === 'cluster') {
    return v1(200, body(cluster, new Map(state.stores.all().map(({ store }) => [store.id, ofStore(store.id)]))));
  }
  const stores = new Map<bigint, bigint>();
  for (const text of scope.split(',')) {
    const id = parseUint64(text);
    if (id === undefined) {
      return v1(400, parseError('ParseUint', text));
    }
    stores.set(id, ofStore(id));
  }
  const minimum = [...stores.values()].reduce((min, ts) => (ts < min ? ts : min), unknownResolvedTs);
  return v1(200, body(minimum, stores));
}

function storeMinResolvedTs({ state, params }: HttpCall) {
  const text = params['id'] ?? '';
  const id = parseUint64(text);
  if (id === undefined) {
    return v1(400, parseError('ParseUint', text));
  }
  const ts = leadingStores(state).has(id) ? state.resolved.ofStore(id) : unknownResolvedTs;
  return v1(200, body(ts, undefined));
}

function safePoints({ state }: HttpCall) {
  const [worker, ...services] = state.gc.serviceSafePoints();
  const rows = state.legacySafePoints?.list() ?? [...services, ...(worker === undefined ? [] : [worker])];
  const minimum = rows
    .filter((row) => row.expiredAt > state.unixSeconds())
    .reduce<bigint | undefined>(
      (min, row) => (min === undefined || row.safePoint < min ? row.safePoint : min),
      undefined,
    );
  return v1(200, {
    service_gc_safe_points: rows.map((row) => ({
      service_id: row.serviceId,
      expired_at: row.expiredAt,
      safe_point: row.safePoint,
    })),
    min_service_gc_safe_point: minimum === undefined || minimum === 0n ? undefined : minimum,
    gc_safe_point: state.gc.state(nullKeyspaceId).gcSafePoint,
  });
}

function deleteSafePoint({ state, params }: HttpCall) {
  const service = Buffer.from(percentDecode(params['service'] ?? '')).toString();
  if (state.legacySafePoints !== undefined) {
    if (service === gcWorker) return v1(500, 'cannot remove service safe point of gc_worker');
    state.legacySafePoints.remove(service);
  } else if (service !== gcWorker) {
    state.gc.deleteBarrier(nullKeyspaceId, service);
  }
  return v1(200, 'Delete service GC safepoint successfully.');
}

/** Routes for resolved timestamps and GC safe points. */
export const timestampRoutes: readonly Route[] = [
  { path: '/pd/api/v1/min-resolved-ts', methods: { GET: minResolvedTs }, needsCluster: true },
  { path: '/pd/api/v1/min-resolved-ts/{id}', methods: { GET: storeMinResolvedTs }, needsCluster: true },
  { path: '/pd/api/v1/gc/safepoint', methods: { GET: safePoints } },
  { path: '/pd/api/v1/gc/safepoint/{service}', methods: { DELETE: deleteSafePoint } },
];
