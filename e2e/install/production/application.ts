// The application of `npm run peers production`, which runs on the installed packages in a folder with certificates.
// Each IPC message names a command and its arguments, and gets the result. Any failure ends the process.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import type { EmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createEtcdClient } from '@tikv-client/etcd-client';
import { Etcd3, isRecoverableError } from '@tikv-client/etcd3';
import { UndeterminedError, createTikvClient, json } from 'tikv-client';
import { Load } from './load.js';
import type { Store } from './load.js';

const ca = readFileSync('ca.crt');
const identity = (name: string) => ({ cert: readFileSync(`${name}.crt`), key: readFileSync(`${name}.key`) });
const tls = { ca, ...identity('nameless') };
const [user, password] = ['app', 'secret'];
const timeoutMs = 30_000;
const isUndetermined = (error: unknown): boolean => error instanceof UndeterminedError;

const loads: Load[] = [];
let cluster: EmbeddedCluster;

const commands: Record<string, (...args: string[]) => Promise<unknown>> = {
  async startTikv() {
    const serverTls = { ...identity('server'), clientCa: ca };
    cluster = await createEmbeddedCluster({ pds: 3, advertiseHost: 'localhost', tls: serverTls });
    return cluster.pdEndpoints;
  },
  loadTikv: async (proxy) => loads.push(new Load(await tikvStore(proxy))),
  async loadEtcd(proxy, ...members) {
    await enableAuth(members);
    const stores = [etcdStore('app/direct/', members), etcdStore('app/proxied/', [proxy]), etcd3Store(proxy)];
    for (const store of await Promise.all(stores)) loads.push(new Load(store));
  },
  progress,
  async restartTikv() {
    for (const [place, { id }] of cluster.stores.entries()) {
      await cluster.restartStore(id);
      await cluster.stopPd(place);
      await cluster.startPd(place);
      await progress();
    }
  },
  verify: () => Promise.all(loads.map((load) => load.verify())),
  stopTikv: () => cluster.close(),
};

process.on('message', ([command, ...args]: [string, ...string[]]) => {
  void commands[command]!(...args).then((result) => process.send!(result ?? null));
});

async function progress(): Promise<void> {
  await Promise.all(loads.map((load) => load.progress()));
}

async function enableAuth(endpoints: string[]): Promise<void> {
  const root = createEtcdClient({ endpoints, tls: { ca, ...identity('root') }, timeoutMs });
  await root.auth.addUser('root');
  await root.auth.grantRole('root', 'root');
  await root.auth.enable();
  // From here on, the certificate's common name is the login.
  await root.auth.addUser(user, password);
  await root.auth.addRole(user);
  await root.auth.grantPermission(user, 'readWrite', { prefix: 'app/' });
  await root.auth.grantRole(user, user);
  root.close();
  const stranger = createEtcdClient({ endpoints, tls: { ca, ...identity('stranger') }, timeoutMs: 500 });
  await assert.rejects(stranger.get('app/'), { name: 'DeadlineExceededError' });
  stranger.close();
}

async function tikvStore(pd: string): Promise<Store> {
  const client = await createTikvClient({ pd, tls, timeoutMs });
  return {
    write: (key) => client.runTransaction(async (txn) => txn.prefix('app/', json()).put(key, key)),
    async list() {
      const entries = await (await client.snapshot()).prefix('app/', json<string>()).scan({ limit: 10_000 });
      return entries.map(({ value }) => value);
    },
    isUndetermined,
    close: () => client.close(),
  };
}

/** Its keys have a lease, so they last only while the renewals work. */
async function etcdStore(prefix: string, endpoints: string[]): Promise<Store> {
  const client = createEtcdClient({ endpoints, tls, user, password, timeoutMs });
  await assert.rejects(client.put('other', ''), { kind: 'permissionDenied' });
  const lease = await client.leases.grant(15);
  const watch = await client.watch({ prefix });
  const watched: string[] = [];
  const watching = (async () => {
    for await (const { events } of watch) watched.push(...events.map(({ kv }) => kv.text));
  })();
  return {
    write: (key) => client.put(prefix + key, key, { lease: lease.id }),
    list: async () => (await client.range({ prefix })).kvs.map(({ text }) => text),
    isUndetermined,
    watched,
    async close() {
      lease.lost.throwIfAborted();
      watch.close();
      await watching;
      client.close();
    },
  };
}

async function etcd3Store(proxy: string): Promise<Store> {
  const prefix = 'app/etcd3/';
  const client = new Etcd3({
    hosts: `https://${proxy}`,
    credentials: { rootCertificate: ca, certChain: tls.cert, privateKey: tls.key },
    auth: { username: user, password },
  });
  const watched: string[] = [];
  (await client.watch().prefix(prefix).create()).on('put', ({ value }) => watched.push(String(value)));
  return {
    write: (key) =>
      client
        .put(prefix + key)
        .value(key)
        .exec(),
    list: async () => Object.values(await client.getAll().prefix(prefix).strings()),
    isUndetermined: (error) => isRecoverableError(error as Error),
    watched,
    close: async () => client.close(),
  };
}
