import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { summary } from '../runner/peer-result.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { PeerUnavailable, cacheFolder, installFromConda, installNode } from '../runner/toolchains.js';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const versions = { short: ['newest'], long: [22, 24, 'newest'] } as const;
/** The tests of code that depends on Node's sockets, TLS, certificates or DNS client. */
const tests = [
  'packages/http2',
  'packages/transport',
  'packages/runtime/test/names',
  'packages/etcd-server/src/cli/tls',
];
const bunVersion = '1.5.0';
const denoVersion = '2.8';

/** Tests other runtime versions, because the behaviour of sockets, TLS and timers differs between them. */
export async function runNodeVersions(length: 'short' | 'long'): Promise<PeerResult> {
  const verdicts: Verdict[] = [];
  for (const version of versions[length]) verdicts.push(...(await testsOn(version)));
  const [bun, deno] = [`Bun ${bunVersion}`, `Deno ${denoVersion}`];
  const denoArgs = ['run', '--allow-all', '--no-config', '--no-lock', '--node-modules-dir=manual'];
  verdicts.push(
    programOn(bun, installBun(), ['--no-install']),
    programOn(deno, installFromConda(`deno-${denoVersion}`, `deno=${denoVersion}`, 'deno'), denoArgs),
  );
  return summary({ name: 'node-versions', about: '' }, [...versions[length], bun, deno].join(', '), verdicts);
}

/** Installs Bun from its makers' npm package. The build on conda-forge is too old. */
function installBun(): string {
  const folder = join(cacheFolder, `bun-${bunVersion}`);
  const program = join(folder, 'node_modules/.bin/bun');
  if (!existsSync(program)) {
    const { status, stderr } = spawnSync('npm', ['install', '--prefix', folder, `bun@${bunVersion}`], {
      encoding: 'utf8',
    });
    if (status !== 0) throw new PeerUnavailable(`npm install bun failed: ${stderr}`);
  }
  return program;
}

/** Runs a user's TypeScript program on the built packages. It has to exit by itself once it has closed everything. */
function programOn(name: string, runtime: string, args: readonly string[]): Verdict {
  const id = `${name}: both clients work against both embedded servers`;
  const { status, stdout, stderr, error } = spawnSync(runtime, [...args, 'e2e/install/use-everything.ts'], {
    cwd: root,
    encoding: 'utf8',
    env: { ...process.env, DENO_NO_UPDATE_CHECK: '1', DO_NOT_TRACK: '1' },
    timeout: 60_000,
  });
  if (status === 0 && stdout.includes('used everything')) return { id, outcome: 'passed' };
  return { id, outcome: 'failed', detail: `${error?.message ?? `exit code ${status}`}: ${stdout}${stderr}` };
}

interface Report {
  readonly testResults: readonly {
    readonly name: string;
    readonly message: string;
    readonly assertionResults: readonly {
      readonly fullName: string;
      readonly status: string;
      readonly failureMessages: readonly string[];
    }[];
  }[];
}

async function testsOn(version: number | 'newest'): Promise<Verdict[]> {
  const node = installNode(version);
  const folder = mkdtempSync(join(tmpdir(), 'node-versions-'));
  const report = join(folder, 'tests.json');
  try {
    const args = ['node_modules/vitest/vitest.mjs', 'run', '--reporter=json', `--outputFile=${report}`];
    const env = { ...process.env, TEST_BUILT_PACKAGES: '1' };
    const child = spawn(node, [...args, ...tests], { cwd: root, env, stdio: 'ignore' });
    await once(child, 'exit');
    const { testResults } = JSON.parse(readFileSync(report, 'utf8')) as Report;
    return testResults.flatMap(({ name, message, assertionResults }): Verdict[] => {
      if (assertionResults.length === 0)
        return [{ id: `Node ${version}: ${name}`, outcome: 'failed', detail: message }];
      return assertionResults.map(({ fullName, status, failureMessages }): Verdict => {
        const id = `Node ${version}: ${fullName}`;
        if (status === 'passed') return { id, outcome: 'passed' };
        return { id, outcome: 'failed', detail: failureMessages.join('; ') || status };
      });
    });
  } finally {
    rmSync(folder, { recursive: true });
  }
}
