// @module-tag slow
import { execFile } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createEtcdCluster } from '@tikv-client/etcd-raft';
import { transform } from 'esbuild';
import { expect, onTestFinished, test } from 'vitest';
import { examplesOf } from './programs.js';
import { connectsToEtcd, defaultAddress } from './surroundings.js';

const root = join(import.meta.dirname, '../..');
const packages = readdirSync(join(root, 'packages')).map((folder) => {
  const manifest = readFileSync(join(root, 'packages', folder, 'package.json'), 'utf8');
  const { name, dependencies = {} } = JSON.parse(manifest) as { name: string; dependencies?: object };
  return {
    folder,
    name,
    dependencies: Object.keys(dependencies),
    examples: examplesOf(`packages/${folder}/README.md`),
  };
});
const programs = packages.flatMap(({ folder, name, examples }) =>
  examples.map((example, i) => ({
    ...example,
    title: `${folder} ${i + 1}`,
    installed: [name, ...example.alsoInstall],
  })),
);
const nodeFlags =
  process.env['TEST_BUILT_PACKAGES'] === '1'
    ? []
    : ['--conditions=source', '--import', pathToFileURL(createRequire(import.meta.url).resolve('tsx')).href];

test('the README of every package has an example', { tags: 'quick' }, () => {
  expect(packages.filter(({ examples }) => examples.length === 0)).toEqual([]);
});

test('every example imports its package and exactly the others that it says to install', { tags: 'quick' }, () => {
  for (const { title, source, installed } of programs) {
    const imported = [...source.matchAll(/from '(?!node:)((?:@[^/']+\/)?[^/']+)/g)].map(([, name]) => name);
    expect.soft(new Set(imported), title).toEqual(new Set(installed));
  }
});

test.each([
  ['rawkv', 'txnkv'],
  ['txnkv', 'rawkv'],
])('%s and connection do not install %s', { tags: 'quick' }, (wanted, other) => {
  const installed = new Set([`@tikv-client/${wanted}`, '@tikv-client/connection']);
  for (const name of installed)
    for (const dependency of packages.find((one) => one.name === name)?.dependencies ?? []) installed.add(dependency);
  expect(installed).toContain('@tikv-client/wire');
  expect(installed).not.toContain(`@tikv-client/${other}`);
});

// `npm run check installations` shows that each package in turn needs only the dependencies that it declares.
test.each(programs.filter(({ directive }) => directive?.startsWith('not run') !== true))(
  'example $title runs and exits with only those packages',
  async ({ source, installed }) => {
    const project = createProject(installed);
    const program = source.includes(defaultAddress)
      ? source.replaceAll(defaultAddress, `'${await startServer(source)}'`)
      : source;
    const { code } = await transform(program, { loader: 'ts', target: 'node20' });
    writeFileSync(join(project, 'example.mjs'), code);
    const running = promisify(execFile)(process.execPath, [...nodeFlags, 'example.mjs'], { cwd: project });
    onTestFinished(() => void running.child.kill());
    await running;
    expect(running.child.exitCode).toBe(0);
  },
  60_000,
);

/** Creates a folder outside the workspace, from which only the named packages can be imported. */
function createProject(names: readonly string[]): string {
  const project = mkdtempSync(join(tmpdir(), 'readme-'));
  onTestFinished(() => rmSync(project, { recursive: true, force: true }));
  for (const name of names) {
    const link = join(project, 'node_modules', name);
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(realpathSync(join(root, 'e2e/node_modules', name)), link, 'junction');
  }
  return project;
}

/** Starts the server that a program expects, and returns its address. */
async function startServer(source: string): Promise<string | undefined> {
  const cluster = await (connectsToEtcd(source) ? createEtcdCluster({ members: 1 }) : createEmbeddedCluster());
  onTestFinished(async () => cluster.close());
  return 'pdEndpoints' in cluster ? cluster.pdEndpoints[0] : cluster.endpoints[0];
}
