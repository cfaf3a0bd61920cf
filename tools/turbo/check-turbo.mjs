// Checks turbo.json against what builds and tests read, and runs turbo on one small package. Needs a build.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import { root } from '../commands.mjs';
import { affectedFolders, affectedInE2e, queryTurbo, turbo, turboVariables } from './turbo.mjs';

// A git hook sets these, and they would point the commands that are meant for the copy at this repository.
for (const name of ['GIT_DIR', 'GIT_INDEX_FILE', 'GIT_WORK_TREE']) delete process.env[name];

const files = git(root, 'ls-files', '-z', '--cached', '--others', '--exclude-standard')
  .split('\0')
  .filter((file) => file !== '' && existsSync(join(root, file)));
const scratch = mkdtempSync(join(tmpdir(), 'turbo-'));
try {
  const { tasks } = queryTurbo(root, 'run', 'build', 'test', '--dry=json');
  const problems = tasks.flatMap((task) => {
    if (task.directory === '') return hasScript(task) ? [`${task.taskId} repeats the work of all members`] : [];
    if (task.task === 'typecheck' && folderOf(task).startsWith('packages/') && !hasScript(task))
      return [`${task.taskId} has no script`];
    if (task.task === 'test') return testProblems(task, inputsOf(task, tasks));
    return task.task === 'build' && hasScript(task)
      ? missingInputs(task, ['tools/build/bundle.mjs'], inputsOf(task, tasks))
      : [];
  });
  assert.ok(problems.length === 0, `turbo.json does not match the workspace:\n${problems.join('\n')}`);
  checkChanges(join(scratch, 'copy'));
  checkProducts();
  checkRun(join(scratch, 'cache'));
} finally {
  rmSync(scratch, { recursive: true, force: true });
}

/** The input files of a task and of all the tasks that it depends on, relative to the root. */
function inputsOf(task, tasks) {
  const reached = new Set([task]);
  for (const { dependencies } of reached) {
    for (const other of tasks) if (dependencies.includes(other.taskId)) reached.add(other);
  }
  const paths = [...reached].flatMap((one) => Object.keys(one.inputs).map((file) => posix.join(folderOf(one), file)));
  return [...new Set(paths)];
}

function testProblems(task, inputs) {
  const own = files.filter((file) => file.startsWith(`${folderOf(task)}/`));
  // The examples have their own test runners, which a test in `e2e` starts.
  const tests = own.filter((file) => file.endsWith('.test.ts') && !file.startsWith('examples/'));
  if (tests.length === 0) return [];
  if (!task.command.endsWith('test-package.mjs'))
    return [`${task.taskId}: the script must run tools/vitest/test-package.mjs`];
  if (folderOf(task).startsWith('packages/') && !task.dependencies.includes(`${task.package}#typecheck`))
    return [`${task.taskId} must depend on typecheck`];
  return missingInputs(task, [...tests, 'vitest.config.ts', 'tools/vitest/test-package.mjs'], inputs);
}

/**
 * Follows the paths that string literals name, starting at `entries`, and reports those that are not inputs. For a
 * folder, or a path with a variable part, one input below it suffices. A path that is built from parts goes unnoticed.
 */
function missingInputs(task, entries, inputs) {
  const problems = [];
  const reached = new Set(entries);
  for (const file of reached) {
    for (const path of pathsNamedIn(file)) {
      const matches = (other) => other === path || other.startsWith(`${path}/`);
      if (!inputs.some(matches) && files.some(matches))
        problems.push(`${task.taskId}: ${file} reads ${path}, which is not an input`);
      if (/\.(ts|mjs)$/.test(path) && files.includes(path)) reached.add(path);
    }
  }
  return problems;
}

function pathsNamedIn(file) {
  const literals = readFileSync(join(root, file), 'utf8').matchAll(
    /['"`](\.\.?\/[^'"`$\s]*)|join\(root, '(tools\/[^']+)/g,
  );
  return Array.from(literals, ([, relative, fromRoot]) =>
    (fromRoot ?? posix.join(posix.dirname(file), relative))
      .replace(/\/$/, '')
      .replace(/^(packages\/[^/]+)\/dist\b.*/, '$1/src')
      .replace(/\.js$/, '.ts'),
  );
}

/** Changes one file at a time in a copy of the manifests, and compares what turbo would build and test. */
function checkChanges(copy) {
  const manifests = /(^|\/)package\.json$|^(turbo\.json|pnpm-(lock|workspace)\.yaml|tsconfig\.base\.json)$/;
  for (const file of files.filter((one) => manifests.test(one))) cpSync(join(root, file), join(copy, file));
  git(copy, 'init', '--quiet');
  git(copy, 'add', '--all');
  const settings = ['user.name=check', 'user.email=check@localhost', 'commit.gpgSign=false'];
  git(copy, ...settings.flatMap((setting) => ['-c', setting]), 'commit', '--quiet', '--no-verify', '--message=Copy');

  const builds = () =>
    queryTurbo(copy, 'run', 'build', '--dry=json').tasks.filter((task) => task.task === 'build' && hasScript(task));
  const before = builds();
  const hashes = new Set(before.map(({ hash }) => hash));
  const everyPackage = before.map(folderOf);
  const withDependents = (folder) => {
    const { packages } = queryTurbo(copy, 'run', 'build', '--dry=json', `--filter=...{./${folder}}`);
    return before.filter((task) => packages.includes(task.package)).map(folderOf);
  };
  const changes = [
    // The changed file, all packages that are rebuilt, some members that are tested, and some that are not.
    [
      'packages/backoff/src/new.ts',
      withDependents('packages/backoff'),
      ['packages/backoff', 'packages/rawkv', 'e2e'],
      ['packages/raft'],
    ],
    ['packages/raft/src/new.ts', withDependents('packages/raft'), ['packages/test-harness'], ['packages/rawkv']],
    ['packages/backoff/src/new.test.ts', [], ['packages/backoff'], ['packages/rawkv', 'e2e']],
    ['packages/http2/test/new.ts', [], ['packages/http2', 'packages/etcd-server'], ['packages/backoff']],
    ['docs/etcd-client/errors.md', [], ['packages/etcd-client', 'e2e'], ['packages/etcd3']],
    ['vitest.config.ts', [], everyPackage, []],
    ['tools/build/bundle.mjs', everyPackage, everyPackage, []],
    ['tools/build/emit-types.mjs', everyPackage, everyPackage, []],
    ['package.json', everyPackage, everyPackage, []],
  ];
  for (const [file, rebuilt, tested, untested] of changes) {
    mkdirSync(dirname(join(copy, file)), { recursive: true });
    appendFileSync(join(copy, file), '\n');
    const stale = builds().filter(({ hash }) => !hashes.has(hash));
    assert.deepEqual(
      new Set(stale.map(folderOf)),
      new Set(rebuilt),
      `${file} rebuilds [${stale.map(folderOf).join()}]`,
    );
    const affected = affectedFolders('HEAD', copy);
    const wrong = [
      ...tested.filter((one) => !affected.includes(one)),
      ...untested.filter((one) => affected.includes(one)),
    ];
    assert.deepEqual(
      wrong,
      [],
      `${file} affects the tests of [${affected.join()}], which is wrong for [${wrong.join()}]`,
    );
    git(copy, 'add', '--all');
    git(copy, 'reset', '--quiet', '--hard');
  }
}

/** A change selects the end-to-end tests of the products that use it. */
function checkProducts() {
  const changes = [
    // The changed file, a folder that is tested, and one that is not.
    ['packages/rawkv/src/new.ts', 'e2e/tikv/rawkv', 'e2e/etcd3'],
    ['packages/raft/src/new.ts', 'e2e/etcd/client', 'e2e/tikv/rawkv'],
    ['docs/reference/errors.md', 'e2e/tikv/component', 'e2e/tikv/rawkv'],
    ['vitest.config.ts', 'e2e', 'e2e/readme'],
  ];
  for (const [file, tested, untested] of changes) {
    const affected = affectedInE2e([file]);
    assert.ok(affected.includes(tested) && !affected.includes(untested), `${file} affects [${affected.join()}]`);
  }
}

/** Builds and tests `backoff` with an empty cache. A second build must come from the cache, with the declarations. */
function checkRun(cache) {
  const run = (...tasks) => {
    const [program, ...args] = turbo('run', ...tasks, '--filter=@tikv-client/backoff', `--cache-dir=${cache}`);
    const env = { ...process.env, ...turboVariables, NO_COLOR: '1', FORCE_COLOR: '0', CLOSING_LINE_FILE: undefined };
    const { status, stdout, stderr } = spawnSync(program, args, { cwd: root, env, encoding: 'utf8' });
    assert.ok(status === 0, `turbo run ${tasks.join(' ')} failed:\n${stdout}${stderr}`);
    return stdout;
  };
  const declarations = ['types/index.d.ts', 'types-cjs/index.d.cts'].map((file) =>
    join(root, 'packages/backoff/dist', file),
  );
  const runs = [
    [['build', 'test'], /[1-9]\d* passed, 0 failed/],
    [['build'], /Cached:\s+([1-9]\d*) cached, \1 total/],
  ];
  for (const [tasks, output] of runs) {
    for (const file of declarations) rmSync(file, { force: true });
    assert.match(run(...tasks), output);
    for (const file of declarations) assert.ok(existsSync(file), `turbo run ${tasks.join(' ')} did not write ${file}`);
  }
}

function hasScript({ command }) {
  return command !== '<NONEXISTENT>' && command !== '<OPT OUT>';
}

function folderOf({ directory }) {
  return directory.replaceAll('\\', '/');
}

function git(cwd, ...args) {
  return execFileSync('git', args, { cwd, encoding: 'utf8', maxBuffer: 2 ** 26 });
}
