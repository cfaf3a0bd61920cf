import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import type { EmbeddedCluster, EmbeddedClusterOptions } from '@tikv-client/embedded-tikv';
import { createGrpcListener } from '@tikv-client/transport';
import type { Listener } from '@tikv-client/transport';
import { createTikvClient } from 'tikv-client';
import type { TikvClient, TikvClientDeps, TikvClientOptions } from 'tikv-client';
import { onTestFinished } from 'vitest';
import { pausingClock as clock } from '../../../packages/runtime/test/pausing-clock.js';
import { ProxiedListener } from './proxied-listener.js';
import type { Outcome } from './simulated.js';
import { TappingListener } from './tapping-listener.js';

export async function startCluster(
  options: EmbeddedClusterOptions = {},
  listener?: Listener,
): Promise<EmbeddedCluster> {
  const cluster = await createEmbeddedCluster({ addressing: 'port', ...options }, { clock, listener });
  onTestFinished(() => cluster.close());
  return cluster;
}

export async function connect(
  cluster: { readonly pdEndpoints: readonly string[] },
  options: Partial<TikvClientOptions> = {},
  deps: TikvClientDeps = {},
): Promise<TikvClient> {
  const client = await createTikvClient({ pd: cluster.pdEndpoints, ...options }, { clock, ...deps });
  onTestFinished(() => client.close());
  return client;
}

/** Starts a cluster with a proxy in front of every port, and a tap on the requests that arrive. */
export async function startProxied(options: EmbeddedClusterOptions = {}) {
  const listener = new ProxiedListener(createGrpcListener({ clock }));
  onTestFinished(() => listener.close());
  const tap = new TappingListener(listener);
  return { cluster: await startCluster(options, tap), listener, tap };
}

/** Makes a call and measures it on the clock of the cluster and its clients. */
export async function timed<T>(call: () => Promise<T>): Promise<Outcome<T>> {
  const start = clock.monotonic();
  try {
    return { value: await call(), tookMs: clock.monotonic() - start };
  } catch (error) {
    return { error, tookMs: clock.monotonic() - start };
  }
}
