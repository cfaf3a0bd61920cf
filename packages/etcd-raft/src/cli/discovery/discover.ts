import { InitialClusterError } from '@tikv-client/raft-node';
import type { InitialCluster } from '@tikv-client/raft-node';
import type { Clock, Logger } from '@tikv-client/runtime';
import { createGrpcTransport, parseEndpoint } from '@tikv-client/transport';
import type { Channel, ChannelOptions } from '@tikv-client/transport';
import { readFile } from 'node:fs/promises';
import { EtcdEnd } from '../../migrate/etcd-end.js';
import type { Discovery, RegistryDiscovery } from './discovery-flags.js';
import { joinRegistry } from './join-registry.js';
import { findSrvMembers } from './srv-records.js';
import type { Resolver } from './srv-records.js';

export interface DiscoverDeps {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly resolver: Resolver;
  readonly signal: AbortSignal;
}

/**
 * Discovers the members of a new cluster. `own` describes this member.
 * @throws InitialClusterError, or the error of reading a certificate file
 */
export async function discover(own: InitialCluster, discovery: Discovery, deps: DiscoverDeps): Promise<InitialCluster> {
  if (discovery.kind === 'srv') return findSrvMembers(own, discovery, deps);
  if (own.state === 'existing') {
    throw new InitialClusterError('discovery URL should not be set when joining existing initial cluster');
  }
  const { clock, logger, signal } = deps;
  const { endpoints, requestTimeoutMs, token, user } = discovery;
  const channels = await openChannels(discovery, clock);
  const report = (): void => undefined;
  const name = endpoints.join();
  const registry = new EtcdEnd({ name, channels, clock, signal, report, user, retryTimeoutMs: requestTimeoutMs });
  try {
    return await joinRegistry(own, token, { registry, clock, logger, signal });
  } finally {
    for (const channel of channels) channel.close();
  }
}

async function openChannels(discovery: RegistryDiscovery, clock: Clock): Promise<readonly Channel[]> {
  const { connectTimeoutMs, files, isSecure, keepaliveTimeMs, keepaliveTimeoutMs, verifiesServer } = discovery;
  const read = async (path: string) => (path === '' ? undefined : readFile(path));
  const [ca, cert, key] = await Promise.all([files.ca, files.cert, files.key].map(read));
  const options: ChannelOptions = { connectTimeoutMs, keepaliveTimeMs, keepaliveTimeoutMs };
  const tls = { ca, cert, key, rejectUnauthorized: verifiesServer, opensslOnly: discovery.opensslOnly };
  const secure: ChannelOptions = { ...options, tls };
  const transport = createGrpcTransport({ clock });
  return discovery.endpoints.map((endpoint) => {
    const speaksTls = /^(?:https|unixs):/.test(endpoint) || (isSecure && !endpoint.startsWith('http://'));
    return transport.open(parseEndpoint(endpoint, 'discovery-endpoints'), speaksTls ? secure : options);
  });
}
