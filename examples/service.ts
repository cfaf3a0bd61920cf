// A service for Kubernetes, with liveness and readiness probes, and a shutdown that drains the requests in flight.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createTikvClient } from 'tikv-client';

interface Service {
  readonly url: string;
  /** Shuts down gracefully. Call it on SIGTERM. */
  stop(): Promise<void>;
}

async function startService(pd: readonly string[]): Promise<Service> {
  const client = await createTikvClient({ pd });
  let stopping = false;
  const server = createServer((request, response) => {
    const respond = (status: number, body: string): void =>
      void response.writeHead(status, stopping ? { connection: 'close' } : {}).end(body);
    if (request.url === '/livez') return respond(200, 'alive');
    if (request.url === '/readyz') {
      // Readiness fails during shutdown, so that the load balancer stops sending requests.
      if (stopping) return respond(503, 'stopping');
      void client.health({ timeoutMs: 1_000 }).then(({ status }) => respond(status === 'down' ? 503 : 200, status));
      return;
    }
    client.raw.get(request.url ?? '/', { timeoutMs: 2_000 }).then(
      (value) => respond(value === undefined ? 404 : 200, String(Buffer.from(value ?? []))),
      (error: Error) => respond(503, error.message),
    );
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    async stop() {
      stopping = true;
      // Finish the requests first. A handler that is between two calls would find the client closed.
      const cutOff = setTimeout(() => server.closeAllConnections(), 10_000);
      await once(server.close(), 'close');
      clearTimeout(cutOff);
      await client.close({ drainMs: 5_000 });
    },
  };
}

export async function main(print: (line: string) => void): Promise<void> {
  const cluster = await createEmbeddedCluster({ stores: 3 });
  const service = await startService(cluster.pdEndpoints);
  const get = async (path: string): Promise<string> => {
    const response = await fetch(service.url + path, { headers: { connection: 'close' } });
    return `${path} ${response.status} ${await response.text()}`;
  };
  print(await get('/livez'));
  print(await get('/readyz'));
  for (const { id } of cluster.stores) await cluster.stopStore(id);
  print(await get('/readyz'));
  await service.stop();
  await cluster.close();
}
