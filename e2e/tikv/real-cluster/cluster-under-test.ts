import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import type { EmbeddedCluster, EmbeddedClusterOptions } from '@tikv-client/embedded-tikv';
import { systemClock, systemRandom } from '@tikv-client/runtime';
import { createTikvClient } from 'tikv-client';
import type { TikvClient, TikvClientDeps, TikvClientOptions } from 'tikv-client';
import { TestRunner, onTestFinished } from 'vitest';
import { ClusterRelease, imitatedVersion } from '../../../tools/peers/src/tikv/release-features.js';
import type { ReleaseFeature } from '../../../tools/peers/src/tikv/release-features.js';
import { keyspaceApi } from '../api-v2/keyspaces.js';

/** `npm run peers real-tikv` sets this to the URL of its control server, which lends real clusters to the tests. */
const controlUrl = process.env['TIKV_CONTROL_URL'];

/** Whether the tests of this folder run on real TiKV and PD processes. By default they run on the embedded cluster. */
export const isRealCluster = controlUrl !== undefined;

/** Releasing a real cluster restarts its stores and waits for their replicas. */
const releaseTimeoutMs = 300_000;

export interface ClusterKind {
  /** The data that the test writes. Under API v1 the two kinds cannot share a cluster. @default 'txn' */
  readonly data?: 'raw' | 'txn';
  /** @default 'v1' */
  readonly apiVersion?: 'v1' | 'v1ttl' | 'v2';
  /** Every region has a replica on every store. @default 1 */
  readonly stores?: 1 | 3;
  /** The test is skipped on a release that lacks one of these features. */
  readonly needs?: readonly ReleaseFeature[];
  /** Further options of the embedded cluster. A real cluster ignores them, and `PEERS_TIKV_VERSION` overrides `version`. */
  readonly embedded?: EmbeddedClusterOptions;
}

type StoreAction = 'stop-store' | 'start-store' | 'pause-store' | 'resume-store';

/** The operations that the two kinds of cluster implement differently. */
interface Servers {
  readonly pdEndpoints: readonly string[];
  readonly storeIds: readonly bigint[];
  readonly embedded?: EmbeddedCluster;
  actOnStore(action: StoreAction, storeId: bigint): Promise<void>;
  transferLeader(regionId: bigint, storeId: bigint): Promise<void>;
  merge(sourceId: bigint, targetId: bigint): Promise<void>;
  release(): Promise<void>;
}

/**
 * Provides a cluster until the current test finishes. A real cluster is reused by later tests, so keep all keys below
 * `prefix`. Faults are undone when the test finishes, and the test fails if a real server has crashed.
 */
export async function clusterUnderTest(kind: ClusterKind = {}): Promise<ClusterUnderTest> {
  const { data = 'txn', apiVersion = 'v1', stores = 1, needs = [] } = kind;
  const version = (imitatedVersion as EmbeddedClusterOptions['version']) ?? kind.embedded?.version;
  const servers =
    controlUrl === undefined
      ? await startEmbedded({ ...kind.embedded, version, apiVersion, stores })
      : await borrowReal(controlUrl, { data, apiVersion, stores });
  onTestFinished(() => servers.release(), releaseTimeoutMs);
  const release = await ClusterRelease.read(servers.pdEndpoints);
  skipIfLacking(release, needs);
  if (isRealCluster && apiVersion === 'v2') {
    // A new PD reports the default keyspace as missing for some time after it starts to serve.
    await until('the default keyspace can be loaded', async () =>
      createTikvClient({ pd: servers.pdEndpoints, apiVersion }).then(
        async (client) => client.close().then(() => true),
        () => false,
      ),
    );
  }
  return new ClusterUnderTest(servers, release, data, apiVersion);
}

/** Skips the current test. `npm run peers` counts the skips by their reason. */
export function skipTest(reason: string): never {
  const running = TestRunner.getCurrentTest();
  if (running === undefined) throw new Error(`no test is running to skip: ${reason}`);
  Object.assign(running.meta, { skipReason: reason });
  return running.context.skip(reason);
}

function skipIfLacking(release: ClusterRelease, needs: readonly ReleaseFeature[]): void {
  const reason = release.skipReason(needs);
  if (reason !== undefined) skipTest(reason);
}

/** Polls a condition on the system clock until it holds. */
export async function until(what: string, holds: () => boolean | Promise<boolean>, timeoutMs = 50_000): Promise<void> {
  const deadline = systemClock.monotonic() + timeoutMs;
  while (!(await holds())) {
    if (systemClock.monotonic() > deadline) throw new Error(`timed out waiting until ${what}`);
    await systemClock.sleep(isRealCluster ? 200 : 10);
  }
}

export class ClusterUnderTest {
  readonly isReal = isRealCluster;
  readonly release: ClusterRelease;
  readonly pdEndpoints: readonly string[];
  readonly storeIds: readonly bigint[];
  /** Undefined on a real cluster. */
  readonly embedded: EmbeddedCluster | undefined;
  /** Unique to this test. It ends with a slash. */
  readonly prefix = `${uniqueName()}/`;
  readonly #servers: Servers;
  readonly #data: 'raw' | 'txn';
  readonly #apiVersion: 'v1' | 'v1ttl' | 'v2';

  constructor(servers: Servers, release: ClusterRelease, data: 'raw' | 'txn', apiVersion: 'v1' | 'v1ttl' | 'v2') {
    this.release = release;
    this.pdEndpoints = servers.pdEndpoints;
    this.storeIds = servers.storeIds;
    this.embedded = servers.embedded;
    this.#servers = servers;
    this.#data = data;
    this.#apiVersion = apiVersion;
  }

  key(name: string): string {
    return this.prefix + name;
  }

  /** Creates a client of the cluster's API version. It is closed when the test finishes. */
  async connect(options: Partial<TikvClientOptions> = {}, deps: TikvClientDeps = {}): Promise<TikvClient> {
    const client = await createTikvClient({ pd: this.pdEndpoints, apiVersion: this.#apiVersion, ...options }, deps);
    onTestFinished(() => client.close());
    return client;
  }

  /** Creates a keyspace with a unique name and returns the name. Requires API v2. Skips the test on PD 6.5. */
  async createKeyspace(config: Readonly<Record<string, string>> = {}): Promise<string> {
    skipIfLacking(this.release, ['creation of keyspaces']);
    const name = uniqueName();
    await keyspaceApi(this.pdEndpoints[0], 'POST', '', { name, config });
    return name;
  }

  /** Splits regions at these keys of the client's keyspace, and waits until PD reports the new boundaries. */
  async split(client: TikvClient, ...keys: string[]): Promise<void> {
    await client.admin.splitRegions(keys, { data: this.#data, scatter: false });
    for (const key of keys) {
      await until(`a region starts at ${key}`, async () => {
        const region = await this.#regionOf(client, key);
        return region !== undefined && Buffer.from(key).equals(region.startKey);
      });
    }
  }

  /** Merges the region of one key into the adjacent region of another, and waits until PD reports that. */
  async merge(client: TikvClient, sourceKey: string, targetKey: string): Promise<void> {
    const [source, target] = [await this.#ledRegionOf(client, sourceKey), await this.#ledRegionOf(client, targetKey)];
    await this.#servers.merge(source.id, target.id);
    await until(`${sourceKey} is merged`, async () => (await this.#regionOf(client, sourceKey))?.id === target.id);
  }

  /** The store that leads the key's region, according to PD. */
  async leaderOf(client: TikvClient, key: string): Promise<bigint> {
    return (await this.#ledRegionOf(client, key)).leaderStoreId;
  }

  /** Transfers leadership of the key's region, by default to any other store. Returns the new leader's store. */
  async transferLeader(client: TikvClient, key: string, to?: bigint): Promise<bigint> {
    const leader = await this.leaderOf(client, key);
    const target = to ?? this.storeIds.find((id) => id !== leader);
    if (target === undefined) throw new Error('a leader transfer needs a cluster of three stores');
    await until(`store ${target} leads ${key}`, async () => {
      const { id, leaderStoreId } = await this.#ledRegionOf(client, key);
      if (leaderStoreId !== target) await this.#servers.transferLeader(id, target);
      return leaderStoreId === target;
    });
    return target;
  }

  /** Crashes a store (SIGKILL). It keeps its data. */
  stopStore(id: bigint): Promise<void> {
    return this.#servers.actOnStore('stop-store', id);
  }

  startStore(id: bigint): Promise<void> {
    return this.#servers.actOnStore('start-store', id);
  }

  /** Makes a store unresponsive while its connections stay open: SIGSTOP, or a partition of an embedded store. */
  pauseStore(id: bigint): Promise<void> {
    return this.#servers.actOnStore('pause-store', id);
  }

  resumeStore(id: bigint): Promise<void> {
    return this.#servers.actOnStore('resume-store', id);
  }

  async #regionOf(client: TikvClient, key: string) {
    return (await client.admin.regions({ start: key, end: `${key}\0` }, { data: this.#data }))[0];
  }

  async #ledRegionOf(client: TikvClient, key: string): Promise<{ id: bigint; leaderStoreId: bigint }> {
    let found = { id: 0n, leaderStoreId: 0n };
    await until(`the region of ${key} has a leader`, async () => {
      const region = await this.#regionOf(client, key);
      if (region?.leaderStoreId !== undefined) found = { id: region.id, leaderStoreId: region.leaderStoreId };
      return found.id !== 0n;
    });
    return found;
  }
}

/** Short enough for a keyspace name, which PD limits to 20 characters. */
function uniqueName(): string {
  return `case${systemRandom.below(2 ** 32).toString(36)}`;
}

async function startEmbedded(options: EmbeddedClusterOptions): Promise<Servers> {
  const embedded = await createEmbeddedCluster(options);
  return {
    embedded,
    pdEndpoints: embedded.pdEndpoints,
    storeIds: embedded.stores.map(({ id }) => id),
    async actOnStore(action, id) {
      if (action === 'stop-store') await embedded.stopStore(id);
      else if (action === 'start-store') await embedded.startStore(id);
      else if (action === 'pause-store') embedded.partitionStore(id);
      else embedded.healStore(id);
    },
    transferLeader(regionId, storeId) {
      embedded.transferLeader(regionId, storeId);
      return Promise.resolve();
    },
    merge: (sourceId, targetId) => embedded.mergeRegions(sourceId, targetId),
    release: () => embedded.close(),
  };
}

async function borrowReal(url: string, kind: ClusterKind): Promise<Servers> {
  const call = async (action: string, body: object): Promise<unknown> => {
    const response = await fetch(`${url}/${action}`, { method: 'POST', body: JSON.stringify(body) });
    if (!response.ok) throw new Error(`${action}: ${await response.text()}`);
    return response.json();
  };
  const { lease, pd, storeIds } = (await call('borrow', kind)) as { lease: number; pd: string[]; storeIds: number[] };
  return {
    pdEndpoints: pd,
    storeIds: storeIds.map(BigInt),
    async actOnStore(action, id) {
      await call(action, { lease, storeId: Number(id) });
    },
    async transferLeader(regionId, storeId) {
      await call('transfer-leader', { lease, regionId: Number(regionId), storeId: Number(storeId) });
    },
    async merge(sourceId, targetId) {
      await call('merge', { lease, regionId: Number(sourceId), targetId: Number(targetId) });
    },
    async release() {
      await call('release', { lease });
    },
  };
}
