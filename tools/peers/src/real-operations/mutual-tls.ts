import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createEtcdClient } from '@tikv-client/etcd-client';
import { createTikvClient } from 'tikv-client';
import { writeCertificates } from '../etcd/certificates.js';
import { FrontEndProcess } from '../etcd/real-tikv/front-end-process.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { RealCluster } from '../tikv/real/real-cluster.js';
import { withBinaries } from '../tikv/real/real-lane.js';
import { runSteps, tikvOutput } from './steps.js';

/** Runs the client and both commands on a real cluster that requires a client certificate with one common name. */
export function runRealTls(): Promise<PeerResult> {
  return withBinaries(async (binaries) => {
    const folder = mkdtempSync(join(tmpdir(), 'peers-real-tls-'));
    let cluster: RealCluster | undefined;
    try {
      await writeCertificates(folder);
      cluster = await RealCluster.start(binaries, 'v2', 1, { tls: { ...filesOf(folder, 'root'), commonName: 'root' } });
      return { verdicts: [...(await check(cluster, folder)), cluster.finalVerdict()] };
    } finally {
      await cluster?.stop();
      rmSync(folder, { recursive: true, force: true });
    }
  });
}

function filesOf(folder: string, name: string): Record<'ca' | 'cert' | 'key', string> {
  return { ca: join(folder, 'ca.crt'), cert: join(folder, `${name}.crt`), key: join(folder, `${name}.key`) };
}

async function check(cluster: RealCluster, folder: string): Promise<Verdict[]> {
  const urlOf = (files: Record<string, string>): string =>
    `tikv://${cluster.pd.join()}?${String(new URLSearchParams(files))}`;
  const files = filesOf(folder, 'root');
  const url = urlOf({ ...files, timeoutMs: '60000' });
  const rejects = (wrong: Record<string, string>, cause: RegExp) => async (): Promise<void> =>
    assert.match(await tikvOutput(urlOf(wrong), 'get', 'k'), cause);
  const large = new Uint8Array(2 ** 20).fill(7);
  await using client = await createTikvClient(url);
  return await runSteps({
    async 'a raw value of 1 MiB is written and read'() {
      await client.raw.put('k', large);
      assert.equal(Buffer.compare((await client.raw.get('k'))!, large), 0);
    },
    async 'a feed delivers a transaction'() {
      await using feed = await client.txn.watch({ prefix: 'k' }, { signal: AbortSignal.timeout(60_000) });
      await client.runTransaction((txn) => Promise.resolve(txn.put('k', 'v')));
      for await (const { changes } of feed)
        return assert.deepEqual(
          changes.map(({ key }) => Buffer.from(key).toString()),
          ['k'],
        );
      assert.fail('the feed ended');
    },
    async 'tikv health passes'() {
      assert.match(await tikvOutput(url, 'health'), /\(API v2\): ok/);
    },
    async 'etcd-tikv serves a store'() {
      const frontEnd = await FrontEndProcess.start([`--pd=${url}`]);
      try {
        await using etcd = createEtcdClient({ endpoints: frontEnd.endpoint, timeoutMs: 60_000 });
        await etcd.put('k', 'v');
        assert.equal((await etcd.range({ prefix: 'k' })).kvs.length, 1);
      } finally {
        await frontEnd.kill();
      }
    },
    async 'the client reconnects to a restarted store'() {
      await cluster.killStore(cluster.storeIds[0]!);
      await cluster.heal();
      assert.equal((await client.raw.get('k'))?.length, large.length);
    },
    'another common name is rejected with the cause': rejects(filesOf(folder, 'ann'), /bad certificate|common name/i),
    'a certificate of another CA is rejected with the cause': rejects(
      filesOf(folder, 'stranger'),
      /unknown ca|bad certificate/i,
    ),
    'a missing certificate is rejected with the cause': rejects(
      { ca: files.ca },
      /certificate required|bad certificate/i,
    ),
    'a server of another CA is rejected with the cause': rejects(
      { ...files, ca: join(folder, 'other-ca.crt') },
      /certificate is not trusted/,
    ),
    'plain text is rejected with the cause': rejects({}, /TLS/),
  });
}
