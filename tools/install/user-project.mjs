// Runs commands the way a user does: in a project outside the checkout, without the environment of our npm script.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { node, npx, readManifest, root } from '../commands.mjs';
import { publishedPackages } from './workspace.mjs';

const timeoutMs = 600_000;

/** Arguments of a demo that takes about a second. */
export const shortDemo = 'demo --workloads A,bank --operations 200 --faults none --report demo.html'.split(' ');

/** Creates a project from its files' contents, by path. An object is written as JSON. */
export function createProject(folder, files = { 'package.json': { private: true } }) {
  mkdirSync(folder, { recursive: true });
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), typeof content === 'string' ? content : JSON.stringify(content));
  }
  return folder;
}

/** Resolves with the command's standard output. Rejects with all of its output if it fails. */
export function run(cwd, command, variables = {}) {
  return runIn({ ...userEnvironment(), ...variables }, cwd, command);
}

/** Like `run`, but the command has only the variables in `env`. */
export async function runIn(env, cwd, command) {
  return (await outputOf(env, cwd, command)).stdout;
}

async function outputOf(env, cwd, [program, ...args]) {
  const child = spawn(program, args, { cwd, env, stdio: ['ignore', 'pipe', 'pipe'], timeout: timeoutMs });
  let [stdout, stderr] = ['', ''];
  child.stdout.setEncoding('utf8').on('data', (text) => (stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text) => (stderr += text));
  const [status, signal] = await once(child, 'close');
  if (status !== 0)
    throw new Error(`${[program, ...args].join(' ')} exited with ${status ?? signal}\n${stdout}${stderr}`);
  return { stdout, stderr };
}

/** Runs a command that includes `shortDemo`. The exit code is the demo's verdict. */
export async function runDemo(cwd, command, variables) {
  await run(cwd, command, variables);
  assert.match(readFileSync(join(cwd, 'demo.html'), 'utf8'), /uPlot/, 'the report has no chart script');
}

/** Checks that an installed command prints its help, and the versions that it has in `workspace`. */
export async function checkCommand(cwd, command, workspace = root) {
  assert.match(await run(cwd, npx('--no-install', command, '--help')), /usage/i);
  const { stdout: output, stderr } = await outputOf(userEnvironment(), cwd, npx('--no-install', command, '--version'));
  const toolkit = readManifest(workspace);
  // The root package has a second name for one command, so find the package by the path of the program.
  const { manifest } = publishedPackages(workspace).find((one) =>
    toolkit.bin[command].includes(`/${one.manifest.name}/`),
  );
  const isEtcd = output.startsWith('etcd Version: ');
  const [lines, expected] = isEtcd
    ? [
        output.split('\n').slice(4),
        [`tikv-toolkit Version: ${toolkit.version}`, `${command} Version: ${manifest.version}`],
      ]
    : [output.split('\n'), [toolkit.version]];
  assert.deepEqual(lines, [...expected, ''], `${command} --version printed\n${output}`);
  assert.ok(
    isEtcd || stderr.includes(`${manifest.name} ${manifest.version}\n`),
    `${command} --version wrote\n${stderr}`,
  );
}

/** Starts `etcd-tikv` on its embedded cluster, which it loads on demand, and writes a key through it. */
export async function runFrontEnd(cwd, [program, ...args]) {
  const urls = ['listen-client', 'advertise-client', 'listen-peer'].map((name) => `--${name}-urls=http://127.0.0.1:0`);
  const options = { cwd, env: userEnvironment(), stdio: ['ignore', 'ignore', 'pipe'], timeout: timeoutMs };
  const child = spawn(program, [...args, ...urls], options);
  const exited = once(child, 'exit');
  const log = [];
  try {
    for await (const line of createInterface(child.stderr)) {
      log.push(line);
      if (!line.includes('serving client traffic')) continue;
      const put = { method: 'POST', body: JSON.stringify({ key: btoa('key') }) };
      const response = await fetch(`http://${JSON.parse(line).address}/v3/kv/put`, put);
      assert.equal((await response.json()).header.revision, '2');
      return;
    }
    throw new Error(`etcd-tikv did not start\n${log.join('\n')}`);
  } finally {
    child.kill();
    await exited;
  }
}

/** Loads each of `entryPoints` under the workspace's Jest, and uses every feature that loads code on demand. */
export async function runJest(cwd, entryPoints) {
  createProject(cwd, {
    'on-demand.test.cjs': readFileSync(join(root, 'e2e/install/on-demand.test.cjs'), 'utf8'),
    'jest.config.json': { globals: { entryPoints }, cacheDirectory: '<rootDir>/.jest', testTimeout: 60_000 },
  });
  await run(cwd, node(join(root, 'examples/node_modules/jest/bin/jest.js')));
}

/** Runs the example of a simulated application under each test runner. */
export async function runSimulationExample(project) {
  const cwd = createProject(join(project, 'simulation'), { 'jest.config.json': { cacheDirectory: '<rootDir>/.jest' } });
  cpSync(join(root, 'examples/simulation'), cwd, { recursive: true });
  await run(cwd, node('--test', 'node.test.mjs'));
  await run(cwd, node(join(root, 'examples/node_modules/jest/bin/jest.js'), 'jest.test.cjs'));
  await run(cwd, node(join(root, 'node_modules/vitest/vitest.mjs'), 'run', 'vitest.test.mjs'));
}

/** Bundles a program that uses the servers with the esbuild command of the manual, and runs the bundle. */
export async function runBundledServers(cwd) {
  const manual = readFileSync(join(root, 'docs/installing.md'), 'utf8');
  const [, command] = /^esbuild (app\.js [^`]*)/m.exec(manual);
  const args = command.match(/(?:[^\s"\\]|"[^"]*")+/g).map((word) => word.replaceAll('"', ''));
  createProject(cwd, { 'app.js': readFileSync(join(root, 'e2e/install/bundled-servers.mjs'), 'utf8') });
  await run(cwd, [join(root, 'e2e/node_modules/esbuild/bin/esbuild'), ...args]);
  assert.match(await run(cwd, node('app.mjs')), /used the servers/);
}

/** The source of a program that uses both clients and both servers. */
export function userProgram() {
  return readFileSync(join(root, 'e2e/install/use-everything.ts'), 'utf8');
}

function userEnvironment() {
  const ofScript = /^(npm_(package_|lifecycle_|command$|config_(local_prefix|user_agent)$)|INIT_CWD$|NODE_PATH$)/;
  const outsideCheckout = (path) => path.split(delimiter).filter((folder) => !folder.startsWith(root));
  const variables = Object.entries(process.env)
    .filter(([name]) => !ofScript.test(name))
    .map(([name, value]) => [name, /^path$/i.test(name) ? outsideCheckout(value).join(delimiter) : value]);
  const quick = { prefer_offline: 'true', audit: 'false', fund: 'false', update_notifier: 'false' };
  return Object.fromEntries([
    ...variables,
    ...Object.entries(quick).map(([name, value]) => [`npm_config_${name}`, value]),
  ]);
}
