import { execFile } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { summary } from '../runner/peer-result.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { runVitest } from '../runner/vitest.js';
import { compile } from './compile.js';
import { checkOut, hasCommit, root } from './history.js';
import { testOf, writePrograms } from './readme-programs.js';
import type { ReadmeSetup } from './readme-programs.js';
import { pagesOfSeparateBlocks, surroundings, withStore } from './surroundings-4affdec.js';

const job = { name: 'released-programs', about: 'examples and README programs of released commits' };

interface Release {
  readonly commit: string;
  /** `folder` holds the files of the release. */
  readonly setup: (folder: string) => Promise<ReadmeSetup>;
  /** Examples that need a test runner other than Vitest, as arguments of `node` in the folder `examples`. */
  readonly otherRunners: Readonly<Record<string, readonly string[]>>;
}

const releases: readonly Release[] = [
  { commit: '4affdec', setup: async () => ({ pagesOfSeparateBlocks, surroundings }), otherRunners: {} },
  {
    commit: '6db4c0f5',
    async setup(folder) {
      const own = (await import(pathToFileURL(join(folder, 'e2e/readme/surroundings.ts')).href)) as ReadmeSetup;
      return { surroundings: { ...own.surroundings, 'packages/rpc/README.md 1': withStore } };
    },
    otherRunners: {
      'node:test': ['--test', 'test-runners/node/deadlock.test.mjs'],
      jest: ['node_modules/jest/bin/jest.js', '--rootDir', 'test-runners/jest'],
    },
  },
];

const pagePattern = /^(README|packages\/[^/]+\/README|docs\/guides\/[^/]+)\.md$/;
/** The examples, the release's own test of their output, and what its README programs take for granted. */
const examplePattern = /^(examples\/.*|e2e\/(test|readme)\/examples\.test\.ts|e2e\/readme\/surroundings\.ts)$/;

// With SQL_URL, the examples would drop and create schemas on that server instead of replaying their recordings.
const vitestConfig = `delete process.env.SQL_URL;
export default {
  test: {
    include: ['*/programs.test.js', '*/e2e/{test,readme}/*.test.ts', '*/examples/test-runners/vitest/*.test.ts'],
    testTimeout: 60_000,
    isolate: false,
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
    .map(({ commit }): Verdict => {
      const reason = `this checkout lacks commit ${commit}; in a shallow clone, run git fetch --unshallow`;
      return { id: commit, outcome: 'skipped', reason };
    });
  if (present.length > 0) {
    const folder = realpathSync(mkdtempSync(join(tmpdir(), 'peers-released-')));
    try {
      verdicts.push(...(await check(present, folder)));
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  }
  return summary(job, releases.map(({ commit }) => commit).join(', '), verdicts);
}

async function check(present: readonly Release[], folder: string): Promise<Verdict[]> {
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(folder, 'vitest.config.js'), vitestConfig);
  linkDependencies('.', folder);
  const sources: string[] = [];
  for (const release of present) sources.push(...(await prepare(release, join(folder, release.commit))));
  // The runs come first: Vitest would apply the `paths` of the tsconfig.json that compiling leaves behind.
  const verdicts = await runVitest(['--root', folder], {});
  for (const { commit, otherRunners } of present) {
    for (const [runner, args] of Object.entries(otherRunners))
      verdicts.push(await runNode(`${commit} example for ${runner}`, args, join(folder, commit, 'examples')));
  }
  return [...verdicts, ...(await compile(folder, sources))];
}

/** Writes a release's programs to `folder`, and returns the TypeScript files among them relative to its parent. */
async function prepare({ commit, setup }: Release, folder: string): Promise<string[]> {
  const examples = checkOut(commit, examplePattern, folder).filter((path) => /^examples\/.*\.ts$/.test(path));
  const programs = writePrograms(folder, checkOut(commit, pagePattern, folder), await setup(folder));
  writeFileSync(join(folder, 'programs.test.js'), testOf(commit, programs));
  linkDependencies('e2e', folder);
  linkDependencies('examples', join(folder, 'examples'));
  return [...examples, ...programs.map(({ file }) => file)].map((path) => `${commit}/${path}`);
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
