import { readFileSync } from 'node:fs';
import { ROOT_CONTEXT, context, trace } from '@opentelemetry/api';
import type { Meter, Span, SpanOptions, Tracer } from '@opentelemetry/api';
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks';
import { MeterProvider, MetricReader } from '@opentelemetry/sdk-metrics';
import { BasicTracerProvider, InMemorySpanExporter, SimpleSpanProcessor } from '@opentelemetry/sdk-trace-base';
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import type { EmbeddedCluster } from '@tikv-client/embedded-tikv';
import { systemClock } from '@tikv-client/runtime';
import { createTikvClient } from 'tikv-client';
import type { TikvClient, TikvClientDeps, TraceCategory } from 'tikv-client';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';

let cluster: EmbeddedCluster;
beforeAll(async () => {
  cluster = await createEmbeddedCluster({ stores: 1, regions: 1 });
});
afterAll(async () => cluster.close());

async function connect(deps: TikvClientDeps): Promise<TikvClient> {
  const client = await createTikvClient({ pd: cluster.pdEndpoints }, deps);
  onTestFinished(() => client.close());
  return client;
}

class Collector extends MetricReader {
  protected override async onForceFlush(): Promise<void> {}
  protected override async onShutdown(): Promise<void> {}
}

/**
 * Returns an OpenTelemetry SDK meter, and a function that collects its measurements. They are keyed by `name label…`.
 * A histogram is represented by its count.
 */
function meterOf(): { readonly meter: Meter; readonly collected: () => Promise<ReadonlyMap<string, unknown>> } {
  const reader = new Collector();
  const provider = new MeterProvider({ readers: [reader] });
  const collected = async (): Promise<ReadonlyMap<string, unknown>> => {
    const { resourceMetrics, errors } = await reader.collect();
    expect(errors).toEqual([]);
    const found = new Map<string, unknown>();
    for (const { descriptor, dataPoints } of resourceMetrics.scopeMetrics.flatMap(({ metrics }) => metrics)) {
      for (const { attributes, value } of dataPoints) {
        const name = descriptor.name.replace('tikv_client_go_', '');
        found.set([name, ...Object.values(attributes)].join(' '), typeof value === 'object' ? value.count : value);
      }
    }
    return found;
  };
  return { meter: provider.getMeter('test'), collected };
}

/** Commits a transaction that writes these keys. */
async function write(client: TikvClient, keys: readonly string[], options: object = {}): Promise<void> {
  const txn = await client.begin(options);
  for (const key of keys) txn.put(key, 'value');
  await txn.commit();
}

describe('a meter', () => {
  test('causes no warning about listeners', async () => {
    const warn = vi.spyOn(process, 'emitWarning');
    onTestFinished(() => warn.mockRestore());
    const client = await connect({ meter: meterOf().meter });
    await client.raw.get('key');
    await client.health();
    expect(warn.mock.calls.map(String).join()).not.toContain('MaxListenersExceededWarning');
  });

  test('sees the changes, lag and memory of an open change feed', async () => {
    const own = await createEmbeddedCluster({ stores: 1, cdcResolvedTsIntervalMs: 20 });
    onTestFinished(() => own.close());
    const { meter, collected } = meterOf();
    await using client = await createTikvClient({ pd: own.pdEndpoints }, { meter });
    const feed = await client.txn.watch({ end: 'c' });
    await write(client, ['a', 'b']);
    await feed[Symbol.asyncIterator]().next();
    expect(Object.fromEntries(await collected())).toMatchObject({
      change_feed_changes_total: 2,
      change_feed_buffered_bytes: 0,
      change_feed_lag_seconds: expect.toSatisfy((seconds: number) => seconds >= 0 && seconds < 60) as number,
    });
  });

  test('sees calls, commits by protocol, and conflicts', async () => {
    const { meter, collected } = meterOf();
    const client = await connect({ meter });
    await client.raw.put('k', 'four');
    await client.raw.get('k');
    await client.raw.scan({ prefix: 'k' });
    await write(client, ['a', 'b']);
    await write(client, ['a', 'b', 'c'], { onePhaseCommit: false });
    await write(client, ['a'], { onePhaseCommit: false, asyncCommit: false });
    const late = await client.begin();
    await write(client, ['a']);
    late.put('a', 'late');
    await expect(late.commit()).rejects.toMatchObject({ code: 'KEY_WRITE_CONFLICT' });
    const locking = await client.begin({ mode: 'pessimistic' });
    expect(await locking.getForUpdate('a')).toBeDefined();
    await locking.rollback();
    const snapshot = await client.snapshot();
    await snapshot.get('a');
    await snapshot.batchGet(['b', 'c']);
    const skewed = await client.begin({ isolation: 'serializable' });
    skewed.put('q', String(await skewed.prefix('p').count()));
    const large = await client.beginPipelined({ flushKeys: 1, flushBytes: 1 });
    await large.put('p', 'value');
    await large.commit();
    await expect(skewed.commit()).rejects.toMatchObject({ code: 'KEY_READ_CONFLICT' });
    await client.txn.backgroundIdle();
    const seen = await collected();
    expect(Object.fromEntries(seen)).toMatchObject({
      'rawkv_cmd_seconds put': 1,
      'rawkv_cmd_seconds get': 1,
      'rawkv_cmd_seconds raw_scan': 1,
      'rawkv_kv_size_bytes value': 1,
      'one_pc_txn_counter ok': 2,
      'async_commit_txn_counter ok': 1,
      'commit_txn_counter ok': 2,
      'commit_txn_counter err': 2,
      'txn_read_conflict_counter changed': 1,
      txn_write_conflict_counter: 1,
      txn_write_kv_num: 5,
      'txn_cmd_duration_seconds commit': 7,
      'txn_cmd_duration_seconds lock_keys': 1,
      'txn_cmd_duration_seconds rollback': 1,
      'txn_cmd_duration_seconds get': 1,
      'txn_cmd_duration_seconds batch_get': 1,
      pipelined_flush_len: 1,
      'region_cache_operations_total get_region_when_miss ok': expect.any(Number),
      'store_liveness_state 1': 0,
      region_cache_regions: 2,
    });
    expect(seen.get('ts_future_wait_seconds')).toBeGreaterThanOrEqual(8);
  });

  test('gets exactly the instruments that the documentation lists', async () => {
    const { meter } = meterOf();
    const made = new Set<string>();
    const noting = new Proxy(meter, {
      get: (target, name, receiver) => {
        const member: unknown = Reflect.get(target, name, receiver);
        if (typeof member !== 'function' || !String(name).startsWith('create')) return member;
        return (instrument: string, ...options: unknown[]): unknown => {
          made.add(instrument);
          return member.call(target, instrument, ...options) as unknown;
        };
      },
    });
    const client = await connect({ meter: noting });
    // The transactional client, and with it its instruments, is created on first use.
    await client.snapshot();
    const page = readFileSync(new URL('../../../docs/reference/metrics.md', import.meta.url), 'utf8');
    const [table = ''] = page.split('## client-go metrics that are not exported');
    const rows = table.split('\n').filter((line) => line.startsWith('| `'));
    const names = rows.flatMap((row) =>
      [...(row.split(' | ')[0] ?? '').matchAll(/`([a-z_]+)/g)].map(([, name]) => name),
    );
    expect(names.map((name) => `tikv_client_go_${name}`).toSorted()).toEqual([...made].toSorted());
  });
});

describe('a tracer', () => {
  beforeAll(() => context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable()));
  afterAll(() => context.disable());

  /** Returns `parent > child` for each span. */
  async function spansOf(traceCategories?: readonly TraceCategory[]): Promise<ReadonlySet<string>> {
    const exporter = new InMemorySpanExporter();
    const provider = new BasicTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] });
    const client = await connect({ tracer: provider.getTracer('test'), traceCategories });
    const left = await client.begin({ mode: 'pessimistic' });
    await left.lockKeys(['locked']);
    const waiting = write(client, ['locked'], { onePhaseCommit: false, asyncCommit: false });
    await new Promise<void>((resolve) => systemClock.nextTurn(resolve));
    await left.rollback();
    await waiting;
    await client.txn.backgroundIdle();
    const spans = exporter.getFinishedSpans();
    const nameOf = (id: string | undefined): string =>
      spans.find((span) => span.spanContext().spanId === id)?.name ?? '-';
    return new Set(spans.map(({ name, parentSpanContext }) => `${nameOf(parentSpanContext?.spanId)} > ${name}`));
  }

  test('sees commits, and the attempts that belong to them', async () => {
    const seen = await spansOf();
    expect([...seen]).toEqual(
      expect.arrayContaining([
        '- > tikv.commit',
        'tikv.commit > tikv.KvPrewrite',
        'tikv.commit > tikv.KvCommit',
        '- > tikv.KvPessimisticLock',
      ]),
    );
  });

  test('sees only the selected categories', async () => {
    const names = async (category: TraceCategory): Promise<string[]> =>
      [...(await spansOf([category]))].map((line) => line.replace(/.* > /, ''));
    expect(await names('commits')).toEqual(['tikv.commit']);
    expect(await names('regions')).toContain('tikv.getStore');
    expect(await names('requests')).not.toContain('tikv.commit');
    await expect(connect({ traceCategories: ['everything' as 'locks'] })).rejects.toMatchObject({ code: 'CONFIG' });
  });
});

test("spans nest through the application's own copy of OpenTelemetry's API", async () => {
  // This context manager is not registered globally, like one that an older copy of the API has registered.
  const manager = new AsyncLocalStorageContextManager().enable();
  const exporter = new InMemorySpanExporter();
  const sdk = new BasicTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] }).getTracer('test');
  const tracer = {
    startSpan: (name, options, parent = manager.active()) => sdk.startSpan(name, options, parent),
    startActiveSpan(name: string, options: SpanOptions, run: (span: Span) => unknown) {
      const span = tracer.startSpan(name, options);
      return manager.with(trace.setSpan(ROOT_CONTEXT, span), () => run(span));
    },
  } as Tracer;
  await write(await connect({ tracer }), ['nested']);
  const named = (name: string) => exporter.getFinishedSpans().find((span) => span.name === name);
  expect(named('tikv.KvPrewrite')?.parentSpanContext?.spanId).toBe(named('tikv.commit')!.spanContext().spanId);
});
