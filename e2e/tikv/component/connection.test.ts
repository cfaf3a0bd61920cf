import { openAdminClient, startGarbageCollector } from '@tikv-client/admin';
import { connect } from '@tikv-client/connection';
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { ClosedError } from '@tikv-client/errors';
import { openRawClient } from '@tikv-client/rawkv';
import { createTelemetry } from '@tikv-client/telemetry';
import { openTxnClient } from '@tikv-client/txnkv';
import { metrics } from '@opentelemetry/api';
import { BasicTracerProvider, InMemorySpanExporter, SimpleSpanProcessor } from '@opentelemetry/sdk-trace-base';
import { createTikvClient, text } from 'tikv-client';
import { describe, expect, test, vi } from 'vitest';

test("the full client's administration works while a test has replaced its `txn`", async () => {
  await using cluster = await createEmbeddedCluster({ regions: 2 });
  await using client = await createTikvClient({ pd: cluster.pdEndpoints });
  vi.spyOn(client, 'txn', 'get').mockReturnValue({} as never);
  expect(await client.admin.regions({}, { data: 'txn' })).toHaveLength(2);
});

describe('clients on a connection', () => {
  test('detect API v2, and share their data with the full client', async () => {
    await using cluster = await createEmbeddedCluster({ apiVersion: 'v2' });
    await using connection = await connect({ pd: cluster.pdEndpoints });
    await using full = await createTikvClient({ pd: cluster.pdEndpoints });
    expect([connection.apiVersion, connection.keyspace?.name]).toEqual(['v2', 'DEFAULT']);
    await openRawClient(connection).put('a/k', 'raw', { ttlSeconds: 60 });
    await openTxnClient(connection).runTransaction(async (txn) => txn.put('a/k', 'txn'));
    expect(await full.raw.prefix('a/', text()).get('k')).toBe('raw');
    expect(await (await full.snapshot()).prefix('a/', text()).get('k')).toBe('txn');
  });

  test('reject a wrong API version, and transactions under API v1 with TTL', async () => {
    await using cluster = await createEmbeddedCluster({ apiVersion: 'v1ttl' });
    await expect(connect({ pd: cluster.pdEndpoints, apiVersion: 'v2' })).rejects.toMatchObject({ field: 'apiVersion' });
    await using connection = await connect({ pd: cluster.pdEndpoints });
    expect(() => openTxnClient(connection)).toThrow('raw data only');
  });

  test('hold back a request that an older store cannot serve', async () => {
    await using cluster = await createEmbeddedCluster({ version: '7.5' });
    await using connection = await connect({ pd: cluster.pdEndpoints });
    await expect(openTxnClient(connection).beginPipelined()).rejects.toThrow(/pipelined.*7\.5/is);
  });

  test("follow a URL's atomic parameter", async () => {
    await using cluster = await createEmbeddedCluster();
    await using connection = await connect(`tikv://${cluster.pdEndpoints.join()}?atomic=true`);
    const swap = openRawClient(connection).compareAndSwap('k', { previous: undefined, value: 'v' });
    expect(await swap).toMatchObject({ swapped: true });
    expect(() => openRawClient(connection, { atomic: false })).toThrow('conflicts with the connection URL');
  });

  test('name the option of openRawClient that an atomic call needs', async () => {
    await using cluster = await createEmbeddedCluster();
    await using connection = await connect({ pd: cluster.pdEndpoints });
    await expect(openRawClient(connection).increment('k', 1n)).rejects.toThrow('{ atomic: true } in openRawClient');
    expect(await openRawClient(connection, { atomic: true }).increment('k', 1n)).toBe(1n);
  });

  test('are drained and closed with it', async () => {
    await using cluster = await createEmbeddedCluster();
    await using connection = await connect({ pd: cluster.pdEndpoints });
    const [first, second] = [openTxnClient(connection), openTxnClient(connection)];
    await startGarbageCollector(connection);
    const txn = await second.begin();
    const closing = connection.close({ drainMs: 60_000 });
    txn.put('k', 'v');
    await txn.commit();
    await closing;
    for (const client of [first, second]) await expect(client.begin()).rejects.toThrow(ClosedError);
    for (const open of [openRawClient, openTxnClient, openAdminClient])
      expect(() => open(connection)).toThrow(ClosedError);
    await using other = await connect({ pd: cluster.pdEndpoints });
    expect(await openAdminClient(other).holds()).toEqual([]);
  });

  test('record the same spans as the full client', async () => {
    await using cluster = await createEmbeddedCluster();
    const exporter = new InMemorySpanExporter();
    const tracer = new BasicTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] }).getTracer('test');
    const telemetry = createTelemetry({ tracer });
    await using connection = await connect({ pd: cluster.pdEndpoints }, { telemetry });
    await using full = await createTikvClient({ pd: cluster.pdEndpoints }, { tracer });
    const names: Set<string>[] = [];
    for (const client of [telemetry.openTxnClient(connection), full.txn]) {
      await client.runTransaction(async (txn) => txn.put('k', 'v'));
      await client.close();
      names.push(new Set(exporter.getFinishedSpans().map(({ name }) => name)));
      exporter.reset();
    }
    expect(names[0]?.size).toBeGreaterThan(2);
    expect(names[0]).toEqual(names[1]);
  });

  test('name the mistake in a wrong call', async () => {
    await using cluster = await createEmbeddedCluster({ apiVersion: 'v2' });
    const pd = cluster.pdEndpoints;
    await expect(connect({ pd, raw: {} } as never)).rejects.toThrow('openRawClient');
    await expect(connect({ pd, txn: {} } as never)).rejects.toThrow('openTxnClient');
    await expect(connect({ pd }, { telemetry: {} as never })).rejects.toThrow('createTelemetry');
    const connecting = connect({ pd, apiVersion: 'v2' });
    await using connection = await connecting;
    const telemetry = createTelemetry({ meter: metrics.getMeter('test') });
    expect(() => telemetry.openRawClient(connecting as never)).toThrow('await connect()');
    expect(() => telemetry.openTxnClient(connecting as never)).toThrow('await connect()');
    for (const open of [openRawClient, openTxnClient, openAdminClient]) {
      expect(() => open(connecting as never)).toThrow('await connect()');
      expect(() => open(connection, null as never)).toThrow(/must be an? (object|function)/);
    }
    expect(() => openRawClient(connection, { columnFamily: 'write' })).toThrow('no column families');
    expect(() => openTxnClient(connection, { timeout: 1 } as never)).toThrow('txn.timeout');
    await using other = await connect({ pd });
    const admin = openAdminClient(connection, () => openTxnClient(other));
    await expect(admin.splitRegions(['m'])).rejects.toThrow('the same connection');
  });
});
