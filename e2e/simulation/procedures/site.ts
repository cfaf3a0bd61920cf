import { encodeBytes, keyspacePrefix } from '@tikv-client/codec';
import type { EmbeddedCluster, EmbeddedClusterOptions } from '@tikv-client/embedded-tikv';
import type { World } from '@tikv-client/simulator';
import type { Listener } from '@tikv-client/transport';
import { createTikvClient, parseConnectionUrl } from 'tikv-client';
import type { TikvClient, TikvClientDeps } from 'tikv-client';
import type { StartCluster } from '../tikv-scenario.js';
import { CommitLog } from './commit-log.js';

/**
 * Where the data lives: under API v1, in the keyspace `DEFAULT`, or in the keyspace `shop`, which has its own safe
 * point if the TiKV version is `main`.
 */
export const layouts = ['v1', 'DEFAULT', 'shop'] as const;

interface SiteOptions {
  readonly name: string;
  readonly layout: (typeof layouts)[number];
  readonly cluster: EmbeddedClusterOptions;
  readonly listener: Listener;
}

/** A cluster, the keyspace that the scenario uses in it, and its history. */
export interface Site {
  readonly name: string;
  readonly cluster: EmbeddedCluster;
  readonly url: string;
  readonly log: CommitLog;
  /** A client that is never killed, for the checks. */
  readonly observer: TikvClient;
  /** Returns a transactional key in the form that region boundaries have. */
  boundary(key: string): Uint8Array;
  /** Adds the commit log's interceptor, which every client needs. */
  withLog(deps: TikvClientDeps): TikvClientDeps;
  connect(deps: TikvClientDeps): Promise<TikvClient>;
}

/** Slow timers keep the cost of a simulated minute low. */
const timing: EmbeddedClusterOptions = {
  gcLifeTimeMs: Infinity,
  tickMs: 2000,
  electionTimeoutMs: 5000,
  cdcResolvedTsIntervalMs: 4000,
};

/** Starts a cluster that collects no garbage by itself. */
export async function startSite(world: World, startCluster: StartCluster, options: SiteOptions): Promise<Site> {
  const { name, listener } = options;
  const { clock, network } = world;
  const random = world.random.fork(name);
  const cluster = await startCluster(
    { ...timing, ...options.cluster, apiVersion: options.layout === 'v1' ? 'v1' : 'v2' },
    { clock, random, listener },
  );
  // PD 6.5 cannot create keyspaces.
  const layout = options.layout === 'shop' && !(await createShop(world, cluster)) ? 'DEFAULT' : options.layout;
  const url = `tikv://${cluster.pdEndpoints.join(',')}?${layout === 'v1' ? 'apiVersion=v1' : `keyspace=${layout}`}`;
  const prefix = layout === 'v1' ? new Uint8Array(0) : keyspacePrefix('txn', layout === 'shop' ? 1 : 0);
  const log = new CommitLog(cluster, prefix.length);
  const withLog: Site['withLog'] = (deps) => ({
    ...deps,
    interceptors: [...(deps.interceptors ?? []), log.interceptor],
  });
  const connect: Site['connect'] = (deps) =>
    createTikvClient({ ...parseConnectionUrl(url), txn: { warnOnLeak: false, allowEmptyValues: true } }, withLog(deps));
  const observer = await connect({ clock, random: random.fork('observer'), transport: network.from('observer') });
  const boundary = (key: string): Uint8Array => encodeBytes(Buffer.concat([prefix, Buffer.from(key)]));
  world.note(`${name} is ${url}`);
  return { name, cluster, url, log, observer, boundary, withLog, connect };
}

async function createShop({ network }: World, cluster: EmbeddedCluster): Promise<boolean> {
  const body = Buffer.from(JSON.stringify({ name: 'shop', config: { gc_management_type: 'keyspace_level' } }));
  const response = await network.http(cluster.pdEndpoints[0]!, { method: 'POST', url: '/pd/api/v2/keyspaces', body });
  return response?.status === 200;
}
