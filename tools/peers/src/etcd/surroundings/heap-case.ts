import assert from 'node:assert/strict';
import { Agent } from 'node:https';
import { eventually } from '../../runner/eventually.js';
import type { Scene } from './scene.js';

const heapMebibytes = 64;
/** The most operations that a transaction may have by default. */
const keysPerWrite = 128;
/** More keys than the heap can hold. */
const maxKeys = 1_000_000;
const bulk = { key: btoa('bulk/'), range_end: btoa('bulk0') };

/** Posts through the first member until it succeeds, and returns the response. `tolerated` errors are returned too. */
type Post = (path: string, body: object, tolerated?: RegExp) => Promise<string>;

/** The servers have a small heap, and clients write more than fits in it. No server may exit. */
export async function smallHeap(scene: Scene): Promise<void> {
  const cluster = await scene.prepare();
  await scene.start(() => ({ NODE_OPTIONS: `--max-old-space-size=${heapMebibytes}` }));
  const agent = new Agent({ keepAlive: true });
  const post: Post = async (path, body, tolerated) => {
    let response = '';
    await eventually(path, async () => {
      response = await cluster.post(0, path, body, { agent }).catch((error: unknown) => {
        if (tolerated?.test(String(error)) === true) return String(error);
        throw error;
      });
      return true;
    });
    return response;
  };
  await (scene.server === 'etcd-raft' ? reachNoSpace(scene, post) : outgrowHeap(post));
  await scene.assertRecovers();
  for (const member of cluster.members) assert.equal(scene.supervisor.exitCount(member), 0, `member ${member} exited`);
}

/** The index of `etcd-raft` is on the heap, so small keys raise NOSPACE. Then a client frees space and disarms it. */
async function reachNoSpace({ cluster, supervisor }: Scene, post: Post): Promise<void> {
  const noSpace = /database space exceeded/;
  const value = btoa('v'.repeat(100));
  let count = 0;
  for (let response = ''; !noSpace.test(response); count += keysPerWrite) {
    assert.ok(count < maxKeys, 'NOSPACE was never raised');
    const keys = Array.from({ length: keysPerWrite }, (_, at) => btoa(`bulk/${count + at}`));
    response = await post('/v3/kv/txn', { success: keys.map((key) => ({ request_put: { key, value } })) }, noSpace);
  }
  // A member must be able to load all that data again.
  await supervisor.stop(1, 'SIGKILL');
  supervisor.start(1);
  await cluster.untilPasses(1, cluster.deployment.probes!.readiness);

  const { header } = JSON.parse(await post('/v3/kv/deleterange', bulk)) as { header: { revision: string } };
  await post('/v3/kv/compaction', { revision: header.revision, physical: true }, /has been compacted/);
  // A member that is still compacting can raise the alarm again.
  await eventually('every member accepts a write', async () => {
    const { alarms = [] } = JSON.parse(await post('/v3/maintenance/alarm', {})) as { alarms?: object[] };
    for (const alarm of alarms) await post('/v3/maintenance/alarm', { ...alarm, action: 'DEACTIVATE' });
    for (const member of cluster.members) await cluster.post(member, '/v3/kv/put', { key: bulk.key });
    return true;
  });
}

/** A front end keeps no data, so it serves a store that is larger than its heap. */
async function outgrowHeap(post: Post): Promise<void> {
  const value = Buffer.alloc(1024 * 1024, 1).toString('base64');
  const keys = Array.from({ length: heapMebibytes + 8 }, (_, at) => btoa(`bulk/${at}`));
  for (const key of keys) await post('/v3/kv/put', { key, value });
  for (const key of keys) assert.ok((await post('/v3/kv/range', { key })).includes(value), `${atob(key)} is lost`);
}
