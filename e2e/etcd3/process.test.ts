// @module-tag slow
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { createEtcdCluster } from '@tikv-client/etcd-raft';
import type { EtcdCluster } from '@tikv-client/etcd-raft';
import { build } from 'esbuild';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';

let cluster: EtcdCluster;
let library: string | undefined;
beforeAll(async () => {
  cluster = await createEtcdCluster({ members: 1 });
  const stdin = { contents: "export * from '@tikv-client/etcd3';", resolveDir: import.meta.dirname };
  const output = { format: 'iife', globalName: 'etcd3', platform: 'node', target: 'node20' } as const;
  library = (await build({ stdin, bundle: true, write: false, conditions: ['source'], ...output })).outputFiles[0]
    ?.text;
});
afterAll(() => cluster.close());

/** Runs a script that never closes its `client`. Its `pause` returns only if something else keeps the process alive. */
function runScript(script: string): Promise<{ stdout: string; stderr: string }> {
  const running = promisify(execFile)(process.execPath, ['-'], { env: {} });
  onTestFinished(() => void running.child.kill());
  running.child.stdin?.end(`${library}
    const client = new etcd3.Etcd3({ hosts: ${JSON.stringify(cluster.endpoints)} });
    const pause = () => require('node:timers/promises').setTimeout(50, undefined, { ref: false });
    (async () => { ${script}; console.log('done'); })();`);
  return running;
}

test.each([
  ['calls', `for (const key of 'abc') await client.put(key).options({ deadline: Date.now() + 3_600_000 })`],
  ['a software transaction', `await client.stm().transact(async (tx) => tx.put('a').value(await tx.get('b') ?? ''))`],
  ['a watch', `const watcher = await client.watch().key('k').create(); await pause(); await watcher.cancel()`],
  ['a renewed lease', `const lease = client.lease(3600); await lease.put('k'); await pause(); lease.release()`],
  ['a lock', `await client.lock('job').ttl(3600).do(pause)`],
])('a script stays alive for %s, and then exits without close', async (_name, script) => {
  expect(await runScript(script)).toEqual({ stdout: 'done\n', stderr: '' });
});

test(
  'a watch that fails without an error listener gives a process warning, and the script continues',
  { tags: 'quick' },
  async () => {
    const { stdout, stderr } = await runScript(`
    await client.kv.compact({ revision: (await client.put('k')).header.revision });
    const warned = require('node:events').once(process, 'warning');
    await client.watch().key('config').startRevision('1').create();
    await warned;
    await client.get('k')`);
    expect(stdout).toBe('done\n');
    expect(stderr).toMatch(/ETCD3_WATCH_FAILED.*"config".*compacted/);
  },
);

test('errors match their classes and parents in another copy of the package, and no other class', async () => {
  const { stderr } = await runScript(`
    const assert = require('node:assert');
    const copy = (() => { ${library}; return etcd3; })();
    const names = Object.keys(etcd3).filter((name) => etcd3[name].prototype instanceof Error);
    assert(names.length > 30 && copy.EtcdError !== etcd3.EtcdError);
    for (const error of names.map((name) => new etcd3[name]())) {
      for (const name of names) assert.equal(error instanceof copy[name], etcd3[name].prototype.isPrototypeOf(error));
      assert.equal(copy.isRecoverableError(error), etcd3.isRecoverableError(error));
    }`);
  expect(stderr).toBe('');
});
