import { get } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { connectToHost } from '@tikv-client/runtime';
import type { Logger } from '@tikv-client/runtime';
import { createProxiedTransport } from '@tikv-client/simulator';
import type { ProxiedTransport } from '@tikv-client/simulator';
import type { Target } from '@tikv-client/workloads';
import type { ChannelTls } from 'tikv-client';
import type { EtcdLogin } from '../../config/cluster-target.js';
import { apiVersionOf, isReal, modesOf } from '../../run/options.js';
import type { DemoOptions } from '../../run/options.js';
import { networkFaults } from '../../target/faults/network-faults.js';
import { joinFaults, needProxy } from '../../target/faults/real-faults.js';
import { startServer } from '../../target/faults/started-server.js';
import { UnreachableError } from '../../target/unreachable-error.js';
import { readPem } from '../plan/read-files.js';

export interface OpenTargetDeps {
  readonly logger?: Logger | undefined;
  /** The login for etcd with authentication. It is kept apart from the options, which are written into results. */
  readonly login?: EtcdLogin | undefined;
}

/**
 * Opens a real or embedded cluster, importing only the client that it needs. Throws UnreachableError or
 * ServerStartError.
 */
export async function openTarget(options: DemoOptions, { logger, login }: OpenTargetDeps = {}): Promise<Target> {
  if (!isReal(options)) return openEmbedded(options, logger);
  const { pd, etcd = [], start, faults = [] } = options;
  const addresses = pd ?? etcd;
  const tls = tlsOf(options);
  const server = start === undefined ? undefined : await startServer(start, addresses);
  let proxy: ProxiedTransport | undefined;
  const end = async (): Promise<void> => {
    await proxy?.close();
    await server?.close();
  };
  try {
    proxy = needProxy(faults) ? await createProxiedTransport() : undefined;
    const target = await openReal(options, { transport: proxy, logger, login }, tls);
    return {
      ...target,
      faults: joinFaults(server?.faults, proxy === undefined ? undefined : networkFaults(proxy)),
      async close() {
        try {
          await target.close();
        } finally {
          await end();
        }
      },
    };
  } catch (error) {
    await end();
    throw new UnreachableError(pd === undefined ? 'etcd' : 'tikv', addresses, error);
  }
}

/**
 * Fills in the API version of a real TiKV cluster, unless it is given or the cluster is not started yet. Throws UnreachableError.
 */
export async function withDetectedApiVersion(options: DemoOptions, logger: Logger | undefined): Promise<DemoOptions> {
  const { pd, apiVersion, start, callTimeoutMs: timeoutMs } = options;
  if (pd === undefined || apiVersion !== undefined || start !== undefined) return options;
  const tls = tlsOf(options);
  const { createTikvClient } = await import('tikv-client');
  try {
    await using client = await createTikvClient({ pd, tls, timeoutMs }, { logger });
    return { ...options, apiVersion: client.apiVersion === 'v2' ? 2 : 1 };
  } catch (error) {
    throw new UnreachableError('tikv', pd, error);
  }
}

async function openReal(
  options: DemoOptions,
  { login, ...deps }: OpenTargetDeps & { readonly transport: ProxiedTransport | undefined },
  tls: ChannelTls | undefined,
): Promise<Target> {
  const { pd, etcd = [], callTimeoutMs: timeoutMs } = options;
  if (pd === undefined) {
    const { openEtcdTarget } = await import('../../target/etcd/etcd-target.js');
    return openEtcdTarget({ endpoints: etcd, timeoutMs, tls, ...login }, deps);
  }
  const [{ openClusterTarget }, { openClient }] = await Promise.all([
    import('../../target/tikv/cluster-target.js'),
    import('../../target/tikv/client-target.js'),
  ]);
  const apiVersion = apiVersionOf(options);
  const keyspace = options.keyspace ?? (apiVersion === 2 ? 'DEFAULT' : undefined);
  const address = { pd, apiVersion, keyspace, modes: modesOf(options), timeoutMs, tls };
  const all =
    deps.transport === undefined ? { logger: deps.logger } : { ...deps, ...(tls === undefined ? { http } : {}) };
  return openClusterTarget(address, (where, how) => openClient(where, how, all));
}

function tlsOf({ ca, cert, key }: DemoOptions): ChannelTls | undefined {
  return ca === undefined && cert === undefined
    ? undefined
    : { ca: readPem('ca', ca), cert: readPem('cert', cert), key: readPem('key', key) };
}

/**
 * Fetches a URL over plain HTTP. A client with a custom transport needs this function to read the stores' versions. The
 * requests bypass the proxy, so network faults do not affect them.
 */
async function http(url: string, signal: AbortSignal): Promise<string> {
  const { hostname, port } = new URL(url);
  const createConnection = () => connectToHost({ host: hostname.replaceAll(/[[\]]/g, ''), port: Number(port || 80) });
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    get(url, { createConnection, defaultPort: 80, signal }, resolve).on('error', reject);
  });
  const body = await text(response);
  if (response.statusCode !== 200) throw new Error(`status ${response.statusCode}`);
  return body;
}

async function openEmbedded(options: DemoOptions, logger: Logger | undefined): Promise<Target> {
  const { etcd, stores, regions } = options;
  if (etcd !== undefined) {
    const { openEmbeddedEtcdTarget } = await import('../../target/etcd/etcd-target.js');
    return openEmbeddedEtcdTarget({ members: stores }, { logger });
  }
  const { openEmbeddedTarget } = await import('../../target/tikv/embedded-target.js');
  return openEmbeddedTarget({ apiVersion: apiVersionOf(options), stores, regions }, { logger });
}
