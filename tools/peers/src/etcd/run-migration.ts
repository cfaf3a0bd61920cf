import { execFile, spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { summary, verdictOf } from '../runner/peer-result.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { buildEtcd, peersFolder } from '../runner/toolchains.js';
import { EtcdServers } from './etcd-servers.js';
import type { EtcdProgram } from './etcd-servers.js';
import { followerOf } from './leader.js';
import { frontEndProgram, ourProgram } from './our-program.js';
import { takeOver } from './programs/take-over.js';
import { firstDifference } from './scenarios.js';
import { restoreWithEtcdutl, SnapshotMoves } from './snapshot-moves.js';

const run = promisify(execFile);
const list = join(peersFolder, 'cases/etcd/migrate.txt');
/**
 * The etcdctl commands whose output must be equal before and after a migration, except for the lines that `answersOf`
 * drops.
 */
const questions = [
  ['get', '', '--prefix', '-w', 'fields'],
  ['get', 'lock/', '--prefix', '--sort-by=CREATE', '--keys-only'],
  ['lease', 'timetolive', '1267', '--keys', '-w', 'fields'],
  ['lease', 'timetolive', '1268', '--keys', '-w', 'fields'],
  ['role', 'get', 'reader'],
  ['role', 'list'],
  ['user', 'get', 'ann'],
  ['user', 'list'],
];

/**
 * Migrates data from etcd to `etcd-raft`, and from there to a second etcd. The first `migrate` is killed once and run
 * again. All three servers must then return the same data.
 *
 * Next, the first etcd is stopped and `etcd-raft` takes over its data files, which also preserves revisions. Finally,
 * etcd replaces `etcd-raft` again, restored from a backup of `etcd-raft`.
 */
export function runMigration(): Promise<PeerResult> {
  const { etcd, etcdctl, etcdutl } = buildEtcd();
  return migrateThrough(ourProgram('rocksdb'), 1, async ({ source, old, folder }) => {
    const before = answersOf(etcdctl, old, withRevisions);
    const difference = (): string | undefined => firstDifference(before, answersOf(etcdctl, old, withRevisions));
    await takeOver(source, etcdctl);
    const fromFiles = verdictOf("etcd-raft has it from etcd's files", difference());
    const backup = join(folder, 'backup.db');
    await run(etcdctl, ['snapshot', 'save', backup, '--endpoints', old]);
    await source.replace({ name: 'etcd', command: [etcd] }, source.endpoints[0]!, (members) =>
      restoreWithEtcdutl(etcdutl, backup, members),
    );
    return [fromFiles, verdictOf('etcd has it from a backup of etcd-raft', difference())];
  });
}

/**
 * The same migrations through an `etcd-tikv` front end that is not the sequencer, followed by a round trip through
 * snapshots.
 */
export function runMigrationThroughTikv(): Promise<PeerResult> {
  const { etcdctl } = buildEtcd();
  return migrateThrough(frontEndProgram(), 2, async (migrated) => {
    const { old, ours } = migrated;
    const throughSnapshots = await moveThroughSnapshots(migrated);
    await run(etcdctl, ['put', 'long/'.padEnd(8_000, 'k'), 'value', '--endpoints', old]);
    const { code, output } = await runMigrate(['--from', old, '--to', ours]);
    const isNamed = /key "long\/k+"\.\.\. .*a key has 8000 bytes/.test(output);
    return [
      ...throughSnapshots,
      verdictOf('a key that is too long is named', code === 1 && isNamed ? undefined : output),
    ];
  });
}

/**
 * Replaces the first etcd with a front end restored from etcd's snapshot, and then brings etcd back from the front
 * end's snapshot.
 */
async function moveThroughSnapshots({ source, old, folder }: Migrated): Promise<Verdict[]> {
  const { etcdctl } = buildEtcd();
  const moves = new SnapshotMoves(source, folder);
  const differenceAfter = async (move: () => Promise<void>): Promise<string | undefined> => {
    const before = answersOf(etcdctl, old, ofEachMember);
    await move();
    return firstDifference(before, answersOf(etcdctl, old, ofEachMember));
  };
  try {
    const movedIn = await differenceAfter(() => moves.toTikv());
    // Make the last revision a deletion, so that no live key records that revision.
    await moves.etcdctl('put', 'deleted', 'value');
    await moves.etcdctl('del', 'deleted');
    return [
      verdictOf('etcd-tikv has it from a snapshot of etcd', movedIn),
      verdictOf('etcd has it from a snapshot of etcd-tikv', await differenceAfter(() => moves.backToEtcd())),
    ];
  } finally {
    await moves.stop();
  }
}

interface Migrated {
  /** The first etcd. */
  readonly source: EtcdServers;
  /** The URLs of the first etcd and of our server. */
  readonly old: string;
  readonly ours: string;
  /** A temporary folder. */
  readonly folder: string;
}

/** Migrates from etcd to `program` and on to another etcd, compares all three, and then runs `more`. */
async function migrateThrough(
  program: EtcdProgram,
  size: number,
  more: (migrated: Migrated) => Promise<readonly Verdict[]>,
): Promise<PeerResult> {
  const { etcd, etcdctl, driver } = buildEtcd();
  const theirs = { name: 'etcd', command: [etcd] } as const;
  const folder = mkdtempSync(join(tmpdir(), 'peers-migrate-'));
  const places: EtcdServers[] = [];
  const start = async (server: EtcdProgram, members: number): Promise<string> => {
    const servers = await EtcdServers.start(server, members);
    places.push(servers);
    return `http://${await followerOf(etcdctl, servers.endpoints)}`;
  };
  try {
    const [old, ours, back] = [await start(theirs, 1), await start(program, size), await start(theirs, 1)];
    spawnSync(driver, ['-endpoints', old, list]);
    const passwords = join(folder, 'passwords');
    writeFileSync(passwords, 'ann:p\n');
    const intoOurs = ['--from', old, '--to', ours, '--passwords', passwords];
    const broken = await runMigrate(intoOurs, 200);
    const taken = await runMigrate(intoOurs);
    const given = await runMigrate(['--from', ours, '--to', back]);
    const expected = answersOf(etcdctl, old);
    const verdicts = [
      verdictOf('the migration from etcd succeeds', taken.code === 0 ? undefined : taken.output),
      verdictOf('the migration back to etcd succeeds', given.code === 0 ? undefined : given.output),
      verdictOf(`${program.name} has what etcd had`, firstDifference(expected, answersOf(etcdctl, ours))),
      verdictOf('another etcd has it from there', firstDifference(expected, answersOf(etcdctl, back))),
      ...(await more({ source: places[0]!, old, ours, folder })),
    ];
    const notes = [
      `${broken.code === undefined ? 'killed once' : 'over before it was killed'}; then: ${taken.output.trim().split('\n').join('; ')}`,
    ];
    return { ...summary({ name: '', about: '' }, '3.7.1', verdicts), notes };
  } finally {
    await Promise.all(places.map((servers) => servers.stop()));
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Runs `etcd-raft migrate`, and returns its exit code and output. The code is undefined if the process was killed. */
async function runMigrate(
  args: readonly string[],
  killedAfterMs?: number,
): Promise<{ readonly code: number | undefined; readonly output: string }> {
  const [program, ...first] = ourProgram().command.filter((word) => !word.startsWith('--engine'));
  const child = spawn(program!, [...first, 'migrate', ...args], { stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (chunk: Buffer) => {
      output += chunk.toString();
      // Its first output shows that it has begun to copy, so time the kill from here.
      if (killedAfterMs !== undefined) setTimeout(() => child.kill('SIGKILL'), killedAfterMs);
    });
  }
  const code = await new Promise<number | null>((resolve) => child.once('close', resolve));
  return { code: code ?? undefined, output };
}

/** Output lines that differ between two servers even if they hold the same data. */
const ofEachPlace = /^"(?:ClusterID|MemberID|Revision|RaftTerm|CreateRevision|ModRevision|Version|TTL)"/;
/** The lines that still differ if ids and revisions are preserved. A lease's TTL restarts. */
const withRevisions = /^"(?:RaftTerm|TTL)"/;
/** The lines that still differ if revisions and the cluster id are preserved, but the member is new. */
const ofEachMember = /^"(?:MemberID|RaftTerm|TTL)"/;

function answersOf(etcdctl: string, endpoint: string, own = ofEachPlace): string {
  const hash = own === withRevisions ? [['endpoint', 'hashkv']] : [];
  return [...questions, ...hash]
    .map((question) => {
      const { stdout, stderr } = spawnSync(etcdctl, [...question, '--endpoints', endpoint], {
        encoding: 'utf8',
        maxBuffer: 64 << 20,
      });
      const lines = `${stdout}${stderr}`.split('\n').filter((line) => !own.test(line));
      return `> ${question.join(' ')}\n${lines.join('\n')}`;
    })
    .join('\n');
}
