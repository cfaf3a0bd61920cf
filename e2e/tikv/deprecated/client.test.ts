import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import type { EmbeddedClusterDeps, StoreMutations } from '@tikv-client/embedded-tikv';
import { BodyMissingError } from '@tikv-client/errors';
import { commands, kvrpcpb } from '@tikv-client/kvproto';
import { createPdClient } from '@tikv-client/pd-client';
import { createRegionCache } from '@tikv-client/region-cache';
import { RegionRequester } from '@tikv-client/region-request';
import { createStoreRpc } from '@tikv-client/rpc';
import { silentLogger as logger, systemClock as clock, systemRandom as random } from '@tikv-client/runtime';
import { MappedTransport, MemoryNetwork } from '@tikv-client/transport';
import type { MinimalTransport } from '@tikv-client/transport';
import { createTxnClient } from '@tikv-client/txnkv';
import { createTikvClient } from 'tikv-client';
import { expect, onTestFinished, test, vi } from 'vitest';

async function startCluster(deps: EmbeddedClusterDeps = {}) {
  const network = new MemoryNetwork({ clock });
  const cluster = await createEmbeddedCluster({ stores: 1 }, { ...deps, listener: network });
  onTestFinished(() => cluster.close());
  return { cluster, network };
}

async function startRequesterDeps() {
  const { cluster, network: transport } = await startCluster();
  const pd = await createPdClient({ endpoints: cluster.pdEndpoints }, { transport });
  const cache = createRegionCache({}, { loader: pd, clock, random, logger });
  const rpc = createStoreRpc({}, { transport });
  onTestFinished(() => [rpc, cache, pd].forEach((part) => part.close()));
  return { pd, deps: { cache, rpc, clock, random, logger } };
}

test('askOutcome, onUnheard, trouble and obstacle still work as aliases of the renamed members', async () => {
  const { cluster, network } = await startCluster();
  await using client = await createTikvClient({ pd: cluster.pdEndpoints }, { transport: network });
  const txn = await client.begin();
  txn.put('a', '1');
  const { commitTs } = await txn.commit();
  expect(await client.txn.askOutcome({ primary: 'a', startTs: txn.startTs })).toEqual({ kind: 'committed', commitTs });

  const { pd, deps } = await startRequesterDeps();
  const onUnheard = vi.fn<() => void>();
  const rpc: typeof deps.rpc = Object.assign(Object.create(null), {
    onHealthFeedback: () => () => undefined,
    send: (...args: unknown[]) =>
      queueMicrotask(() => (args.at(-1) as (error: Error) => void)(new BodyMissingError('RawPut'))),
  });
  const key = new Uint8Array([1]);
  const put = new RegionRequester({ clusterId: pd.clusterId }, { ...deps, rpc }).send(
    commands.RawPut,
    kvrpcpb.RawPutRequest.fromPartial({ key, value: key }),
    { key, deadline: clock.monotonic() + 5000, onUnheard },
    () => undefined,
  );
  await expect(put).rejects.toMatchObject({ code: 'BODY_MISSING' });
  expect(onUnheard).toHaveBeenCalled();

  await deps.rpc.liveness('nowhere:1');
  expect(deps.rpc.obstacle('nowhere:1')).toEqual(expect.any(String));
  expect(deps.rpc.obstacle('nowhere:1')).toBe(deps.rpc.lastError?.('nowhere:1'));
  expect(pd.trouble).toBe(pd.lastError);
});

test('deps.mutations injects bugs into the stores', async () => {
  const mutations: StoreMutations = { splitDropsBorderKey: true };
  const { cluster, network } = await startCluster({ mutations });
  await using client = await createTikvClient({ pd: cluster.pdEndpoints }, { transport: network });
  await client.raw.put('m', 'value');
  await cluster.splitRegion('m');
  expect(await client.raw.get('m')).toBeUndefined();
});

test.each<[string, object]>([
  ['an error', Object.assign(new Error('broken pipe'), { code: 'EPIPE' })],
  ['an event', { type: 'shutdown', reason: 'deploy' }],
  ['an array', ['SIGTERM', 15]],
])('close ignores %s that an event handler passes to it', async (_, argument) => {
  const { cluster, network } = await startCluster();
  const client = await createTikvClient({ pd: cluster.pdEndpoints }, { transport: network });
  await client.close(argument);
  await expect(client.raw.get('k')).rejects.toMatchObject({ code: 'CLOSED' });
});

test('a custom transport needs no byte counters', async () => {
  const { cluster, network } = await startCluster();
  const transport: MinimalTransport = {
    open(address, options) {
      const inner = network.open(address, options);
      return {
        address,
        get state() {
          return inner.state;
        },
        unary: (...args) => inner.unary(...args),
        stream: (...args) => inner.stream(...args),
        close: () => inner.close(),
      };
    },
  };
  await using client = await createTikvClient({ pd: cluster.pdEndpoints }, { transport });
  await client.raw.put('k', Uint8Array.of(1));
  expect(await client.raw.get('k')).toEqual(Uint8Array.of(1));
  const channel = new MappedTransport(transport, { mapper: undefined, isAdvertised: () => true, logger }).open('a:1');
  expect([channel.bytesReceived, channel.bytesSent]).toEqual([0, 0]);
  channel.close();
});

test('transactions send their requests through a subclass of RegionRequester, behind the timestamp gate', async () => {
  const { pd, deps } = await startRequesterDeps();
  const seen: string[] = [];
  class Recording extends RegionRequester {
    override start(...args: Parameters<RegionRequester['start']>): void;
    override start(...args: never[]): void;
    override start(...args: Parameters<RegionRequester['start']>): void {
      seen.push(`${args[0].name}${args[2].gate === undefined ? '' : ' gated'}`);
      super.start(...args);
    }
  }
  const requester = new Recording({ clusterId: pd.clusterId }, deps);
  const toRegion = vi.spyOn(requester, 'sendToRegion');
  const client = createTxnClient({}, { requester, oracle: pd, clock, random, logger });
  onTestFinished(() => client.close());
  const txn = await client.begin();
  await txn.get('k');
  txn.put('k', 'v');
  await txn.commit();
  expect(seen).toContain('KvGet gated');
  expect(toRegion.mock.calls.map(([command]) => command)).toContain(commands.KvPrewrite);
});
