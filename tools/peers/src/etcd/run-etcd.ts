import { spawn } from 'node:child_process';
import { join } from 'node:path';
import type { PeerResult } from '../runner/peer-result.js';
import { buildEtcd, peersFolder } from '../runner/toolchains.js';
import type { EtcdBinaries } from '../runner/toolchains.js';
import { formats, runEtcdctl } from './etcdctl.js';
import { EtcdServers } from './etcd-servers.js';
import type { EtcdProgram } from './etcd-servers.js';
import { runHttp } from './http.js';
import { followerOf, leaderOf } from './leader.js';
import { engineNames, ourProgram } from './our-program.js';
import { firstDifference, scriptsIn, splitScenarios, uncitedRules } from './scenarios.js';
import type { Transcript } from './scenarios.js';

const commandList = join(peersFolder, 'cases/etcd/ctl.txt');
const httpList = join(peersFolder, 'cases/etcd/http.txt');
const hashList = join(peersFolder, 'cases/etcd/hash.txt');
const scriptFolder = join(peersFolder, 'cases/etcd/scenarios');
/** What is there before and after a member was killed, and what a member answers when no other is left. */
const interruptedFolder = join(peersFolder, 'cases/etcd/interrupted');
/** etcd refuses changes of members until its peers have been connected for so long. */
const settledMs = 5_200;

/**
 * The same requests go to etcd and to our server, from etcdctl, from scripts of gRPC requests and from the recipes of clientv3. A scenario
 * has passed when both answered alike, ours on every engine. One member alone is killed and started again; of three the leader is killed
 * between the two halves of the scripts, and in the end a second one.
 */
export async function runEtcd(size: 1 | 3): Promise<PeerResult> {
  const binaries = buildEtcd();
  const [theirs, ...ours] = await Promise.all([
    answersOf({ name: 'etcd', command: [binaries.etcd] }, size, binaries),
    ...engineNames.map((engine) => answersOf(ourProgram(engine), size, binaries)),
  ]);
  const failed = uncitedRules([scriptFolder, interruptedFolder], join(scriptFolder, 'rules.json'));
  for (const [id, expected] of theirs) {
    for (const [at, engine] of engineNames.entries()) {
      const detail = firstDifference(expected, ours[at]!.get(id));
      if (detail !== undefined) failed.push({ id: `${id} (${engine})`, detail });
    }
  }
  return {
    name: size === 1 ? 'etcd' : 'etcd-3',
    about:
      size === 1
        ? 'etcdctl and clientv3, compared with etcd'
        : 'etcdctl and clientv3 on three members, with the leader killed',
    version: '3.7.1',
    cases: theirs.size * engineNames.length,
    passed: theirs.size * engineNames.length - failed.length,
    failed,
    skipped: new Map(),
    notes: [],
    seconds: 0,
  };
}

async function answersOf(program: EtcdProgram, size: number, binaries: EtcdBinaries): Promise<Transcript> {
  const servers = await EtcdServers.start(program, size);
  try {
    const scripts = scriptsIn(scriptFolder);
    const interrupted = (name: string): string => join(interruptedFolder, `${name}.txt`);
    if (size > 1) await new Promise((resolve) => setTimeout(resolve, settledMs));
    let endpoint = await followerOf(binaries.etcdctl, servers.endpoints);
    const driver = (args: readonly string[]): Promise<Transcript> => runDriver(binaries.driver, endpoint, args);
    const { url, authority } = servers.secure(endpoint);
    // First, while both clusters have the same history to the last number.
    const answers = [
      await driver(['-exact', hashList]),
      ...(size === 1
        ? [await runHttp(httpList, { name: 'http', url: `http://${endpoint}`, flags: ['--http1.1'] })]
        : []),
      // Our server takes HTTP/1.1 from who offers both, etcd HTTP/2.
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
      answers.push(await driver([interrupted('alone')]));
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
