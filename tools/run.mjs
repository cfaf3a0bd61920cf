// The entry point of every npm script. It installs and builds what is missing, then runs the job. It needs only Node
// and npm.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { checks, selectChecks } from './checks.mjs';
import { installedProgram, node, pnpm, root, typeScript } from './commands.mjs';
import { packCommands, unknownPackages } from './install/pack.mjs';
import { replacePacked } from './install/packed-folder.mjs';
import { affectedFolders, affectedInE2e, changedFiles, turbo, turboVariables } from './turbo/turbo.mjs';

const [job = 'help', ...rawArgs] = process.argv.slice(2);
const args = rawArgs[0] === '--' ? rawArgs.slice(1) : rawArgs;
const scratch = mkdtempSync(join(tmpdir(), 'tikv-client-'));
const closingLineFile = join(scratch, 'closing-line');
const firstSignFile = join(scratch, 'first-sign');
/** @type {NodeJS.ProcessEnv} */
const environment = {
  ...process.env,
  CLOSING_LINE_FILE: closingLineFile,
  FIRST_SIGN_FILE: firstSignFile,
  FORCE_COLOR: process.env.FORCE_COLOR ?? '0',
};
const parts = [];

const installFlags = [
  '--frozen-lockfile',
  '--config.confirmModulesPurge=false',
  '--reporter=append-only',
  '--loglevel=error',
];
const jobs = {
  install,
  async build() {
    await bundle();
    await types();
  },
  /** Tarballs of the named packages and of what they depend on. */
  async pack() {
    const problem = unknownPackages(args);
    if (problem !== undefined) {
      process.stderr.write(`${problem}\n`);
      await finish(2, 'names');
    }
    await bundle();
    await types();
    // The previous tarballs stay until the new ones are complete.
    const [fresh, folder] = [join(scratch, 'packed'), join(root, 'packed')];
    const commands = packCommands(fresh, args);
    for (const [name, command] of Object.entries(commands)) await step(name, command);
    const others = await orUsageError(() => replacePacked(folder, fresh));
    for (const name of others.filter((one) => one.endsWith('.tgz')))
      process.stdout.write(`Kept ${join(folder, name)}. install.mjs installs every tarball in its folder.\n`);
    const installer = join(folder, 'install.mjs');
    if (existsSync(installer))
      process.stdout.write(`In your project, run this with npm, pnpm or yarn:\n  node "${installer}" npm\n`);
    if ('pack etcd3' in commands)
      process.stdout.write(`To replace etcd3 with its tarball in ${folder}, see docs/etcd-client/from-etcd3.md\n`);
  },
  async start() {
    await bundle({ scope: 'programs' });
    await step('demo', node('packages/test-harness/dist/cli/main.js', 'demo', ...args), { failFast: false });
  },
  /** The quick tier. A test file that is named runs whole. */
  async test() {
    await bundle();
    const isWhole = args.some((word) => /\.test(\.ts)?$|^--config\b/.test(word));
    await vitest('tests', isWhole ? 'both' : 'quick', args);
    if (!isWhole)
      process.stdout.write('Left out: the slow tests. "npm run soak" runs them, and "npm run test:all" everything.\n');
  },
  /** The slow tier. */
  async soak() {
    await bundle();
    await vitest('soak', 'slow', args);
  },
  /** Both tiers, and the coverage map unless arguments are given. */
  async 'test:all'() {
    await bundle();
    await vitest('all tests', 'both', args);
    if (args.length > 0) return;
    await step(
      'coverage map',
      typeScript('tools/coverage-map/src/main.ts', '--totals', '--results=reports/all-tests.json'),
    );
  },
  /**
   * The quick tests that read a file that has changed since `--since COMMIT`, by default `main`. `--slow` adds the slow
   * ones. Other flags go to Vitest.
   */
  async 'test:affected'() {
    const [since, flags] = takeSince(args.filter((word) => word !== '--slow'));
    await install();
    const members = await orUsageError(() => affectedFolders(since));
    const folders = members.flatMap((member) => (member === 'e2e' ? affectedInE2e(changedFiles(since)) : member));
    process.stdout.write(`affected since ${since}: ${folders.join(', ') || 'nothing'}\n`);
    if (folders.length === 0) return;
    await bundle();
    const tier = args.includes('--slow') ? 'both' : 'quick';
    await vitest('tests', tier, [...folders.map((folder) => `${folder}/`), ...flags]);
    if (tier === 'quick') process.stdout.write('Left out: the slow tests of these folders. Add them with: -- --slow\n');
  },
  async turbo() {
    await install();
    await step('turbo', turbo(...args), { env: { ...process.env, ...turboVariables } });
  },
  /** Runs the named steps of `checks.mjs`, or its default ones. */
  async check() {
    const names = await orUsageError(() => selectChecks(args));
    const stages = { install: [install], bundle: [bundle], types: [bundle, types] };
    const done = new Set();
    for (const name of names) {
      for (const stage of stages[checks[name].needs].filter((one) => !done.has(one))) {
        await stage();
        done.add(stage);
      }
      for (const command of checks[name].commands()) await step(name, command);
    }
    const others = Object.keys(checks).filter((name) => !names.includes(name));
    if (args.length === 0) process.stdout.write(`Not run: ${others.join(', ')}. Name them, or pass "all".\n`);
  },
  /** Rewrites the reports in `api/` and the generated blocks in `docs/reference`. Fails on a removal that `api/removed.json` does not list. */
  async api() {
    await bundle();
    await types();
    await step('API reports', typeScript('tools/api/src/main.ts', '--write'));
    await step('reference pages', typeScript('tools/reference/src/main.ts', '--write'));
  },
  /** Builds the documentation site; `npm run docs serve` serves it on loopback. Its dependencies have their own lockfile. */
  async docs() {
    await install();
    await step('install the site generator', pnpm('--dir=docs', 'install', ...installFlags));
    await step('site types', node('node_modules/typescript-native/bin/tsc', '-p', 'docs'));
    const vitepress = 'docs/node_modules/vitepress/bin/vitepress.js';
    if (args[0] === 'serve') return step('site', node(vitepress, 'dev', 'docs', '--host', '127.0.0.1'));
    await step('site', node(vitepress, 'build', 'docs'));
    process.stdout.write('The site is in docs/.vitepress/dist. To browse it, run: npm run docs serve\n');
  },
  async 'release:version'() {
    await install();
    await step('versions', node('tools/release/version.mjs'));
  },
  async 'release:publish'() {
    await install();
    await step('publish', node('tools/release/publish.mjs', ...args));
  },
  async format() {
    await install();
    await step('format', installedProgram('oxfmt', 'oxfmt', '.'));
  },
  async codegen() {
    await install();
    await step('codegen', typeScript('tools/codegen/src/main.ts', ...args));
  },
  async peers() {
    await bundle();
    const conditions = process.env.PEERS_FROM_SOURCE === '1' ? ['--conditions=source'] : [];
    await step('peers', node(...conditions, '--import', 'tsx', 'tools/peers/src/main.ts', ...args));
  },
  async 'raft-script'() {
    await install();
    await step('raft-script', typeScript('tools/peers/src/raft/raft-script.ts', ...args));
  },
  async bench() {
    await bundle();
    await step('bench', node('--import', 'tsx', 'tools/bench/src/main.ts', ...args));
  },
  async simulate() {
    await install();
    await step('simulate', typeScript('e2e/simulation/main.ts', ...args));
  },
  async mutate() {
    await install();
    // Ctrl-C also reaches the tool. Wait until it has cleaned up and printed its report.
    process.on('SIGINT', () => undefined);
    await step('mutate', typeScript('--disable-warning=ExperimentalWarning', 'tools/mutate/src/main.ts', ...args));
  },
  async 'coverage-map'() {
    await install();
    await step('coverage map', typeScript('tools/coverage-map/src/main.ts', ...args));
  },
  /** Runs a tier of parts for `.ci/run` or `.ci/before-release`. */
  async ci() {
    await bundle();
    await step('parts', node('--import', 'tsx', 'tools/ci/src/main.ts', ...args));
  },
};

/** Installs missing dependencies. The demo needs only the runtime dependencies, a tenth of a development install. */
async function install({ scope = 'everything' } = {}) {
  const stamp = join(root, 'node_modules/.installed');
  const inputs = ['package.json', 'pnpm-lock.yaml', 'pnpm-workspace.yaml', ...manifests()];
  const hash = createHash('sha256');
  for (const file of inputs) hash.update(file).update(readFileSync(join(root, file)));
  const state = hash.update(process.version).digest('hex');
  const installed = existsSync(stamp) ? readFileSync(stamp, 'utf8') : '';
  if (installed === `everything ${state}` || installed === `${scope} ${state}`) return;
  // `--prod` would remove the development tools, which the user may have installed with pnpm.
  const isSmall = scope === 'programs' && !existsSync(join(root, 'node_modules/vitest'));
  const flags = isSmall ? [...installFlags, '--prod'] : installFlags;
  await step('install', pnpm('install', ...flags));
  writeFileSync(stamp, `${isSmall ? 'programs' : 'everything'} ${state}`);
}

function manifests() {
  const members = ['e2e', 'examples'];
  for (const folder of ['packages', 'tools']) {
    for (const entry of readdirSync(join(root, folder), { withFileTypes: true })) {
      if (entry.isDirectory()) members.push(`${folder}/${entry.name}`);
    }
  }
  return members
    .map((member) => `${member}/package.json`)
    .filter((file) => existsSync(join(root, file)))
    .sort();
}

/** Builds the JavaScript of every package, which is all that programs and tests need. */
async function bundle(needs) {
  await install(needs);
  await step('build', node('tools/build/bundle.mjs'));
}

/** Runs the tier `quick`, `slow` or `both` on the built packages, and writes the results to `reports/NAME.json`. */
async function vitest(name, tier, vitestArgs) {
  mkdirSync(join(root, 'reports'), { recursive: true });
  const reporters = ['minimal', './tools/vitest/progress.ts', './tools/vitest/closing-line-reporter.ts', 'json'];
  const flags = [
    ...reporters.map((reporter) => `--reporter=${reporter}`),
    `--outputFile.json=reports/${name.replace(' ', '-')}.json`,
    ...(process.stdout.isTTY ? [] : ['--no-color']),
  ];
  await step(name, node('node_modules/vitest/vitest.mjs', 'run', ...flags, ...vitestArgs), {
    env: {
      ...environment,
      TEST_TIER: tier,
      TEST_SOAK: tier === 'quick' ? '0' : (process.env.TEST_SOAK ?? '1'),
      TEST_BUILT_PACKAGES: '1',
    },
  });
}

/** Splits `--since COMMIT` or `--since=COMMIT` from the other arguments. */
function takeSince(all) {
  const words = all.flatMap((word) =>
    word.startsWith('--since=') ? ['--since', word.slice('--since='.length)] : word,
  );
  const at = words.indexOf('--since');
  return at === -1 ? ['main', words] : [words[at + 1] ?? '', words.toSpliced(at, 2)];
}

/** Checks the types of everything and writes the packages' declarations. */
async function types() {
  await step('types', node('tools/build/emit-types.mjs'));
}

/** Returns the result of `read`. If it throws, prints the message and exits with code 2. */
async function orUsageError(read) {
  try {
    return await read();
  } catch (error) {
    process.stderr.write(`${error.message}\n`);
    return finish(2, 'usage');
  }
}

async function step(name, commandLine, { failFast = true, env = environment } = {}) {
  const [command, ...commandArgs] = commandLine;
  process.stdout.write(`${name} ...\n`);
  const begin = performance.now();
  // A terminal is inherited. Otherwise the output is piped through this process, to time its first line.
  const stdout = name === 'demo' && !process.stdout.isTTY ? 'pipe' : 'inherit';
  const child = spawn(command, commandArgs, { cwd: root, stdio: ['inherit', stdout, 'inherit'], env });
  child.stdout?.once('data', () => writeFileSync(firstSignFile, ''));
  child.stdout?.pipe(process.stdout, { end: false });
  const [status, signal] = await once(child, 'close').catch((error) => {
    process.stderr.write(`${command}: ${error.message}\n`);
    return [1, null];
  });
  parts.push([name, (performance.now() - begin) / 1000]);
  if (status !== 0) {
    process.exitCode = status ?? 1;
    if (failFast || signal) await finish(status ?? 1, name);
  }
}

/** Exits once the output is flushed. A pipe holds only 64 KiB, and its reader may be slow. */
function finish(status, failedPart) {
  const times = parts.map(([name, seconds]) => `${name} ${seconds.toFixed(1)} s`).join(', ') + firstSign();
  process.stdout.write(failedPart ? `${job}: "${failedPart}" failed${times && ` (${times})`}\n` : `${job}: ${times}\n`);
  if (existsSync(closingLineFile)) {
    const line = readFileSync(closingLineFile);
    process.stdout.write(line);
    // The runner in `tools/ci` adds up the lines of its parts.
    if (process.env.CLOSING_LINE_FILE !== undefined) writeFileSync(process.env.CLOSING_LINE_FILE, line);
  }
  rmSync(scratch, { recursive: true, force: true });
  return new Promise(() => process.stdout.write('', () => process.exit(status)));
}

/** Describes the time from the start of the command to the first test or the demo's first line. */
function firstSign() {
  if (!existsSync(firstSignFile)) return '';
  const seconds = (statSync(firstSignFile).mtimeMs - performance.timeOrigin) / 1000;
  return `; the first ${job === 'start' ? 'line' : 'test'} after ${seconds.toFixed(1)} s`;
}

if (!Object.hasOwn(jobs, job)) {
  process.stderr.write(`unknown job "${job}"; jobs: ${Object.keys(jobs).join(', ')}\n`);
  process.exit(2);
}
await jobs[job]();
await finish(process.exitCode ?? 0);
