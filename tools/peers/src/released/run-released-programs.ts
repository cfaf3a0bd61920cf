import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { summary } from '../runner/peer-result.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { runVitest } from '../runner/vitest.js';
import { compile } from './compile.js';
import { checkOut, hasCommit, root } from './history.js';
import { expectedOutput, testOf, writePrograms } from './readme-programs.js';
import type { ReadmeProgram, ReadmeSetup } from './readme-programs.js';
import { pagesOfSeparateBlocks, surroundings, withStore } from './surroundings-4affdec.js';

const job = { name: 'released-programs', about: 'examples and README programs of earlier releases' };

interface Release {
  readonly name: string;
  readonly commit: string;
  /** Writes the programs of the release's pages. `folder` already holds its examples. */
  readonly programs: (folder: string) => ReadmeProgram[] | Promise<ReadmeProgram[]>;
  /** Examples that need a test runner other than Vitest, as arguments of `node` in the folder `examples`. */
  readonly otherRunners: Readonly<Record<string, readonly string[]>>;
}

const otherRunners = {
  'node:test': ['--test', 'test-runners/node/deadlock.test.mjs'],
  jest: ['node_modules/jest/bin/jest.js', '--rootDir', 'test-runners/jest'],
};

const releases: readonly Release[] = [
  {
    name: '0.1',
    commit: '4affdec',
    programs: (folder) => readmePrograms('4affdec', folder, { pagesOfSeparateBlocks, surroundings }),
    otherRunners: {},
  },
  {
    name: '0.2',
    commit: '6db4c0f5',
    async programs(folder) {
      const own = await importFrom<ReadmeSetup>(folder, 'e2e/readme/surroundings.ts');
      const all = { ...own.surroundings, 'packages/rpc/README.md 1': withStore };
      return readmePrograms('6db4c0f5', folder, { surroundings: all });
    },
    otherRunners,
  },
  { name: '0.3', commit: '444ff038', programs: (folder) => manualPrograms('444ff038', folder), otherRunners },
  { name: '0.4', commit: '0e85b169', programs: (folder) => manualPrograms('0e85b169', folder), otherRunners },
  { name: '0.5', commit: '851244ba', programs: (folder) => manualPrograms('851244ba', folder), otherRunners },
  { name: '0.6', commit: '83b27e8b', programs: (folder) => manualPrograms('83b27e8b', folder), otherRunners },
  { name: '0.7', commit: '88ee34cf', programs: (folder) => manualPrograms('88ee34cf', folder), otherRunners },
];

/** Matches the examples, the release's own test of their output, and the setup code of its README programs. */
const examplePattern = /^(examples\/.*|e2e\/(test|readme)\/examples\.test\.ts|e2e\/readme\/surroundings\.ts)$/;

// With SQL_URL, the examples would drop and create schemas on that server instead of replaying their recordings.
const vitestConfig = `delete process.env.SQL_URL;
export default {
  test: {
    include: ['*/programs.test.js', '*/e2e/{test,readme}/*.test.ts', '*/examples/test-runners/vitest/*.test.ts'],
    testTimeout: 60_000,
    isolate: false,
    strictTags: false,
    maxWorkers: 2,
    server: { deps: { external: [/\\/packages\\/[^/]+\\/dist\\//] } },
  },
};
`;

/** Takes each release's programs from the git history, compiles them, and runs them against the built packages. */
export async function runReleasedPrograms(): Promise<PeerResult> {
  const present = releases.filter(({ commit }) => hasCommit(commit));
  const verdicts = releases
    .filter((release) => !present.includes(release))
    .map(({ name, commit }): Verdict => {
      const reason = `this checkout lacks commit ${commit}; in a shallow clone, run git fetch --unshallow`;
      return { id: name, outcome: 'skipped', reason };
    });
  if (present.length > 0) {
    const folder = realpathSync(mkdtempSync(join(tmpdir(), 'peers-released-')));
    try {
      verdicts.push(...(await check(present, folder)));
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  }
  return summary(job, releases.map(({ name }) => name).join(', '), verdicts);
}

async function check(present: readonly Release[], folder: string): Promise<Verdict[]> {
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(folder, 'vitest.config.js'), vitestConfig);
  linkDependencies('.', folder);
  const sources: string[] = [];
  const seen = new Set<string>();
  for (const release of present) sources.push(...(await prepare(release, join(folder, release.name), seen)));
  // Run before compiling. Compiling leaves a tsconfig.json behind, whose `paths` Vitest would apply.
  const verdicts = await runVitest(['--root', folder], {});
  for (const { name, otherRunners: runners } of present) {
    for (const [runner, args] of Object.entries(runners))
      verdicts.push(await runNode(`${name} example for ${runner}`, args, join(folder, name, 'examples')));
  }
  return [...verdicts, ...(await compile(folder, sources))];
}

/**
 * Writes a release's programs to `folder`, and returns the TypeScript files among them relative to its parent. `seen`
 * has the programs that earlier releases run, and an unchanged one is only compiled again.
 */
async function prepare({ name, commit, ...release }: Release, folder: string, seen: Set<string>): Promise<string[]> {
  const examples = checkOut(commit, examplePattern, folder).filter((path) => /^examples\/.*\.ts$/.test(path));
  const programs = await release.programs(folder);
  const changed = programs.filter(({ file, output, notRun }) => {
    const source = readFileSync(join(folder, file), 'utf8');
    const key = JSON.stringify([source, output, notRun]);
    // A program that uses other files of its release can change with them.
    const isRepeated = seen.has(key) && !/['"`]\.\.?\/|import\.meta/.test(source);
    seen.add(key);
    return !isRepeated;
  });
  writeFileSync(join(folder, 'programs.test.js'), testOf(name, changed));
  linkDependencies('e2e', folder);
  linkDependencies('examples', join(folder, 'examples'));
  return [...examples, ...programs.map(({ file }) => file)].map((path) => `${name}/${path}`);
}

function readmePrograms(commit: string, folder: string, setup: ReadmeSetup): ReadmeProgram[] {
  const pages = checkOut(commit, /^(README|packages\/[^/]+\/README|docs\/guides\/[^/]+)\.md$/, folder);
  return writePrograms(folder, pages, setup);
}

/** From 0.3 on, a release has its own code that extracts the programs of its manual. */
async function manualPrograms(commit: string, folder: string): Promise<ReadmeProgram[]> {
  checkOut(commit, /^((packages\/[^/]+\/)?README\.md|docs\/.*\.md|e2e\/readme\/programs\.ts)$/, folder);
  type Written = Omit<ReadmeProgram, 'output'> & { readonly promised: readonly string[] };
  const own = await importFrom<{ writeReadmePrograms(): Written[] }>(folder, 'e2e/readme/programs.ts');
  return own.writeReadmePrograms().map(({ name, file, promised, notRun }) => {
    return { name, file: relative(folder, file), output: expectedOutput(promised), notRun };
  });
}

async function importFrom<Module>(folder: string, file: string): Promise<Module> {
  return (await import(pathToFileURL(join(folder, file)).href)) as Module;
}

/** Lets the programs in `folder` import what a workspace of this checkout depends on. */
function linkDependencies(workspace: string, folder: string): void {
  symlinkSync(join(root, workspace, 'node_modules'), join(folder, 'node_modules'), 'junction');
}

function runNode(id: string, args: readonly string[], cwd: string): Promise<Verdict> {
  const env = { ...process.env, SQL_URL: undefined };
  return new Promise((resolve) => {
    execFile(process.execPath, args, { cwd, env, timeout: 60_000 }, (error, stdout, stderr) =>
      resolve(error === null ? { id, outcome: 'passed' } : { id, outcome: 'failed', detail: stdout + stderr }),
    );
  });
}
