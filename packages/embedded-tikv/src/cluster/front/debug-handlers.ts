import type { VersionCounts } from '@tikv-client/percolator';
import { debugCommands, debugpb } from '@tikv-client/kvproto';
import { methodHandler, StatusCode, StatusError } from '@tikv-client/transport';
import type { UnaryHandler } from '@tikv-client/transport';
import { columnFamilies } from '../../region/region-command.js';
import type { FlushedFile } from '../../store/flushed-files.js';
import { middleOf } from '../../store/size-splits.js';
import type { Store } from '../../store/store.js';

/** The first byte of every data key in TiKV's engine. */
const dataPrefix = 0x7a;

/** The column families of each database. `raft` (region states) is accepted, but holds nothing here. */
const families: ReadonlyMap<debugpb.DB, readonly string[]> = new Map([
  [debugpb.DB.KV, ['default', 'write', 'lock', 'raft']],
  [debugpb.DB.RAFT, ['default']],
]);
const databaseNames: ReadonlyMap<debugpb.DB, string> = new Map([
  [debugpb.DB.INVALID, 'Invalid'],
  [debugpb.DB.KV, 'Kv'],
  [debugpb.DB.RAFT, 'Raft'],
]);

/** The data-related methods of a store's `debugpb.Debug` service. As in TiKV, errors are gRPC statuses. */
export function debugHandlers(store: Store): Record<string, UnaryHandler> {
  const { Compact, GetMetrics, GetRegionProperties } = debugCommands;
  return {
    [Compact.path]: methodHandler(Compact, async (request) => compact(store, request)),
    [GetMetrics.path]: methodHandler(GetMetrics, () => metrics(store)),
    [GetRegionProperties.path]: methodHandler(GetRegionProperties, ({ regionId }) => regionProperties(store, regionId)),
  };
}

/** There are no files to compact. This only drops the versions that TiKV's write CF compaction filter would drop. */
async function compact(
  store: Store,
  { db, cf, fromKey, toKey }: debugpb.CompactRequest,
): Promise<debugpb.CompactResponse> {
  if (families.get(db)?.includes(cf) !== true) {
    const text = `invalid cf ${JSON.stringify(cf)} for db ${databaseNames.get(db) ?? db}`;
    throw new StatusError(StatusCode.INVALID_ARGUMENT, text);
  }
  if (db === debugpb.DB.KV && cf === 'write') {
    const [start, end] = [fromKey, toKey].map(dataKey);
    if (start !== 'behind' && end !== 'before') {
      await store.gc.compact({
        start: start === 'before' ? undefined : start,
        end: end === 'behind' ? undefined : end,
      });
    }
  }
  if (db === debugpb.DB.KV && (cf === 'write' || cf === 'default')) store.files.flush(cf, store.peers);
  return {};
}

/**
 * Returns the GC safe point, the only metric that clients read. A client that reads this metric is waiting for a new
 * safe point, so the store then polls PD, which keeps tests fast. It polls before it responds, because the metric is a
 * float: the client cannot tell safe points apart that are only a few timestamps from each other.
 */
function metrics(store: Store): debugpb.GetMetricsResponse {
  const prometheus = `tikv_gcworker_autogc_safe_point ${Number(store.gc.safePoint)}\n`;
  store.gc.poll();
  return debugpb.GetMetricsResponse.fromPartial({ prometheus, storeId: store.storeId });
}

/** Strips the data prefix. For any other key, returns its position relative to the data keys. Empty means unbounded. */
function dataKey(key: Uint8Array): Uint8Array | 'before' | 'behind' | undefined {
  const [first] = key;
  if (first === undefined) return undefined;
  if (first === dataPrefix) return key.length === 1 ? 'before' : key.subarray(1);
  return first < dataPrefix ? 'before' : 'behind';
}

function regionProperties(store: Store, regionId: bigint): debugpb.GetRegionPropertiesResponse {
  const peer = store.peer(regionId);
  if (peer === undefined) throw new StatusError(StatusCode.NOT_FOUND, `region ${regionId}`);
  const { data, region } = peer;
  const [writes, values] = [store.files.overlapping('write', region), store.files.overlapping('default', region)];
  if (writes.length + values.length === 0 && columnFamilies.every((family) => data.countKeys({}, family) === 0)) {
    throw new StatusError(StatusCode.UNKNOWN, 'all CFs are empty');
  }
  const counts = writes.flatMap(({ versions }) => versions ?? []).reduce(addCounts, noVersions);
  const entries = (files: readonly FlushedFile[]): number => files.reduce((sum, file) => sum + file.entries, 0);
  const hex = (key: Uint8Array | undefined): string => Buffer.from(key ?? []).toString('hex');
  // This store has no SST file names and no RocksDB tombstones, so those properties are empty or 0.
  const properties: Readonly<Record<string, string | number | bigint>> = {
    'mvcc.min_ts': counts.minTs,
    'mvcc.max_ts': counts.maxTs,
    'mvcc.num_rows': counts.keys,
    'mvcc.num_puts': counts.puts,
    'mvcc.num_deletes': counts.deletes,
    'mvcc.num_versions': counts.versions,
    'mvcc.max_row_versions': counts.mostVersions,
    'writecf.num_entries': entries(writes),
    'writecf.num_deletes': 0,
    'writecf.num_files': writes.length,
    'writecf.sst_files': '',
    'defaultcf.num_entries': entries(values),
    'defaultcf.num_files': values.length,
    'defaultcf.sst_files': '',
    'region.start_key': hex(region.startKey),
    'region.end_key': hex(region.endKey),
    'region.middle_key_by_approximate_size': hex(writes.length + values.length === 0 ? undefined : middleOf(peer)),
  };
  return { props: Object.entries(properties).map(([name, value]) => ({ name, value: String(value) })) };
}

const noVersions: VersionCounts = { minTs: 0n, maxTs: 0n, keys: 0, puts: 0, deletes: 0, versions: 0, mostVersions: 0 };

function addCounts(a: VersionCounts, b: VersionCounts): VersionCounts {
  return {
    minTs: a.versions === 0 || (b.versions > 0 && b.minTs < a.minTs) ? b.minTs : a.minTs,
    maxTs: a.maxTs > b.maxTs ? a.maxTs : b.maxTs,
    keys: a.keys + b.keys,
    puts: a.puts + b.puts,
    deletes: a.deletes + b.deletes,
    versions: a.versions + b.versions,
    mostVersions: Math.max(a.mostVersions, b.mostVersions),
  };
}
