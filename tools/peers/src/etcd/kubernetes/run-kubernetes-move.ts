import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createTcpProxy } from '@tikv-client/simulator';
import type { TcpProxy } from '@tikv-client/simulator';
import { eventually } from '../../runner/eventually.js';
import { summary, verdictOf } from '../../runner/peer-result.js';
import type { PeerResult, Verdict } from '../../runner/peer-result.js';
import { buildEtcd } from '../../runner/toolchains.js';
import { EtcdServers } from '../etcd-servers.js';
import { SnapshotMoves } from '../snapshot-moves.js';
import { Informer } from './informer.js';
import type { KubeObject } from './informer.js';
import { installKubeApi, KubeApi, kubernetesVersion } from './kube-api.js';
import { compacts } from './run-kubernetes.js';

const namespace = '/api/v1/namespaces/default';
const collections = [`${namespace}/configmaps`, `${namespace}/secrets`];
/** The objects that each writer has to complete before and after each move. */
const objectsPerPhase = 30;

/**
 * Moves a running Kubernetes API server from three members of etcd to three front ends of `etcd-tikv`, and back.
 * Writers and informers run throughout. During each move, proxies block the API server's connections to the store.
 */
export async function runKubernetesMove(): Promise<PeerResult> {
  const program = installKubeApi();
  const folder = mkdtempSync(join(tmpdir(), 'peers-kubernetes-'));
  const servers = await EtcdServers.start({ name: 'etcd', command: [buildEtcd().etcd] }, 3);
  const moves = new SnapshotMoves(servers, folder);
  const proxies: TcpProxy[] = [];
  let api: KubeApi | undefined;
  try {
    for (const target of servers.endpoints) proxies.push(await createTcpProxy({ target }));
    const endpoints = proxies.map(({ address }) => address);
    api = await KubeApi.start(program, endpoints, folder);
    const { verdicts, notes } = await moveAndReturn(api, moves, proxies);
    return { ...summary({ name: '', about: '' }, kubernetesVersion, verdicts), notes };
  } finally {
    await api?.stop();
    await Promise.all(proxies.map((proxy) => proxy.close()));
    await servers.stop();
    await moves.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function moveAndReturn(
  api: KubeApi,
  moves: SnapshotMoves,
  proxies: readonly TcpProxy[],
): Promise<{ readonly verdicts: Verdict[]; readonly notes: string[] }> {
  const verdicts: Verdict[] = [];
  const notes: string[] = [];
  const controllers = collections.map((path) => new Controller(api, path));
  // An event is attached to a lease of an hour.
  const event = { metadata: { name: 'leased' }, involvedObject: { namespace: 'default' } };
  await eventually(
    'an event is created',
    async () => (await api.call('POST', `${namespace}/events`, event)).status === 201,
  );
  await Promise.all(controllers.map((controller) => controller.verify()));
  for (const [target, move] of [
    ['etcd-tikv', () => moves.toTikv()],
    ['etcd', () => moves.backToEtcd()],
  ] as const) {
    const check = async (title: string, run: () => Promise<unknown>): Promise<void> => {
      const problem = await run().then(() => undefined, String);
      verdicts.push(verdictOf(`on ${target}, ${title}`, problem?.slice(0, 600)));
    };
    const { body: held } = await api.call('GET', `${collections[0]}/object-0`);
    for (const proxy of proxies) await proxy.setMode({ kind: 'refuse' });
    for (const proxy of proxies) proxy.reset();
    const blockedAt = Date.now();
    // Writes that had already arrived may still commit.
    await sleep(2000);
    const before = await contentsOf(moves);
    await move();
    await check('the cluster ID and every key, revision, version and lease are the same', async () =>
      assert.deepEqual(await contentsOf(moves), before),
    );
    for (const proxy of proxies) await proxy.setMode({ kind: 'pass' });
    const downSeconds = Math.round((Date.now() - blockedAt) / 1000);
    await check('writes continue, and informers have every acknowledged one', () =>
      Promise.all(controllers.map((controller) => controller.verify())),
    );
    await check('a resource version from before the move allows exactly one update', async () => {
      const update = async (text: string): Promise<number> =>
        (await api.call('PUT', `${collections[0]}/object-0`, { ...(held as object), data: { text } })).status;
      controllers[0]!.forget('object-0');
      assert.deepEqual([await update(target), await update('late')], [200, 409]);
    });
    await check('the API server is ready and compacts', async () => {
      await eventually('it is ready', async () => (await api.call('GET', '/readyz')).status === 200);
      assert.equal(await compacts(api), undefined);
    });
    const lists = controllers.map(({ informer }) => informer.lists).join(' and ');
    notes.push(
      `to ${target}: ${before.kvs.length} keys, blocked for ${downSeconds} s; lists by the informers so far: ${lists}`,
    );
  }
  return { verdicts, notes };
}

/** Reads all keys from the store itself, and the lease of the event. */
async function contentsOf(moves: SnapshotMoves): Promise<{ clusterId: string; kvs: unknown[]; lease: string }> {
  const json = await moves.etcdctl('get', '', '--prefix', '-w', 'json');
  // Quote the lease IDs before parsing, because a JavaScript number cannot hold their 64 bits.
  const { kvs } = JSON.parse(json.replaceAll(/"lease":(\d+)/g, '"lease":"$1"')) as {
    readonly kvs: readonly { readonly key: string; readonly lease?: string }[];
  };
  const named = kvs.map((kv) => ({ ...kv, key: Buffer.from(kv.key, 'base64').toString() }));
  const id = BigInt(named.find(({ key }) => key === '/registry/events/default/leased')!.lease!).toString(16);
  return {
    clusterId: await moves.clusterId(),
    // The API server's own address has a lease of 15 s, which may expire while it is blocked.
    kvs: named.filter(({ key }) => !key.startsWith('/registry/masterleases/')),
    lease: /granted with TTL\(\d+s\)/.exec(await moves.etcdctl('lease', 'timetolive', id))![0],
  };
}

/** Keeps creating, updating and deleting the objects of a collection, and mirrors it. It runs until the API server stops. */
class Controller {
  readonly informer: Informer;
  readonly #api: KubeApi;
  readonly #path: string;
  /** The resource version of each object whose last write was acknowledged. `undefined` marks a deleted object. */
  readonly #expected = new Map<string, string | undefined>();

  constructor(api: KubeApi, path: string) {
    this.#api = api;
    this.#path = path;
    this.informer = new Informer(api, path);
    void this.#run();
  }

  /** Stops expecting a state of an object. */
  forget(name: string): void {
    this.#expected.delete(name);
  }

  /** Resolves when more objects have been written, and the informer has all of them. */
  async verify(): Promise<void> {
    const count = this.#expected.size + objectsPerPhase;
    await eventually(`${this.#path} takes writes`, async () => this.#expected.size >= count);
    const expected = [...this.#expected];
    await eventually(`the informer of ${this.#path} catches up`, async () => {
      for (const [name, version] of expected) assert.equal(this.informer.objects.get(name), version, name);
      return true;
    });
    assert.equal(this.informer.problem, undefined);
  }

  async #run(): Promise<void> {
    for (let count = 0; this.#api.isRunning; count += 1) {
      // The outcome of a failed write is unknown, so its object is not expected.
      await this.#write(`object-${count}`, count % 3).catch(() => undefined);
      await sleep(100);
    }
  }

  /** Creates an object, then updates it if `steps` is at least 1, and then deletes it if `steps` is 2. */
  async #write(name: string, steps: number): Promise<void> {
    const send = async (method: string, path: string, body?: object): Promise<KubeObject> => {
      const response = await this.#api.call(method, path, body);
      if (response.status >= 300) throw new Error(`${method} ${path}: ${response.status}`);
      return response.body as KubeObject;
    };
    const own = `${this.#path}/${name}`;
    let object = await send('POST', this.#path, { metadata: { name } });
    if (steps > 0) object = await send('PUT', own, { ...object, data: { text: btoa(name) } });
    if (steps > 1) await send('DELETE', own);
    this.#expected.set(name, steps > 1 ? undefined : object.metadata.resourceVersion);
  }
}
