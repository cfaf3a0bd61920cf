import { trace } from '@opentelemetry/api';
import type { Attributes, Context, Meter, Tracer } from '@opentelemetry/api';
import { ServerError } from '@tikv-client/errors';
import { commands, kvrpcpb } from '@tikv-client/kvproto';
import { describe, expect, test } from 'vitest';
import { RequestStats, observeGauges, traceFlags } from '../src/index.js';
import type { RegionRequesterDeps, RegionRequesterOptions, SendOptions } from '../src/index.js';
import { mergeWork } from '../src/interceptors/store-work.js';
import type { Reply } from './scripted-cluster.js';
import { ScriptedCluster } from './scripted-cluster.js';

interface Span {
  readonly parent?: string;
  readonly name: string;
  readonly attributes: Attributes;
  status: { code: number; message?: string } | undefined;
  ended: number;
}

function fakeTracer(spans: Span[]): Tracer {
  const startSpan = (name: string, options: { attributes: Attributes }, context?: Context) => {
    const parent = (context && (trace.getSpan(context) as { name?: string } | undefined))?.name;
    const span: Span = {
      name,
      attributes: { ...options.attributes },
      status: undefined,
      ended: 0,
      ...(parent && { parent }),
    };
    spans.push(span);
    return {
      name,
      setAttribute: (key: string, value: string) => (span.attributes[key] = value),
      setStatus: (status: Span['status']) => (span.status = status),
      end: () => (span.ended += 1),
    };
  };
  return { startSpan } as unknown as Tracer;
}

function fakeMeter(records: string[], collectors: (() => void)[] = []): Meter {
  const shown = (labels: Attributes = {}): string => Object.values(labels).join(' ');
  const make = (name: string) => ({
    record: (value: number, labels?: Attributes) => records.push(`${name} ${value} ${shown(labels)}`.trim()),
    add: (value: number, labels?: Attributes) => records.push(`${name} ${value} ${shown(labels)}`.trim()),
  });
  const observe = (name: string) => {
    const callbacks = new Set<(result: { observe: (value: number, labels?: Attributes) => void }) => void>();
    const result = {
      observe: (value: number, labels?: Attributes) => records.push(`${name} ${value} ${shown(labels)}`.trim()),
    };
    collectors.push(() => callbacks.forEach((callback) => callback(result)));
    return {
      addCallback: (callback: () => void) => callbacks.add(callback),
      removeCallback: (callback: () => void) => callbacks.delete(callback),
    };
  };
  return { createHistogram: make, createCounter: make, createObservableGauge: observe } as unknown as Meter;
}

function setUp(script: Reply[], deps: Partial<RegionRequesterDeps>, options: Partial<RegionRequesterOptions> = {}) {
  const cluster = new ScriptedCluster();
  cluster.script = script;
  const { requester } = cluster.create(options, deps);
  const key = Buffer.from('k');
  const get = async (): Promise<unknown> =>
    cluster.clock.runUntil(
      requester
        .send(commands.RawGet, { context: undefined, key, cf: '' }, { key, deadline: 900 }, (response) => {
          if (response.error !== '') throw new ServerError({ command: 'RawGet', message: response.error });
          return 'served';
        })
        .catch((error: unknown) => error),
    );
  return { get };
}

const split: Reply = { regionError: { keyNotInRegion: { regionId: 1n }, message: 'key 6B is not in region 1' } };

describe('a tracer', () => {
  test('sees every attempt, with target, number and outcome', async () => {
    const spans: Span[] = [];
    const { get } = setUp([split, { status: 14, sent: true }], { tracer: fakeTracer(spans) });
    expect(await get()).toBe('served');
    expect(spans.map(({ name, status, ended }) => [name, status?.message, ended])).toEqual([
      ['tikv.RawGet', 'keyNotInRegion', 1],
      ['tikv.RawGet', 'store-1:1: broken', 1],
      ['tikv.RawGet', undefined, 1],
    ]);
    expect(spans[0]?.attributes).toEqual({
      'rpc.system': 'grpc',
      'rpc.method': 'RawGet',
      'server.address': 'store-1:1',
      'tikv.store_id': '1',
      'tikv.region_id': '1',
      'tikv.attempt': 1,
      'tikv.region_error': 'keyNotInRegion',
    });
    expect(spans.map(({ attributes }) => attributes['tikv.attempt'])).toEqual([1, 2, 3]);
  });

  test('sees the phases of the store as child spans of the attempt', async () => {
    const spans: Span[] = [];
    const timeDetailV2 = { totalRpcWallTimeNs: 900_000n, waitWallTimeNs: 100_000n };
    const cluster = new ScriptedCluster();
    cluster.script = [{ response: { execDetailsV2: { timeDetailV2 } } }];
    const { requester } = cluster.create({}, { tracer: fakeTracer(spans) });
    const key = Buffer.from('k');
    const request = commands.KvGet.request.fromPartial({ key, version: 5n });
    await cluster.clock.runUntil(requester.send(commands.KvGet, request, { key, deadline: 900 }, () => 1));
    expect(spans.map(({ name, parent, ended }) => [name, parent, ended])).toEqual([
      ['tikv.KvGet', undefined, 1],
      ['tikv.RPC', 'tikv.KvGet', 1],
      ['tikv.Wait', 'tikv.RPC', 1],
    ]);
  });
});

describe('client-go: trace/flags_test.go', () => {
  test('TestTraceControlFlags_BitValues, TestTraceControlFlags_Has, TestTraceControlFlags_With, TestTraceControlFlags_CombinedOperations: requests carry their trace id and trace flags', async () => {
    const cluster = new ScriptedCluster();
    const { requester } = cluster.create();
    const key = Buffer.from('k');
    const request = commands.KvGet.request.fromPartial({ key, version: 5n });
    const traceId = Uint8Array.of(1, 2, 3);
    const { immediateLog, requests, writeDetails, readDetails } = traceFlags;
    const ask = async (traceControlFlags: bigint): Promise<unknown> => {
      const context = { traceId, traceControlFlags };
      const call = requester.send(commands.KvGet, request, { key, deadline: 60_000, context }, () => 1);
      await cluster.clock.runUntil(call);
      return cluster.seen.at(-1)?.context;
    };
    expect(await ask(immediateLog | readDetails)).toMatchObject({ traceId, traceControlFlags: 0b1001n });
    expect(await ask(requests | writeDetails)).toMatchObject({ traceId, traceControlFlags: 0b0110n });
  });
});

describe('a meter', () => {
  test('gets attempts, region errors, backoffs and retries under the names of client-go', async () => {
    const records: string[] = [];
    const { get } = setUp([split], { meter: fakeMeter(records) });
    expect(await get()).toBe('served');
    expect(records).toEqual([
      'tikv_client_go_request_seconds 0.001 RawGet 1',
      'tikv_client_go_region_err_total 1 keyNotInRegion 1',
      'tikv_client_go_backoff_seconds 0.002 regionMiss',
      'tikv_client_go_request_seconds 0.001 RawGet 1',
      'tikv_client_go_request_retry_times 1',
    ]);
  });
});

test('client-go: internal/locate/region_request3_test.go > TestStaleReadMetrics: stale read hits and misses are counted, and gauges report store states on collection', async () => {
  const records: string[] = [];
  const collectors: (() => void)[] = [];
  const cluster = new ScriptedCluster();
  const meter = fakeMeter(records, collectors);
  const { cache, requester } = cluster.create({ forwarding: true }, { meter });
  const { rpc } = cluster;
  const { closing } = cache;
  observeGauges(meter, { caches: () => [cache, cache], rpc, closing });
  const key = Buffer.from('k');
  const get = async (options: Partial<SendOptions> = {}): Promise<unknown> =>
    cluster.clock.runUntil(
      requester.send(
        commands.RawGet,
        { context: undefined, key, cf: '' },
        { deadline: 60_000, ...options, key },
        () => 1,
      ),
    );
  const stale = { staleRead: true, matchLabels: [{ key: 'id', value: '2' }] };
  cluster.script = [{ response: {} }, { regionError: { dataIsNotReady: {} } }];
  await get(stale);
  await get(stale);
  expect(records.filter((line) => line.includes('stale_read'))).toEqual([
    'tikv_client_go_stale_read_counter 1 hit',
    'tikv_client_go_stale_read_counter 1 miss',
  ]);
  cluster.liveness.set('store-1:1', 'unreachable');
  cluster.script = [{ status: 14, sent: true }];
  await get();
  expect(records).toContain('tikv_client_go_rpc_err_total 1 unavailable 1');
  expect(records).toContain('tikv_client_go_forward_request_counter 1 2 1 RawGet ok');
  records.length = 0;
  for (const collect of collectors) collect();
  expect(records).toContain('tikv_client_go_store_liveness_state 1 1');
  expect(records).toContain('tikv_client_go_store_liveness_state 0 2');
  expect(records).toContain('tikv_client_go_region_cache_regions 2');
  cache.close();
  records.length = 0;
  for (const collect of collectors) collect();
  expect(records).toEqual([]);
});

describe('sizes of requests and responses', () => {
  const key = Buffer.from('k');
  const value = new Uint8Array(100);

  /** Reads from the leader in zone east, and from the replica on store 2 in west. */
  async function readBoth(zone: string | undefined) {
    const cluster = new ScriptedCluster();
    cluster.labels.set(1n, [{ key: 'zone', value: 'east' }]);
    cluster.labels.set(2n, [{ key: 'zone', value: 'west' }]);
    cluster.script = [{ response: { value } }, { response: { value } }, { response: { value } }];
    const records: string[] = [];
    const stats = new RequestStats(cluster.clock);
    const { requester } = cluster.create({ zone }, { meter: fakeMeter(records), interceptors: [stats] });
    const second = { matchLabels: [{ key: 'id', value: '2' }] };
    for (const way of [{}, { ...second, replicaRead: 'follower' }, { ...second, staleRead: true }] as const) {
      const request = commands.KvGet.request.fromPartial({ key, version: 5n });
      const call = requester.send(commands.KvGet, request, { key, deadline: 60_000, ...way }, () => 1);
      await cluster.clock.runUntil(call);
    }
    const sent = cluster.seen.map((one) => commands.KvGet.request.encode(one.request as kvrpcpb.GetRequest).length);
    const received = commands.KvGet.response.encode(commands.KvGet.response.fromPartial({ value })).length;
    return { sent: sent as [number, number, number], received, records, stats: stats.snapshot() };
  }

  test('client-go: internal/locate/metrics_collector_test.go TestNetworkCollectorOnReq, TestNetworkCollectorOnResp: are counted, and by zone if the client has one', async () => {
    const { sent, received, records, stats } = await readBoth('east');
    expect(stats.traffic).toEqual({ sent: sent[0] + sent[1] + sent[2], received: 3 * received });
    expect(stats.crossZoneTraffic).toEqual({ sent: sent[1] + sent[2], received: 2 * received });
    expect(records.filter((line) => line.includes('_bytes ') || line.includes('_req_'))).toEqual([
      `tikv_client_go_read_request_bytes ${sent[0] + received} leader local`,
      `tikv_client_go_read_request_bytes ${sent[1] + received} follower cross-zone`,
      `tikv_client_go_read_request_bytes ${sent[2] + received} leader cross-zone`,
      'tikv_client_go_stale_read_req_counter 1 cross-zone',
      `tikv_client_go_stale_read_bytes ${sent[2]} cross-zone out`,
      `tikv_client_go_stale_read_bytes ${received} cross-zone in`,
    ]);
  });

  test('belong to no zone if the client has none', async () => {
    const { received, records, stats } = await readBoth(undefined);
    expect([stats.traffic.received, stats.crossZoneTraffic]).toEqual([3 * received, { sent: 0, received: 0 }]);
    expect(records.filter((line) => line.includes('_bytes '))).toEqual([]);
  });
});

describe('client-go: internal/locate/region_request_test.go > TestRegionRequestStats', () => {
  test('sums attempts, errors and the work of the stores, and keeps the slowest attempt', async () => {
    const cluster = new ScriptedCluster();
    const stats = new RequestStats(cluster.clock);
    const { requester } = cluster.create();
    const key = Buffer.from('k');
    const details = (processedVersions: bigint) => ({
      execDetailsV2: { scanDetailV2: { processedVersions }, timeDetailV2: { processWallTimeNs: 5n } },
    });
    cluster.script = [
      { regionError: { staleCommand: {} } },
      { status: 14, sent: true },
      { response: details(3n) },
      { response: details(4n) },
    ];
    for (let i = 0; i < 2; i += 1) {
      const request = commands.KvGet.request.fromPartial({ key, version: 5n });
      const call = requester.send(commands.KvGet, request, { key, deadline: 60_000, interceptors: stats }, () => 1);
      await cluster.clock.runUntil(call);
    }
    const { commands: byCommand, errors, scan, time, write, slowest } = stats.snapshot();
    expect(byCommand).toEqual({ KvGet: { attempts: 4, durationMs: 4 } });
    expect(errors).toEqual({ staleCommand: 1, 'rpc 14': 1 });
    expect([scan?.processedVersions, time?.processWallTimeNs, write]).toEqual([7n, 10n, undefined]);
    expect(slowest).toMatchObject({ command: 'KvGet', storeId: 1n, regionId: 1n, durationMs: 1 });
  });

  test('client-go: util/execdetails_test.go > TestScanDetailMerge, TestScanDetailMergeIncludesIAFields, TestScanDetailMergeFromScanDetailV2IncludesIAFields, TestWriteDetailMerge, TestTimeDetailMerge, TestTimeDetailMergeNil: every field is added, and neither side is changed', () => {
    const one = { scan: kvrpcpb.ScanDetailV2.fromPartial({ totalVersions: 1n, iaCacheHitCount: 2n }) };
    const two = {
      scan: kvrpcpb.ScanDetailV2.fromPartial({ totalVersions: 5n, iaCacheHitCount: 1n }),
      write: { commitLogNanos: 7n },
    };
    const sum = mergeWork(one, two);
    expect([sum.scan?.totalVersions, sum.scan?.iaCacheHitCount, sum.write, sum.time]).toEqual([
      6n,
      3n,
      two.write,
      undefined,
    ]);
    expect(one.scan.totalVersions).toBe(1n);
    expect(mergeWork(one, {})).toEqual(one);
    expect(mergeWork({ time: { kvReadWallTimeNs: 1n } }, { time: { kvReadWallTimeNs: 2n } }).time).toEqual({
      kvReadWallTimeNs: 3n,
    });
  });
});

describe('keys in the error messages of stores', () => {
  const refused: Reply = { response: { error: 'key 6B is bad' } };
  test.each([
    ['off', 'RawGet: key 6B is bad', 'key 6B is not in region 1'],
    ['on', 'RawGet: ?', 'keyNotInRegion in region 1 on store 1: ?'],
    ['marker', 'RawGet: ‹key 6B is bad›', '‹key 6B is not in region 1›'],
  ] as const)('%s', async (redactKeys, server, region) => {
    const one = setUp([refused], {}, { redactKeys });
    expect(await one.get()).toMatchObject({ code: 'SERVER', message: server });
    const many = setUp(
      Array.from({ length: 100 }, () => split),
      {},
      { redactKeys },
    );
    const error = (await many.get()) as Error;
    expect(error.message).toContain(region);
    if (redactKeys === 'on') expect(error.message).not.toContain('6B');
  });

  test('another mode is a ConfigError', () => {
    expect(() => setUp([], {}, { redactKeys: 'yes' as 'on' })).toThrow('redactKeys');
  });
});
