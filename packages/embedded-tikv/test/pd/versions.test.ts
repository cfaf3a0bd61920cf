import { keyspaceMethods, metaStorageMethods, pdMethods, pdpb, resourceManagerMethods } from '@tikv-client/kvproto';
import { systemClock } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/transport';
import { describe, expect, onTestFinished, test } from 'vitest';
import { forever } from '../../src/pd/state/gc-states.js';
import { releases, tikvVersions } from '../../src/version/release.js';
import type { TikvVersion } from '../../src/version/release.js';
import { bootstrap, startPd, testClusterId } from './fixture.js';
import type { RunningPd } from './fixture.js';

const header = { clusterId: testClusterId };

async function pdOf(version: TikvVersion, members = 1): Promise<RunningPd> {
  const running = await startPd(members, systemClock, releases[version]);
  onTestFinished(() => running.close());
  bootstrap(running.pd);
  return running;
}

async function http({ pd }: RunningPd, path: string, body?: object): Promise<Response> {
  return fetch(`http://${pd.endpoints[0]}/pd/api/${path}`, body && { method: 'POST', body: JSON.stringify(body) });
}

function isSince(version: TikvVersion, first: TikvVersion): boolean {
  return tikvVersions.indexOf(version) >= tikvVersions.indexOf(first);
}

/** Methods with the first version whose sources have them. */
const firstVersions = [
  [keyspaceMethods.LoadKeyspace, '6.5'],
  [pdMethods.GetExternalTimestamp, '6.5'],
  [pdMethods.GetClusterInfo, '7.1'],
  [keyspaceMethods.UpdateKeyspaceState, '7.1'],
  [metaStorageMethods.Get, '7.1'],
  [resourceManagerMethods.ListResourceGroups, '7.1'],
  [pdMethods.GetMinTS, '7.5'],
  [pdMethods.GetGCSafePointV2, '7.5'],
  [keyspaceMethods.GetAllKeyspaces, '7.5'],
  [metaStorageMethods.Delete, '8.1'],
  [pdMethods.BatchScanRegions, '8.5'],
  [keyspaceMethods.LoadKeyspaceByID, 'main'],
  [pdMethods.GetGCState, 'main'],
  [pdMethods.AdvanceTxnSafePoint, 'main'],
  [pdMethods.SetGCBarrier, 'main'],
] as const;

describe.each(tikvVersions)('PD %s', (version) => {
  test('serves the methods of its version and no later ones', async () => {
    const { channel } = await pdOf(version);
    const isServed = (path: string) =>
      new Promise<boolean>((resolve) => {
        channel(0).unary(path, new Uint8Array(0), { deadline: systemClock.monotonic() + 30_000 }, (failure) =>
          resolve(failure?.code !== StatusCode.UNIMPLEMENTED),
        );
      });
    const served = await Promise.all(firstVersions.map(async ([{ path }]) => [path, await isServed(path)]));
    expect(served).toEqual(firstVersions.map(([{ path }, first]) => [path, isSince(version, first)]));
  });

  test('has the HTTP API of its version', async () => {
    const pd = await pdOf(version);
    expect(await (await http(pd, 'v1/version')).text()).toContain(`"v${releases[version].version}"`);
    const created = await http(pd, 'v2/keyspaces', { name: 'shop' });
    await created.text();
    expect(created.status).toBe(isSince(version, '7.1') ? 200 : 404);
    const resolved = (await (await http(pd, 'v1/min-resolved-ts?scope=1')).json()) as Record<string, unknown>;
    expect(resolved['stores_min_resolved_ts'] !== null).toBe(isSince(version, '7.5'));
  });

  test('names the regions that it could not scatter since 8.5', async () => {
    const { call } = await pdOf(version);
    expect(await call(pdMethods.ScatterRegion, { header, regionsId: [4n, 99n] })).toMatchObject({
      finishedPercentage: 50n,
      failedRegionsId: isSince(version, '8.5') ? [99n] : [],
    });
  });

  test('lets followers serve regions since 8.1', async () => {
    const { call } = await pdOf(version, 3);
    const options = { member: 1, metadata: [['pd-allow-follower-handle', '']] as const };
    const outcome = await call(pdMethods.GetRegionByID, { header, regionId: 4n }, options).then(
      ({ region }) => region?.id,
      (status: { readonly message: string }) => status.message,
    );
    expect(outcome).toBe(isSince(version, '8.1') ? 4n : 'not leader');
  });
});

describe('safe points', () => {
  test('PD 8.5 responds with the lowest safe point of all services, and ignores an update below it', async () => {
    const { call } = await pdOf('8.5');
    const update = async (service: string, safePoint: bigint, TTL: bigint) => {
      const serviceId = Buffer.from(service);
      const minimum = await call(pdMethods.UpdateServiceGCSafePoint, { header, serviceId, safePoint, TTL });
      return [Buffer.from(minimum.serviceId).toString(), minimum.minSafePoint];
    };
    expect(await update('backup', 10n, 60n)).toEqual(['gc_worker', 0n]);
    expect(await update('gc_worker', 30n, forever)).toEqual(['backup', 10n]);
    expect(await update('gc_worker', 5n, forever)).toEqual(['backup', 10n]);
    expect(await update('backup', 20n, 60n)).toEqual(['backup', 20n]);
    expect(await update('backup', 0n, 0n)).toEqual(['gc_worker', 30n]);
  });

  test('PD 8.5 lists no keyspace whose safe point was never set', async () => {
    const { call } = await pdOf('8.5');
    expect((await call(pdMethods.GetAllGCSafePointV2, { header })).gcSafePoints).toEqual([]);
  });

  test('only the keyspace service reports an unknown keyspace as ENTRY_NOT_FOUND', async () => {
    const { call } = await pdOf('main');
    const keyspaceScope = { keyspace: { $case: 'keyspaceId', keyspaceId: 77 } } as const;
    const gc = await call(pdMethods.GetGCState, { header, keyspaceScope });
    expect(gc.header?.error?.type).toBe(pdpb.ErrorType.UNKNOWN);
    const loaded = await call(keyspaceMethods.LoadKeyspace, { header, name: 'none' });
    expect(loaded.header?.error?.type).toBe(pdpb.ErrorType.ENTRY_NOT_FOUND);
  });
});
