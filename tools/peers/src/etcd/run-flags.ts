import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { PeerResult } from '../runner/peer-result.js';
import { buildEtcd, peersFolder } from '../runner/toolchains.js';
import { writeCertificates, writeTokenKeys } from './certificates.js';
import type { EtcdProgram } from './etcd-servers.js';
import { ourProgram } from './our-program.js';
import { firstDifference, splitScenarios } from './scenarios.js';
import type { Transcript } from './scenarios.js';
import { ServerScene } from './server-scene.js';

const list = join(peersFolder, 'cases/etcd/flags.txt');

/**
 * Starts servers with valid and invalid flags, and queries them with etcdctl and curl. Our output must match etcd's.
 * Each line of the list is a shell command, which runs in a folder with certificates, or `serve FLAGS`, which replaces
 * the running server.
 */
export async function runFlags(): Promise<PeerResult> {
  const { etcd, etcdctl } = buildEtcd();
  const folder = mkdtempSync(join(tmpdir(), 'peers-flags-'));
  try {
    await writeCertificates(folder);
    writeTokenKeys(folder);
    const scenarios = splitScenarios(readFileSync(list, 'utf8'));
    const only = process.env['PEERS_CASES'] ?? '';
    const chosen = new Map([...scenarios].filter(([name]) => name.startsWith(only)));
    const open = (program: EtcdProgram) => (): Promise<ServerScene> =>
      ServerScene.open(program, folder, dirname(etcdctl));
    const sides = [open({ name: 'etcd', command: [etcd] }), open(ourProgram())] as const;
    const [theirs, ours] = await Promise.all([answersOf(sides[0], chosen), answersOf(sides[1], chosen)]);
    const exchanges = exchanged.startsWith(only) || only === '' ? await exchangeTokens(sides) : [];
    const failed = [...theirs].flatMap(([id, expected]) => {
      if (process.env['PEERS_VERBOSE'] === '1') process.stdout.write(`= ${id}\n${expected}\n`);
      const detail = firstDifference(expected, asFarAsEtcd(expected, ours.get(id)));
      return detail === undefined ? [] : [{ id, detail }];
    });
    const refused = exchanges.filter(({ answer }) => !answer.includes('"kvs"'));
    failed.push(...refused.map(({ method, answer }) => ({ id: `${exchanged}, ${method}`, detail: answer })));
    return {
      name: 'etcd-flags',
      about: 'flags, certificates and tokens, compared with etcd',
      version: '3.7.1',
      cases: theirs.size + exchanges.length,
      passed: theirs.size + exchanges.length - failed.length,
      failed,
      skipped: new Map(),
      notes: [],
      seconds: 0,
    };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Our startup errors may add detail after etcd's text and a colon. This removes that detail. */
function asFarAsEtcd(theirs: string, ours: string | undefined): string | undefined {
  const expected = theirs.split('\n');
  const cut = (line: string, place: number): string => {
    const reason = expected[place] ?? '';
    return reason.startsWith('exit 1: ') && line.startsWith(`${reason}:`) ? reason : line;
  };
  return ours?.split('\n').map(cut).join('\n');
}

async function answersOf(open: () => Promise<ServerScene>, scenarios: Transcript): Promise<Transcript> {
  const transcript = new Map([...scenarios.keys()].map((name) => [name, '']));
  const waiting = scenarios.entries();
  // Run in parallel, because most of the time is spent waiting for elections.
  const lanes = Array.from({ length: lanesPerSide }, async () => {
    for (const [name, lines] of waiting) transcript.set(name, await answerOf(await open(), lines));
  });
  await Promise.all(lanes);
  return transcript;
}

async function answerOf(scene: ServerScene, lines: string): Promise<string> {
  const printed: string[] = [];
  try {
    for (const line of lines.split('\n').filter((text) => text !== ''))
      printed.push(`> ${line}`, await scene.run(line));
  } finally {
    await scene.close();
  }
  return printed.join('\n');
}

const lanesPerSide = 3;
const exchanged = "tokens/each server takes the other's";
/** The key file for each token signing algorithm. */
const signatures = { HS512: 'ec', RS256: 'rsa', PS384: 'rsa', ES256: 'ec', EdDSA: 'ed' };

/** Presents a token that one server has signed to the other server, which has the same key. */
async function exchangeTokens(
  sides: readonly [() => Promise<ServerScene>, () => Promise<ServerScene>],
): Promise<{ readonly method: string; readonly answer: string }[]> {
  const answers: { method: string; answer: string }[] = [];
  for (const [method, key] of Object.entries(signatures)) {
    const scenes = await Promise.all(sides.map((open) => open()));
    const onBoth = (line: string): Promise<string[]> => Promise.all(scenes.map((scene) => scene.run(line)));
    try {
      const flags = '--cert-file=server.crt --key-file=server.key';
      await onBoth(`serve ${flags} --auth-token=jwt,sign-method=${method},priv-key=${key}.key`);
      await onBoth(
        'etcdctl put a 1; etcdctl user add root:secret; etcdctl user grant-role root root; etcdctl auth enable',
      );
      const curl = 'curl -s --cacert ca.crt $URL/v3';
      const responses = await onBoth(`${curl}/auth/authenticate -d '{"name":"root","password":"secret"}'`);
      const tokens = responses.map((answer) => /"token":"([^"]+)"/.exec(answer)?.[1]);
      for (const [at, scene] of scenes.entries()) {
        const range = `${curl}/kv/range -d '{"key":"YQ=="}' -H 'Authorization: ${tokens[1 - at]}'`;
        answers.push({ method: `${method} at ${at === 0 ? 'etcd' : 'ours'}`, answer: await scene.run(range) });
      }
    } finally {
      await Promise.all(scenes.map((scene) => scene.close()));
    }
  }
  return answers;
}
