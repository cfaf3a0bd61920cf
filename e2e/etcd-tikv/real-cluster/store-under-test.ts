import { createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { createEtcdFrontEnd } from '@tikv-client/etcd-tikv';
import type { EtcdFrontEnd } from '@tikv-client/etcd-tikv';
import type { RpcInterceptor, TikvClient } from 'tikv-client';
import { onTestFinished } from 'vitest';
import { Layout } from '../../../packages/etcd-tikv/src/format/layout.js';
import { clusterUnderTest, isRealCluster } from '../../tikv/real-cluster/cluster-under-test.js';
import type { ClusterUnderTest } from '../../tikv/real-cluster/cluster-under-test.js';

export interface StoreKind {
  readonly apiVersion: 'v1' | 'v2';
  /**
   * With `one`, a batch commits in one phase. With `many`, each table has its own region, and a batch commits in two
   * phases.
   */
  readonly regions: 'one' | 'many';
  /** The configuration of a new keyspace. @default the default keyspace is used */
  readonly keyspace?: Readonly<Record<string, string>>;
}

const mainKinds: readonly StoreKind[] = [
  { apiVersion: 'v1', regions: 'one' },
  { apiVersion: 'v2', regions: 'many' },
];
const otherKinds: readonly StoreKind[] = [
  { apiVersion: 'v1', regions: 'many' },
  { apiVersion: 'v2', regions: 'one' },
];
/** The kinds to test: every combination on a real cluster, and two of them on the embedded one. */
export const storeKinds = isRealCluster ? [...mainKinds, ...otherKinds] : mainKinds;

/** The front end's default for `txn.maxKeyBytes`. */
const maxTikvKeyBytes = 7275;
/** Long enough that a busy machine causes no takeover and no timeout. */
const electionTimeoutMs = 10_000;

/** A new etcd store on the cluster under test. Everything that it starts ends with the test. */
export class StoreUnderTest {
  readonly cluster: ClusterUnderTest;
  /** Reads the store's rows directly. */
  readonly tikv: TikvClient;
  readonly layout: Layout;
  readonly #apiVersion: StoreKind['apiVersion'];

  private constructor(cluster: ClusterUnderTest, tikv: TikvClient, apiVersion: StoreKind['apiVersion']) {
    this.cluster = cluster;
    this.tikv = tikv;
    this.#apiVersion = apiVersion;
    this.layout = new Layout(cluster.prefix.slice(0, -1), maxTikvKeyBytes);
  }

  static async create({ apiVersion, regions, keyspace }: StoreKind): Promise<StoreUnderTest> {
    const cluster = await clusterUnderTest({ apiVersion, embedded: { gcLifeTimeMs: Infinity } });
    const tikv = await cluster.connect({ keyspace: keyspace && (await cluster.createKeyspace(keyspace)) });
    const store = new StoreUnderTest(cluster, tikv, apiVersion);
    const { name, prefix } = store.layout;
    // The store's GC barrier would hold back garbage collection in later tests.
    onTestFinished(() => tikv.admin.unprotectHistory(`etcd-tikv-${name}`));
    if (regions === 'many') await cluster.split(tikv, ...['O', 'e', 'f', 'k', 'kb', 'l'].map((row) => prefix + row));
    return store;
  }

  /** Starts a front end with empty caches, and a client of it. The first front end becomes the sequencer. */
  async start(...interceptors: RpcInterceptor[]): Promise<{ frontEnd: EtcdFrontEnd; etcd: EtcdClient }> {
    const { cluster, layout, tikv } = this;
    const frontEnd = await createEtcdFrontEnd(
      {
        tikv: { pd: cluster.pdEndpoints, apiVersion: this.#apiVersion, keyspace: tikv.keyspace?.name },
        store: layout.name,
        garbageCollector: false,
        services: { electionTimeoutMs },
      },
      { tikv: { interceptors } },
    );
    onTestFinished(() => frontEnd.kill());
    await frontEnd.ready();
    const etcd = createEtcdClient({ endpoints: frontEnd.endpoints, timeoutMs: 50_000, attemptTimeoutMs: 50_000 });
    onTestFinished(() => etcd.close());
    return { frontEnd, etcd };
  }
}
