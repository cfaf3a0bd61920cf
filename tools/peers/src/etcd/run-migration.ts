import { execFile, spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { PeerResult } from '../runner/peer-result.js';
import { buildEtcd, peersFolder } from '../runner/toolchains.js';
import { EtcdServers } from './etcd-servers.js';
import type { EtcdFlags } from './etcd-servers.js';
import { ourProgram } from './our-program.js';
import { takeOver } from './programs/take-over.js';
import { firstDifference } from './scenarios.js';

const run = promisify(execFile);
const list = join(peersFolder, 'cases/etcd/migrate.txt');
/** What both places have to print alike. Revisions are not among it where each place has its own. */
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
 * What an etcd holds goes to `etcd-raft`, whose `migrate` is killed once on the way and run again, and from there to another etcd. All three
 * have to tell the same then. In the end the first etcd is stopped, and ours takes its place with its files: there revisions stay too. Then etcd
 * comes back, with a backup of ours.
 */
export async function runMigration(): Promise<PeerResult> {
  const { etcd, etcdctl, etcdutl, driver } = buildEtcd();
  const theirs = { name: 'etcd', command: [etcd] } as const;
  const folder = mkdtempSync(join(tmpdir(), 'peers-migrate-'));
  const places: EtcdServers[] = [];
  try {
    for (const program of [theirs, ourProgram('rocksdb'), theirs]) places.push(await EtcdServers.start(program, 1));
    const [old, ours, back] = places.map(({ endpoints }) => `http://${endpoints[0]}`) as [string, string, string];
    spawnSync(driver, ['-endpoints', old, list]);
    const passwords = join(folder, 'passwords');
    writeFileSync(passwords, 'ann:p\n');
    const failed: { id: string; detail: string }[] = [];
    const judge = (id: string, detail: string | undefined): void => {
      if (detail !== undefined) failed.push({ id, detail });
    };

    const intoOurs = ['--from', old, '--to', ours, '--passwords', passwords];
    const broken = await runMigrate(intoOurs, 200);
    const taken = await runMigrate(intoOurs);
    judge('taken over', taken.code === 0 ? undefined : taken.told);
    const given = await runMigrate(['--from', ours, '--to', back]);
    judge('given back', given.code === 0 ? undefined : given.told);
    const expected = answersOf(etcdctl, old);
    judge('etcd-raft has what etcd had', firstDifference(expected, answersOf(etcdctl, ours)));
    judge('another etcd has it from there', firstDifference(expected, answersOf(etcdctl, back)));
    const before = answersOf(etcdctl, old, withRevisions);
    await takeOver(places[0]!, etcdctl);
    judge("etcd-raft has it from etcd's files", firstDifference(before, answersOf(etcdctl, old, withRevisions)));
    const backup = join(folder, 'backup.db');
    await run(etcdctl, ['snapshot', 'save', backup, '--endpoints', old]);
    await places[0]!.replace(theirs, places[0]!.endpoints[0]!, ([flags]) =>
      restoreWithEtcdutl(etcdutl, backup, flags!),
    );
    judge('etcd has it from a backup of etcd-raft', firstDifference(before, answersOf(etcdctl, old, withRevisions)));
    return {
      name: 'etcd-migrate',
      about: '',
      version: '3.7.1',
      cases: 6,
      passed: 6 - failed.length,
      failed,
      skipped: new Map(),
      notes: [
        `${broken.code === undefined ? 'killed once' : 'over before it was killed'}; then: ${taken.told.trim().split('\n').join('; ')}`,
      ],
      seconds: 0,
    };
  } finally {
    await Promise.all(places.map((servers) => servers.stop()));
    rmSync(folder, { recursive: true, force: true });
  }
}

async function restoreWithEtcdutl(etcdutl: string, backup: string, flags: EtcdFlags): Promise<readonly EtcdFlags[]> {
  const folder = `${flags['data-dir']}-of-backup`;
  const same = ['name', 'initial-cluster', 'initial-advertise-peer-urls'].map((flag) => `--${flag}=${flags[flag]}`);
  await run(etcdutl, ['snapshot', 'restore', backup, `--data-dir=${folder}`, ...same]);
  return [{ ...flags, 'data-dir': folder }];
}

/** Without a code when it was killed. */
async function runMigrate(
  args: readonly string[],
  killedAfterMs?: number,
): Promise<{ readonly code: number | undefined; readonly told: string }> {
  const [program, ...first] = ourProgram().command.filter((word) => !word.startsWith('--engine'));
  const child = spawn(program!, [...first, 'migrate', ...args], { stdio: ['ignore', 'pipe', 'pipe'] });
  let told = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (chunk: Buffer) => {
      told += chunk.toString();
      // Once it has begun to copy.
      if (killedAfterMs !== undefined) setTimeout(() => child.kill('SIGKILL'), killedAfterMs);
    });
  }
  const code = await new Promise<number | null>((resolve) => child.once('close', resolve));
  return { code: code ?? undefined, told };
}

/** Lines that differ though two places hold the same. */
const ofEachPlace = /^"(?:ClusterID|MemberID|Revision|RaftTerm|CreateRevision|ModRevision|Version|TTL)"/;
/** The same where ids and revisions have been taken over. A lease begins its time anew. */
const withRevisions = /^"(?:RaftTerm|TTL)"/;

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
