import { systemClock } from '@tikv-client/runtime';
import type { Logger } from '@tikv-client/runtime';
import { createGrpcListener, createGrpcTransport } from '@tikv-client/transport';
import type { Listener } from '@tikv-client/transport';
import { Registry } from 'prom-client';
import type { SignedTokens } from '../server/signed-tokens.js';
import { atAnyAddress } from './any-address.js';
import { connectionLimit } from './connection-limit.js';
import { addOpenFileMetrics } from './open-files.js';
import { addProcessMetrics } from './process-metrics.js';
import type { NetworkConfig } from './network-config.js';
import type { FilesBySide } from './tls/certificate-metrics.js';
import type { SecurePorts } from './tls/secure-ports.js';
import type { Networking } from './tls/secure-networking.js';

/** What a server needs from its process. */
export interface ServerResources {
  readonly clients: Listener;
  readonly peers: Networking;
  /** A registry with the metrics of the process. */
  readonly metrics: Registry;
  /** The JWT signer, or `undefined` for simple tokens. */
  readonly signedTokens: SignedTokens | undefined;
}

/**
 * Prepares the listeners, TLS, metrics and tokens. The code for TLS and JWTs is loaded only if it is needed.
 * @param dataDir Where self-signed certificates are kept. Without it they are kept in memory.
 */
export async function serverResources(
  config: NetworkConfig & { readonly authToken: string },
  dataDir: string | undefined,
  logger: Logger,
): Promise<ServerResources> {
  const { authToken, clientTls, deferBdpPingAcks, keepalive, localAddress, peerTls, reusePort } = config;
  const deps = { clock: systemClock, logger };
  const listener = atAnyAddress(createGrpcListener(deps));
  const plain: Networking = {
    listener: { listen: (handlers, settings) => listener.listen(handlers, { ...settings, reusePort }) },
    transport: createGrpcTransport({ clock: systemClock, localAddress }),
  };
  const certificates: FilesBySide = {};
  const networkingFor = async (ports: SecurePorts | undefined, side: 'client' | 'peer'): Promise<Networking> => {
    if (ports === undefined) return plain;
    const { secureNetworking } = await import('./tls/secure-networking.js');
    const { files, ...secure } = await secureNetworking(plain, ports, side, dataDir, deps);
    certificates[side] = files;
    return secure;
  };
  const metrics = new Registry();
  addProcessMetrics(metrics);
  addOpenFileMetrics(metrics);
  const peers = await networkingFor(peerTls, 'peer');
  const clients = await networkingFor(clientTls, 'client');
  if (peerTls !== undefined || clientTls !== undefined) {
    const { addCertificateMetrics } = await import('./tls/certificate-metrics.js');
    addCertificateMetrics(metrics, certificates);
  }
  const maxConnections = await connectionLimit();
  return {
    clients: {
      listen: (handlers, settings) =>
        clients.listener.listen(handlers, { ...settings, ...keepalive, deferBdpPingAcks, maxConnections }),
    },
    peers,
    metrics,
    signedTokens: authToken === 'simple' ? undefined : await tokensOf(authToken),
  };
}

async function tokensOf(authToken: string): Promise<SignedTokens | undefined> {
  const { authTokens } = await import('./auth-token.js');
  return authTokens(authToken, systemClock);
}
