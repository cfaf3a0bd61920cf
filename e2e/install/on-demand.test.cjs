// A user's Jest tests of the features that load code on first use. Jest runs the CommonJS build in a sandbox that has its
// own globals and no `import()`. `npm run check all` runs this file in a project that installed the packages.
const events = require('node:events');
const { get } = require('node:http');
const { createEmbeddedCluster } = require('@tikv-client/embedded-tikv');
const { rocksDbUnavailable } = require('@tikv-client/engine-rocksdb');
const { createEtcdClient } = require('@tikv-client/etcd-client');
const { createEtcdCluster } = require('@tikv-client/etcd-raft');
const { createEtcdFrontEnd } = require('@tikv-client/etcd-tikv');
const { openSqlServer } = require('@tikv-client/sql-session');
const { openClusterTarget, openEmbeddedTarget } = require('@tikv-client/test-harness');
const { startImportServer } = require('@tikv-client/tidb-import-mock');
const { createGrpcListener, createGrpcTransport } = require('@tikv-client/transport');

const opened = [];
afterEach(async () => {
  while (opened.length > 0) await opened.pop().close();
});

async function closedAfterTest(opening) {
  const resource = await opening;
  opened.push(resource);
  return resource;
}

async function startEtcd(options, deps) {
  const cluster = await closedAfterTest(createEtcdCluster(options));
  const { endpoints, clientTls: tls } = cluster;
  return { cluster, etcd: await closedAfterTest(createEtcdClient({ endpoints, tls }, deps)) };
}

async function expectWorking(etcd) {
  await etcd.put('color', 'blue');
  expect((await etcd.get('color')).text).toBe('blue');
}

async function expectPasswords(etcd) {
  await etcd.auth.addUser('ada', 'secret');
  await expect(etcd.auth.addUser('ada', 'secret')).rejects.toThrow('user name already exists');
}

test.each(globalThis.entryPoints)('%s loads', (entryPoint) => {
  expect(Object.keys(require(entryPoint))).not.toEqual([]);
});

describe('the embedded etcd', () => {
  test('hashes passwords', async () => {
    await expectPasswords((await startEtcd({})).etcd);
  });

  test('accepts a WebSocket', async () => {
    const { cluster } = await startEtcd({});
    const headers = {
      connection: 'Upgrade',
      upgrade: 'websocket',
      'sec-websocket-version': 13,
      'sec-websocket-key': Buffer.alloc(16).toString('base64'),
    };
    const request = get(`http://${cluster.endpoints[0].replace('http://', '')}/v3/watch`, { headers });
    const [response, socket] = await Promise.race([events.once(request, 'upgrade'), events.once(request, 'response')]);
    socket?.destroy();
    expect(response.statusCode).toBe(101);
  });

  test('generates certificates', async () => {
    await expectWorking((await startEtcd({ tls: 'mutual' })).etcd);
  });

  test('stores keys in RocksDB, or reports why this system cannot load it', async () => {
    const reason = process.env.ROCKSDB_REQUIRED === '1' ? undefined : rocksDbUnavailable();
    const starting = startEtcd({ engine: 'rocksdb' });
    if (reason === undefined) await expectWorking((await starting).etcd);
    else await expect(starting).rejects.toThrow(reason);
  });
});

test('the transport connects and listens with grpc-js', async () => {
  const choice = { implementation: 'grpc-js' };
  await expectWorking((await startEtcd({}, { transport: createGrpcTransport(choice) })).etcd);
  const server = await closedAfterTest(createGrpcListener(choice).listen({}, { address: '127.0.0.1:0' }));
  expect(server.address).toMatch(/^127\.0\.0\.1:\d+$/);
});

test('etcd on TiKV hashes passwords', async () => {
  const cluster = await closedAfterTest(createEmbeddedCluster());
  const frontEnd = await closedAfterTest(createEtcdFrontEnd({ tikv: { pd: cluster.pdEndpoints } }));
  await frontEnd.ready();
  await expectPasswords(await closedAfterTest(createEtcdClient({ endpoints: frontEnd.endpoints })));
});

test('a SQL session connects to the import mock', async () => {
  const mock = await closedAfterTest(startImportServer());
  const connection = await (await closedAfterTest(openSqlServer(mock.url))).connect();
  expect((await connection.query('SHOW IMPORT JOBS')).rows).toEqual([]);
});

describe('the harness', () => {
  test('starts an embedded cluster', async () => {
    const target = await closedAfterTest(openEmbeddedTarget({ apiVersion: 2, stores: 3, regions: 4 }));
    expect(target.faults.names).toContain('split');
  });

  test('opens a running cluster', async () => {
    const { pdEndpoints: pd } = await closedAfterTest(createEmbeddedCluster());
    const target = await closedAfterTest(openClusterTarget({ pd, apiVersion: 1, modes: ['raw'], timeoutMs: 30_000 }));
    expect(target.description).toContain(pd[0]);
  });
});
