// Prints the verdicts of the full-disk steps as JSON: `full-disks-process.ts NAMESPACES BINARIES FOLDER`.
// NAMESPACES is the result of `currentNamespaces` in the parent process. All servers end with this process.
import assert from 'node:assert/strict';
import { appendFileSync, mkdirSync, rmSync, statfsSync } from 'node:fs';
import { join } from 'node:path';
import { createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { kvrpcpb } from '@tikv-client/kvproto';
import { createTikvClient } from 'tikv-client';
import type { StoreDisk, TransactionOptions } from 'tikv-client';
import { FrontEndProcess } from '../etcd/real-tikv/front-end-process.js';
import { PrivateMounts } from '../etcd/surroundings/namespaces.js';
import { eventually } from '../runner/eventually.js';
import { RealCluster } from '../tikv/real/real-cluster.js';
import { runSteps, tikvOutput } from './steps.js';

type Usage = StoreDisk['usage'];

const diskMib = 768;
const reserveMib = 200;
const freeMib = { almostFull: 0.9 * reserveMib, alreadyFull: 0.4 * reserveMib };
const noSpace = /database space exceeded/;

const [outer, binaries, folder] = process.argv.slice(2) as [string, string, string];
const mounts = PrivateMounts.enter(JSON.parse(outer) as string[]);
if (mounts === undefined) throw new Error('this program fills disks, and runs only in private namespaces');
const storeFolders = ['a', 'b', 'c'].map((name) => join(folder, name));
for (const path of storeFolders) {
  mkdirSync(path);
  mounts.tmpfs(path, diskMib);
}

const cluster = await RealCluster.start(binaries, 'v2', storeFolders.length, { reserveMib, storeFolders });
const url = `tikv://${cluster.pd.join()}`;
const client = await createTikvClient(url);
await client.admin.splitRegions(['etcd/default/k'], { scatter: false });
await client.runTransaction((txn) => Promise.resolve(['old/1', 'old/2'].forEach((key) => txn.put(key, 'v'))));
let { frontEnd, etcd, term } = await startFrontEnd();
for (const key of ['kept', 'old']) await etcd.put(key, 'v');

const verdicts = await runSteps({
  async 'etcd-tikv rejects nothing if only the leading store is almost full'() {
    await cluster.transferAllLeaders(cluster.storeIds[0]!);
    await setDisks('almostFull', 1);
    await etcd.put('kept', 'v');
  },
  async 'almost full: tikv health names the state'() {
    await setDisks('almostFull');
    assert.equal((await tikvOutput(url, 'health')).match(/almost full/g)?.length, 3);
  },
  'almost full: an ordinary transaction fails': () => assert.rejects(deleteKey({}), /disk full/),
  async 'almost full: both values of diskFullOpt commit'() {
    for (const diskFullOpt of ['allowedOnAlmostFull', 'allowedOnAlreadyFull'] as const) {
      for (const mode of ['optimistic', 'pessimistic'] as const) await deleteKey({ diskFullOpt, mode });
    }
  },
  "almost full: TiKV's own AllowedOnAlreadyFull fails": () =>
    assert.rejects(deleteKey({ context: { diskFullOpt: kvrpcpb.DiskFullOpt.AllowedOnAlreadyFull } }), /disk full/),
  async 'almost full: tikv delete works'() {
    assert.match(await tikvOutput(url, 'delete', '--prefix', 'old/', '--yes'), /Deleted 2 keys/);
  },
  async 'almost full: raw writes and range deletions work'() {
    await client.raw.put('k', 'v');
    await client.txn.deleteRange({ prefix: 'old/' });
  },
  'almost full: etcd-tikv rejects a put': () => assert.rejects(etcd.put('new', 'v'), noSpace),
  async 'almost full: etcd-tikv deletes, compacts and reads'() {
    await etcd.compact((await etcd.delete('old')).revision);
    await assertServes(['kept']);
  },
  async 'almost full: a new front end takes over'() {
    await frontEnd.kill();
    etcd.close();
    ({ frontEnd, etcd, term } = await startFrontEnd());
    await assertServes(['kept']);
  },
  async 'already full: no transaction commits'() {
    await setDisks('alreadyFull');
    await assert.rejects(deleteKey({ diskFullOpt: 'allowedOnAlmostFull' }), /disk full/);
  },
  async 'already full: etcd-tikv rejects a delete, and reads'() {
    await assert.rejects(etcd.delete('kept'), noSpace);
    await assertServes(['kept']);
  },
  async 'writes resume when there is space'() {
    await setDisks('normal');
    await eventually('a put succeeds', () => etcd.put('new', 'v').then(() => true));
    await assertServes(['kept', 'new']);
  },
});
await cluster.stop();
process.stdout.write(`${JSON.stringify([...verdicts, cluster.finalVerdict()])}\n`, () => process.exit(0));

async function startFrontEnd(): Promise<{ frontEnd: FrontEndProcess; etcd: EtcdClient; term: bigint }> {
  const started = await FrontEndProcess.start([`--pd=${url}`]);
  const connected = createEtcdClient({ endpoints: started.endpoint, timeoutMs: 30_000, attemptTimeoutMs: 30_000 });
  return { frontEnd: started, etcd: connected, term: (await connected.maintenance.status()).raftTerm };
}

/** Checks the store's keys, and that the sequencer has never stepped down. */
async function assertServes(keys: readonly string[]): Promise<void> {
  assert.deepEqual(
    (await etcd.range({ prefix: '' })).kvs.map(({ key }) => Buffer.from(key).toString()),
    keys,
  );
  assert.equal((await etcd.maintenance.status()).raftTerm, term, frontEnd.log);
}

function deleteKey(options: TransactionOptions): Promise<void> {
  return client.runTransaction((txn) => Promise.resolve(txn.delete('k')), { ...options, timeoutMs: 5000 });
}

/** Fills or clears the disks of the first stores, and waits until `health` reports that. */
async function setDisks(usage: Usage, count = storeFolders.length): Promise<void> {
  for (const path of storeFolders.slice(0, count)) {
    const ballast = join(path, 'ballast');
    const { bavail, bsize } = statfsSync(path);
    if (usage === 'normal') rmSync(ballast);
    else appendFileSync(ballast, Buffer.alloc(Math.max(0, bavail * bsize - freeMib[usage] * 2 ** 20)));
  }
  await eventually(`${count} disks are ${usage}`, async () => {
    const { stores } = await client.health({ disks: true });
    return stores.filter(({ disk }) => disk?.usage === usage).length === count;
  });
}
