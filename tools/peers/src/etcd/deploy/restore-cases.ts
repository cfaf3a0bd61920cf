import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { outputOf } from '../../runner/run-cases.js';
import type { Cases } from '../../runner/run-cases.js';
import { commandOf } from '../our-program.js';
import { readDeployFile } from './deploy-files.js';
import type { Environment } from './deploy-files.js';
import { ports } from './local-cluster.js';
import type { LocalCluster } from './local-cluster.js';

const stateFolder = '/var/lib/etcd-raft';
const installedCommand = '/opt/tikv-toolkit/node_modules/.bin/etcd-raft';
const key = btoa('restored');

/** The fields of the JSON gateway's range response that the cases read. */
interface RangeResponse {
  readonly header: { readonly cluster_id: string; readonly revision: string };
  readonly kvs: readonly { readonly value: string }[];
}

/** Restores a running `etcd-raft` cluster with `deploy/restore-etcd-raft.sh`. The cases depend on their order. */
export function restoreCases(cluster: LocalCluster): Cases {
  const read = async (member: number): Promise<RangeResponse> =>
    JSON.parse(await cluster.post(member, '/v3/kv/range', { key })) as RangeResponse;
  const dataFolders = (member: number): string[] =>
    readdirSync(cluster.path(member, stateFolder)).filter((name) => name.startsWith('data'));
  let backup: Buffer;
  let before: RangeResponse;
  return {
    'a running member is left alone': async () => {
      await cluster.post(0, '/v3/kv/put', { key, value: btoa('in the backup') });
      backup = await saveSnapshot(cluster);
      await cluster.post(0, '/v3/kv/put', { key, value: btoa('after the backup') });
      await assert.rejects(runScript(cluster, 0, backup), /stop the member first/);
      before = await read(0);
    },
    'a truncated backup leaves the data in place': async () => {
      await cluster.stop('SIGKILL');
      await assert.rejects(runScript(cluster, 0, backup.subarray(0, backup.length / 2)), /incomplete or corrupt/);
      assert.deepEqual(dataFolders(0), ['data']);
    },
    'all members serve the backup under a new cluster ID and a higher revision': async () => {
      // The first member has a separate WAL directory from here on.
      const walDir = cluster.path(0, `${stateFolder}/wal`);
      mkdirSync(walDir);
      renameSync(cluster.path(0, `${stateFolder}/data/log`), join(walDir, 'log'));
      const extra = (member: number): Environment => (member === 0 ? { ETCD_WAL_DIR: walDir } : {});
      for (const member of cluster.members) await runScript(cluster, member, backup, extra(member));
      for (const member of cluster.members) cluster.start(member, extra(member));
      for (const member of cluster.members) {
        await cluster.untilPasses(member, { port: ports.metrics, path: '/readyz', timeoutMs: 3_000 });
        const { header, kvs } = await read(member);
        assert.equal(atob(kvs[0]!.value), 'in the backup');
        assert.notEqual(header.cluster_id, before.header.cluster_id);
        assert.ok(BigInt(header.revision) > BigInt(before.header.revision));
        assert.match(dataFolders(member).sort().join(), /^data,data\.\d+$/);
      }
    },
  };
}

async function saveSnapshot(cluster: LocalCluster): Promise<Buffer> {
  const lines = (await cluster.post(0, '/v3/maintenance/snapshot', {})).trimEnd().split('\n');
  const blobs = lines.map((line) => (JSON.parse(line) as { result: { blob: string } }).result.blob);
  return Buffer.concat(blobs.map((blob) => Buffer.from(blob, 'base64')));
}

/** Runs the script on a member, with its two absolute paths replaced by local ones. */
async function runScript(
  cluster: LocalCluster,
  member: number,
  backup: Buffer,
  extra: Environment = {},
): Promise<void> {
  const folder = cluster.path(member, stateFolder);
  writeFileSync(join(folder, 'backup.db'), backup);
  const command = commandOf('etcd-raft').map((word) => `'${word}'`);
  const script = join(folder, 'restore.sh');
  const text = readDeployFile('restore-etcd-raft.sh');
  writeFileSync(script, text.replaceAll(stateFolder, `'${folder}'`).replace(installedCommand, command.join(' ')));
  await outputOf('sh', [script, 'second'], { env: { ...process.env, ...cluster.environment(member), ...extra } });
}
