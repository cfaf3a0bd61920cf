import assert from 'node:assert/strict';
import { appendFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../../runner/eventually.js';
import type { Environment } from '../deploy/deploy-files.js';
import type { PrivateMounts } from './namespaces.js';
import type { Scene } from './scene.js';

const volumeMebibytes = 64;
const mebibyte = Buffer.alloc(1024 * 1024, 1);
/** `etcd-tikv` sorts up to 8 MiB of a snapshot in memory, and uses its volume only for more. */
const snapshotMebibytes = 9;

/** A fault on the volumes of all members. */
interface DiskFault {
  /** Matches the cause in an error. */
  readonly cause: RegExp;
  begin(): void;
  /** Called repeatedly while the fault lasts. */
  renew?(): void;
  end(): void;
}

/** Another file takes all the free space of every volume, and is then deleted. */
export async function fullDisk(scene: Scene, mounts: PrivateMounts): Promise<void> {
  const ballasts = (await startOnVolumes(scene, mounts, {})).map((volume) => join(volume, 'ballast'));
  // A server that exits frees its preallocated space, so the volumes are filled again.
  const renew = (): void => ballasts.forEach(fillVolume);
  const end = (): void => ballasts.forEach((ballast) => rmSync(ballast));
  await survive(scene, { cause: /no space left/i, begin: renew, renew, end });
}

/** Every volume becomes read-only, and then writable again. */
export async function readOnlyDisk(scene: Scene, mounts: PrivateMounts): Promise<void> {
  // Only new files are affected, so frequent Raft snapshots make a member meet the fault soon.
  const volumes = await startOnVolumes(
    scene,
    mounts,
    scene.server === 'etcd-raft' ? { ETCD_SNAPSHOT_COUNT: '20' } : {},
  );
  await survive(scene, {
    cause: /read-only file system/i,
    begin: () => volumes.forEach((volume) => mounts.readOnly(volume)),
    end: () => mounts.unmount(volumes.length),
  });
}

/** Starts the cluster with a small file system for each member, and returns their paths. */
async function startOnVolumes(scene: Scene, mounts: PrivateMounts, settings: Environment): Promise<string[]> {
  const cluster = await scene.prepare();
  const volumes = cluster.members.map((member) => cluster.path(member, cluster.deployment.writable[0]!));
  for (const volume of volumes) mounts.tmpfs(volume, volumeMebibytes);
  await scene.start((member) => ({ ...settings, TMPDIR: volumes[member]! }));
  return volumes;
}

async function survive(scene: Scene, fault: DiskFault): Promise<void> {
  await (scene.server === 'etcd-raft' ? membersExit : onlySnapshotsFail)(scene, fault);
  await scene.assertRecovers();
}

/** Members exit with the cause, and so do their restarts. The last member has no quorum, and so may write nothing. */
async function membersExit({ cluster, supervisor }: Scene, fault: DiskFault): Promise<void> {
  const fatalLines = (member: number): string[] => cluster.log(member).match(/^\{"level":"fatal".*\n/gm) ?? [];
  const hasFailedTwice = (member: number): boolean => supervisor.exitCount(member) > 1 && fatalLines(member).length > 1;
  fault.begin();
  await eventually('two members exit, and exit again after a restart', async () => {
    fault.renew?.();
    return cluster.members.filter(hasFailedTwice).length >= 2;
  });
  for (const line of cluster.members.flatMap(fatalLines)) assert.match(line, fault.cause);
  fault.end();
}

/** A front end needs its volume only for snapshots, so it keeps serving writes. */
async function onlySnapshotsFail({ cluster, supervisor, writers }: Scene, fault: DiskFault): Promise<void> {
  for (let count = 0; count < snapshotMebibytes; count += 1) {
    const put = { key: btoa(`large/${count}`), value: mebibyte.toString('base64') };
    await eventually('a large write', async () => (await cluster.post(0, '/v3/kv/put', put)) !== '');
  }
  const snapshot = (): Promise<string> => cluster.post(0, '/v3/maintenance/snapshot', {}).catch(String);
  fault.begin();
  await eventually('a snapshot fails with the cause', async () => fault.cause.test((await snapshot()).slice(-1_000)));
  await writers.untilAcknowledged();
  fault.end();
  await eventually('a snapshot succeeds', async () => {
    const response = await snapshot();
    return response.length > snapshotMebibytes * mebibyte.length && !response.includes('"error"');
  });
  assert.equal(supervisor.exitCount(0), 0);
}

function fillVolume(ballast: string): void {
  try {
    for (let count = 0; count <= volumeMebibytes; count += 1) appendFileSync(ballast, mebibyte);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOSPC') return;
    throw error;
  }
  assert.fail(`${ballast} is not on a small volume`);
}
