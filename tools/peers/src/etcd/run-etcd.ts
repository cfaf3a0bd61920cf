import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { summary, verdictOf } from '../runner/peer-result.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { buildEtcd } from '../runner/toolchains.js';
import type { EtcdBinaries } from '../runner/toolchains.js';
import { withCaseFiles } from './case-files.js';
import { formats, runEtcdctl } from './etcdctl.js';
import { EtcdServers } from './etcd-servers.js';
import type { EtcdProgram } from './etcd-servers.js';
import { compareFrontEnds } from './front-end-differences.js';
import { runHttp } from './http.js';
import { followerOf, leaderOf } from './leader.js';
import { comparesFrontEnds, engineNames, frontEndProgram, ourProgram } from './our-program.js';
import { firstDifference, scriptsIn, splitScenarios, uncitedRules } from './scenarios.js';
import type { Transcript } from './scenarios.js';

/** etcd rejects membership changes until its peers have been connected for this long. */
const settledMs = 5_200;

/**
 * Sends the same requests to etcd and to our server, from etcdctl, scripts of gRPC requests and clientv3's recipes. A
 * scenario passes if our responses equal etcd's on every engine.
 *
 * A single member is killed and restarted. In a three-member cluster, the leader is killed between the two halves of
 * the scripts, and a second member at the end. `etcd-tikv` runs with one front end for each member. A short run
 * divides the backends between the sizes: the memory engine on one member, and RocksDB and `etcd-tikv` on three.
 */
export function runEtcd(size: 1 | 3, length: 'short' | 'long'): Promise<PeerResult> {
  const engines = length === 'long' ? engineNames : ([size === 1 ? 'memory' : 'rocksdb'] as const);
  const withFrontEnds = comparesFrontEnds && (length === 'long' || size === 3);
  const binaries = buildEtcd();
  return withCaseFiles(async (cases) => {
    const run = (program: EtcdProgram): Promise<Transcript> => answersOf(program, size, binaries, cases);
    const [theirs, onTikv, ...ours] = await Promise.all([
      run({ name: 'etcd', command: [binaries.etcd] }),
      withFrontEnds ? run(frontEndProgram()) : undefined,
      ...engines.map((engine) => run(ourProgram(engine))),
    ]);
    const scripts = join(cases, 'scenarios');
    const uncited = uncitedRules([scripts, join(cases, 'interrupted')], join(scripts, 'rules.json'));
    const verdicts = uncited.map((rule): Verdict => ({ ...rule, outcome: 'failed' }));
    for (const [id, expected] of theirs) {
      for (const [at, engine] of engines.entries()) {
        verdicts.push(verdictOf(`${id} (${engine})`, firstDifference(expected, ours[at]!.get(id))));
      }
    }
    const frontEnds = onTikv === undefined ? undefined : compareFrontEnds(theirs, onTikv);
    const result = summary({ name: '', about: '' }, '3.7.1', [...verdicts, ...(frontEnds?.verdicts ?? [])]);
    return { ...result, notes: frontEnds?.notes ?? [] };
  });
}

async function answersOf(
  program: EtcdProgram,
  size: number,
  binaries: EtcdBinaries,
  cases: string,
): Promise<Transcript> {
  const [commandList, httpList, hashList] = [join(cases, 'ctl.txt'), join(cases, 'http.txt'), join(cases, 'hash.txt')];
  const servers = await EtcdServers.start(program, size);
  try {
    const scripts = scriptsIn(join(cases, 'scenarios'));
    const interrupted = (name: string): string => join(cases, 'interrupted', `${name}.txt`);
    if (size > 1) await new Promise((resolve) => setTimeout(resolve, settledMs));
    let endpoint = await followerOf(binaries.etcdctl, servers.endpoints);
    const driver = (args: readonly string[]): Promise<Transcript> => runDriver(binaries.driver, endpoint, args);
    const { url, authority } = servers.secure(endpoint);
    // These run first, while both clusters still have identical histories and revisions.
    const answers = [
      await driver(['-exact', hashList]),
      ...(size === 1
        ? [await runHttp(httpList, { name: 'http', url: `http://${endpoint}`, flags: ['--http1.1'] })]
        : []),
      await runHttp(httpList, {
        name: 'https',
        url,
        authority,
        flags: ['--cacert', authority, ...(size === 1 ? ['--http2-prior-knowledge'] : [])],
      }),
      await runEtcdctl(binaries.etcdctl, commandList, endpoint, size === 1 ? formats : ['json']),
    ];
    const half = size > 1 ? Math.ceil(scripts.length / 2) : scripts.length;
    answers.push(await driver([...scripts.slice(0, half), interrupted('before')]));
    if (size > 1) await servers.kill(await leaderOf(binaries.etcdctl, servers.endpoints));
    else await servers.restart(endpoint);
    endpoint = await followerOf(binaries.etcdctl, servers.endpoints);
    answers.push(await driver([interrupted('after'), ...scripts.slice(half)]), await driver(['-recipes']));
    if (size > 1) {
      await servers.kill(await leaderOf(binaries.etcdctl, servers.endpoints));
      [endpoint = ''] = servers.endpoints;
      // The last member of etcd or `etcd-raft` now lacks a quorum. The last `etcd-tikv` front end must instead become
      // the sequencer and keep serving.
      if (program.startStorage === undefined) answers.push(await driver([interrupted('alone')]));
      else await followerOf(binaries.etcdctl, servers.endpoints);
    }
    answers.push(new Map([['no client is disconnected', servers.disconnections.report()]]));
    return new Map(answers.flatMap((part) => [...part]));
  } finally {
    await servers.stop();
  }
}

async function runDriver(driver: string, endpoint: string, args: readonly string[]): Promise<Transcript> {
  const child = spawn(driver, ['-endpoints', endpoint, ...args], { stdio: ['ignore', 'pipe', 'inherit'] });
  const output: Buffer[] = [];
  for await (const chunk of child.stdout) output.push(chunk as Buffer);
  return splitScenarios(Buffer.concat(output).toString());
}
