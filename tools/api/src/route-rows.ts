import { readdirSync } from 'node:fs';
import { createAdminApi } from '../../../packages/embedded-tikv/src/cli/admin-api.js';
import { createEmbeddedCluster } from '../../../packages/embedded-tikv/src/cluster/create-embedded-cluster.js';
import { statusHandler } from '../../../packages/embedded-tikv/src/cluster/front/status-port.js';
import type { Route } from '../../../packages/embedded-tikv/src/pd/http/route-table.js';
import type { Store } from '../../../packages/embedded-tikv/src/store/store.js';
import { createEtcdCluster } from '../../../packages/etcd-raft/src/cluster/create-etcd-cluster.js';
import { gatewayRoutes } from '../../../packages/etcd-server/src/gateway/gateway-routes.js';
import { createEtcdFrontEnd } from '../../../packages/etcd-tikv/src/index.js';
import type { Row } from './name-list.js';
import { keysOfTable, wordsIn } from './source-tables.js';

/** The HTTP routes of the servers, with their methods where the server has them in a table. */
export async function routeRows(): Promise<Row[]> {
  return [
    ...(await pdRows()),
    ...(await adminRows()),
    ...(await storeRows()),
    ...(await etcdRaftRows()),
    ...(await etcdTikvRows()),
  ];
}

const emptyRequest = { headers: {}, body: new Uint8Array(), signal: new AbortController().signal };

function pathsIn(file: string): string[] {
  return wordsIn(file).filter((word) => /^\/[a-z][\w/-]*$/.test(word));
}

/** Each module of PD's HTTP API exports its table as `…Routes`. */
async function pdRows(): Promise<Row[]> {
  const folder = new URL('../../../packages/embedded-tikv/src/pd/http/', import.meta.url);
  const rows: Row[] = [];
  for (const file of readdirSync(folder).filter((name) => /(?<!\.test)\.ts$/.test(name))) {
    const module = (await import(new URL(file, folder).href)) as Record<string, readonly Route[]>;
    const routes = Object.entries(module).flatMap(([name, table]) => (name.endsWith('Routes') ? table : []));
    rows.push(...routes.map(({ path, methods }): Row => [`embedded-tikv pd ${path}`, Object.keys(methods)]));
  }
  return rows;
}

/**
 * Finds the admin routes by trying candidates. Without a cluster, the handler responds with 503 to the routes that it
 * has, and runs none of them.
 */
async function adminRows(): Promise<Row[]> {
  const handle = createAdminApi(() => undefined);
  const rows: Row[] = [];
  for (const word of wordsIn('embedded-tikv/src/cli/admin-api.ts').filter((one) => /^[a-z-]+$/.test(one))) {
    const url = `/embedded/v1/${word}`;
    for (const method of ['GET', 'POST']) {
      if ((await handle({ ...emptyRequest, method, url })).status === 503)
        rows.push([`embedded-tikv pd ${url}`, [method]]);
    }
  }
  return rows;
}

/**
 * Finds the status port's routes by trying candidates. The handler gets an empty object as its store, so an existing
 * route may throw. Only unknown paths get "path not found".
 */
async function storeRows(): Promise<Row[]> {
  const handle = statusHandler({} as Store, 1, false);
  const isServed = async (method: string, url: string): Promise<boolean> => {
    try {
      return (await handle({ ...emptyRequest, method, url })).body !== 'path not found';
    } catch {
      return true;
    }
  };
  const rows: Row[] = [];
  for (const path of [...pathsIn('embedded-tikv/src/cluster/front/status-port.ts'), '/region/{id}']) {
    for (const method of ['GET', 'POST']) {
      if (await isServed(method, path.replace('{id}', '1'))) rows.push([`embedded-tikv store ${path}`, [method]]);
    }
  }
  return rows;
}

async function etcdRaftRows(): Promise<Row[]> {
  await using cluster = await createEtcdCluster();
  return [
    ...(await etcdClientRows('etcd-raft', cluster.endpoints[0]!)),
    ...pathsIn('etcd-raft/src/member/members-endpoint.ts').map((path): Row => [`etcd-raft peer ${path}`]),
  ];
}

async function etcdTikvRows(): Promise<Row[]> {
  await using cluster = await createEmbeddedCluster({ stores: 1 });
  await using frontEnd = await createEtcdFrontEnd({ tikv: { pd: cluster.pdEndpoints } });
  await frontEnd.ready();
  return await etcdClientRows('etcd-tikv', frontEnd.endpoints[0]!);
}

async function etcdClientRows(server: string, endpoint: string): Promise<Row[]> {
  return [
    ...Object.keys(gatewayRoutes).map((path): Row => [`${server} client ${path}`, ['POST']]),
    ...(await etcdStatusRows(server, endpoint)),
    [`${server} kv /{key}`, keysOfTable('etcd-server/src/gateway/key-api.ts', 'methods')],
    ...pathsIn('etcd-server/src/gateway/key-api.ts').map((path): Row => [`${server} kv ${path}`]),
  ];
}

/**
 * Finds the health and status routes, which have no table, by requesting every path that the handlers' sources mention
 * from a server on loopback.
 */
async function etcdStatusRows(server: string, endpoint: string): Promise<Row[]> {
  const words = ['health-endpoints', 'client-http'].flatMap((name) => wordsIn(`etcd-server/src/member/${name}.ts`));
  const names = [...new Set(words)].filter((word) => /^\/?[a-z][a-z_/]*$/.test(word));
  const served = async (paths: readonly string[]): Promise<string[]> => {
    const found: string[] = [];
    for (const path of paths) {
      const response = await fetch(`http://${endpoint}${path}`);
      await response.arrayBuffer();
      if (response.ok) found.push(path);
    }
    return found;
  };
  const pages = await served(names.map((name) => name.replace(/^\/?/, '/')));
  const checks = names.filter((name) => name.includes('_')).flatMap((name) => [`/livez/${name}`, `/readyz/${name}`]);
  const rows = [...pages, ...(await served(checks))].map((path): Row => [`${server} client ${path}`, ['GET']]);
  const beta = await fetch(`http://${endpoint}/v3beta/maintenance/status`, { method: 'POST', body: '{}' });
  await beta.arrayBuffer();
  return beta.ok ? [...rows, [`${server} client /v3beta/*`, ['POST']]] : rows;
}
