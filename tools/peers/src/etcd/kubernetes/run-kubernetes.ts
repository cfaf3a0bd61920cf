import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { summary, verdictOf } from '../../runner/peer-result.js';
import type { PeerResult, Verdict } from '../../runner/peer-result.js';
import { buildEtcd } from '../../runner/toolchains.js';
import { EtcdServers } from '../etcd-servers.js';
import type { EtcdProgram } from '../etcd-servers.js';
import { leaderOf } from '../leader.js';
import { frontEndProgram } from '../our-program.js';
import { eventually } from '../../runner/eventually.js';
import { takeOver } from '../programs/take-over.js';
import { installKubeApi, KubeApi, kubernetesVersion } from './kube-api.js';

const path = '/api/v1/namespaces/default/configmaps';
const objects = 120;

interface ObjectList {
  readonly items: readonly { readonly metadata: { readonly name: string } }[];
  readonly metadata: { readonly resourceVersion: string; readonly continue?: string };
}

interface WatchEvent {
  readonly type: string;
  readonly object: { readonly metadata: { readonly name?: string; readonly resourceVersion: string } };
}

/**
 * Runs Kubernetes' API server on three etcd members, and replaces them with `etcd-raft` while it runs. Each member is
 * then killed once.
 *
 * The API server reads paged lists at one revision and coordinates compaction with a transaction. It also serves reads
 * from a cache, which it keeps current with watches and progress requests.
 */
export function runKubernetes(): Promise<PeerResult> {
  const { etcd, etcdctl } = buildEtcd();
  return runCases({ name: 'etcd', command: [etcd] }, 3, {
    "etcd-raft takes etcd's place": (api, servers) => putInPlace(api, servers, etcdctl),
    ...cases,
  });
}

/** The API server on two front ends of `etcd-tikv`. Each is killed and restarted. In the end the sequencer is killed and stays down. */
export function runKubernetesOnTikv(): Promise<PeerResult> {
  const { etcdctl } = buildEtcd();
  return runCases(frontEndProgram(), 2, {
    ...cases,
    'no change is missed when the sequencer is killed': (api, servers) =>
      writeDuring(api, 'takeover', async () => {
        await servers.kill(await leaderOf(etcdctl, servers.endpoints));
        await eventually('an object is created', async () => (await create(api, `probe-${randomUUID()}`)) === 201);
      }),
    'it compacts on the remaining front end': compacts,
  });
}

/** Resolves with the problem, if there is one. */
type Case = (api: KubeApi, servers: EtcdServers) => Promise<string | undefined>;

async function runCases(store: EtcdProgram, size: number, all: Readonly<Record<string, Case>>): Promise<PeerResult> {
  const program = installKubeApi();
  const folder = mkdtempSync(join(tmpdir(), 'peers-kubernetes-'));
  const servers = await EtcdServers.start(store, size);
  let api: KubeApi | undefined;
  try {
    api = await KubeApi.start(program, servers.endpoints, folder);
    const verdicts: Verdict[] = [];
    for (const [id, run] of Object.entries(all)) verdicts.push(verdictOf(id, await run(api, servers).catch(String)));
    return summary({ name: 'kubernetes', about: '' }, kubernetesVersion, verdicts);
  } finally {
    await api?.stop();
    await servers.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * Replaces etcd with `etcd-raft`. A watch and a resource version from before must still work afterwards. Resolves with
 * the problem, if there is one.
 */
async function putInPlace(api: KubeApi, servers: EtcdServers, etcdctl: string): Promise<string | undefined> {
  await create(api, 'before');
  const { body } = await api.call('GET', `${path}/before`);
  const { metadata } = body as WatchEvent['object'];
  const seen = new Map<string, number>();
  const watching = follow(api, metadata.resourceVersion, seen, 'after');
  await takeOver(servers, etcdctl);
  const changed = { ...(body as object), data: { a: '1' } };
  await eventually(
    'the object is changed',
    async () => (await api.call('PUT', `${path}/before`, changed)).status === 200,
  );
  await create(api, 'after');
  await Promise.race([watching, new Promise((resolve) => setTimeout(resolve, 30_000).unref())]);
  return seen.get('after') === 1 ? undefined : `the watch reported a new object ${seen.get('after') ?? 0} times`;
}

const cases: Readonly<Record<string, Case>> = {
  'the pages of a list come from one revision': async (api) => {
    for (let place = 0; place < objects; place += 1) await create(api, `page-${String(place).padStart(3, '0')}`);
    const found: string[] = [];
    const versions = new Set<string>();
    let next = '';
    do {
      const { body } = await api.call('GET', `${path}?limit=50&continue=${next}`);
      const { items, metadata } = body as ObjectList;
      found.push(...items.map(({ metadata: { name } }) => name).filter((name) => name.startsWith('page-')));
      versions.add(metadata.resourceVersion);
      // Delete an object after the first page. The later pages read the same revision, so they must still list it.
      if (next === '') await api.call('DELETE', `${path}/page-${objects - 1}`);
      next = encodeURIComponent(metadata.continue ?? '');
    } while (next !== '');
    return found.length === objects && versions.size === 1
      ? undefined
      : `${found.length} of ${objects} objects at ${versions.size} versions`;
  },
  'the later of two conflicting updates is rejected': async (api) => {
    const { body } = await api.call('GET', `${path}/page-000`);
    const changed = { ...(body as object), data: { a: '1' } };
    const statuses = [
      await api.call('PUT', `${path}/page-000`, changed),
      await api.call('PUT', `${path}/page-000`, changed),
    ];
    const codes = statuses.map(({ status }) => status).join();
    return codes === '200,409' ? undefined : codes;
  },
  'no change is missed while each member is killed and restarted': (api, servers) =>
    writeDuring(api, 'kill', async () => {
      for (const endpoint of servers.endpoints) await servers.restart(endpoint);
    }),
  'it compacts, and rejects a compacted revision': compacts,
};

/** Creates objects while `fault` runs. Each acknowledged one must be listed afterwards, and reported once by a watch. */
async function writeDuring(api: KubeApi, prefix: string, fault: () => Promise<void>): Promise<string | undefined> {
  const last = `${prefix}-last`;
  const seen = new Map<string, number>();
  const { body } = await api.call('GET', path);
  const watching = follow(api, (body as ObjectList).metadata.resourceVersion, seen, last);
  const made: string[] = [];
  let isOver = false;
  const writing = (async () => {
    for (let place = 0; !isOver; place += 1) {
      const name = `${prefix}-${place}`;
      if ((await create(api, name)) === 201) made.push(name);
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  })();
  try {
    await fault();
  } finally {
    isOver = true;
    await writing;
  }
  await create(api, last);
  await Promise.race([watching, new Promise((resolve) => setTimeout(resolve, 30_000).unref())]);
  const listed = new Set(((await api.call('GET', path)).body as ObjectList).items.map(({ metadata }) => metadata.name));
  const lost = made.filter((name) => !listed.has(name));
  const missed = made.filter((name) => seen.get(name) !== 1);
  return lost.length + missed.length === 0 && made.length > 0
    ? undefined
    : `of ${made.length} objects, ${lost.length} are lost and ${missed.length} were not reported exactly once: ${missed.slice(0, 3).join()}`;
}

/** Waits until the API server has compacted its current revision. Resolves with the problem, if there is one. */
export async function compacts(api: KubeApi): Promise<string | undefined> {
  const { body } = await api.call('GET', path);
  const { resourceVersion } = (body as ObjectList).metadata;
  for (let attempt = 0; attempt < 300; attempt += 1) {
    await create(api, `old-${resourceVersion}-${attempt}`);
    const { status } = await api.call('GET', `${path}?resourceVersionMatch=Exact&resourceVersion=${resourceVersion}`);
    if (status === 410) return undefined;
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  return `${resourceVersion} can still be read`;
}

/**
 * Counts the ADDED events of each object, until an event for the object `until` arrives. A watch that ends is resumed
 * from its last resource version.
 */
async function follow(api: KubeApi, from: string, seen: Map<string, number>, until: string): Promise<void> {
  let version = from;
  while (api.isRunning) {
    for await (const line of api.lines(`${path}?watch=1&allowWatchBookmarks=true&resourceVersion=${version}`)) {
      const { type, object } = JSON.parse(line) as WatchEvent;
      if (type === 'ERROR') throw new Error(line);
      version = object.metadata.resourceVersion;
      const { name = '' } = object.metadata;
      if (type === 'ADDED') seen.set(name, (seen.get(name) ?? 0) + 1);
      if (name === until) return;
    }
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

async function create(api: KubeApi, name: string): Promise<number> {
  return (await api.call('POST', path, { metadata: { name }, data: { text: name } })).status;
}
