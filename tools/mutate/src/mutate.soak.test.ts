import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { needProgram } from '../../vitest/need-program.js';
import { mutate } from './mutate.js';
import { runTests } from './run-tests.js';
import { Sandbox } from './sandbox.js';

const source = 'packages/a/src/a.ts';
const committed = 'export const unchanged = (a, b) => a - b;\n';
const changed = `${committed}export function sum(a, b) {
  return a + b;
}
`;

/** Creates a folder with the files, and with the dependencies of this repository. */
function fixture(files: Readonly<Record<string, string>>): string {
  const root = mkdtempSync(join(tmpdir(), 'mutate-fixture-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
  }
  symlinkSync(fileURLToPath(new URL('../../../node_modules', import.meta.url)), join(root, 'node_modules'), 'junction');
  return root;
}

const testFile = (body: string): string => `import { test } from 'vitest';\n${body}\n`;

test(
  'mutants of the changed lines run in a copy, also in programs that tests start',
  { timeout: 300_000 },
  async () => {
    needProgram('git');
    const root = fixture({
      '.gitignore': 'node_modules\n',
      'package.json': '{ "type": "module" }',
      [source]: committed,
      // The program has an empty environment. If its result is not a number, the test crashes its own process.
      'e2e/sum.test.ts': testFile(`import { execFileSync } from 'node:child_process';
      import '../packages/a/src/a.js';
      const program = "import('./built.js').then(({ sum }) => console.log(sum(1, 0)))";
      test('sum', () => {
        if (String(execFileSync(process.execPath, ['-e', program], { env: {} })) !== '1\\n') process.kill(process.pid, 'SIGKILL');
      });`),
    });
    const git = (...args: string[]): string =>
      execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' });
    git('init');
    git('add', '.');
    const tree = git('write-tree').trim();
    writeFileSync(join(root, source), changed);
    writeFileSync(join(root, 'packages/a/src/new.ts'), 'export const isNew = true;\n');
    const status = git('status', '--short', '--ignored');
    let copy = '';
    const build = async (folder: string): Promise<void> => {
      copy = folder;
      writeFileSync(join(copy, 'built.js'), readFileSync(join(copy, source)));
    };
    const { findings, unreliable } = await mutate(
      { since: tree, paths: [], tests: [], seed: 1, sample: 10 },
      { root, build, progress: () => undefined, signal: new AbortController().signal },
    );
    expect(findings.map(({ mutant, verdict }) => [mutant.replacement, verdict])).toEqual([
      ['{}', 'caught'],
      ['a - b', 'survived'],
      ['false', 'not covered'],
    ]);
    expect([unreliable, existsSync(copy), readFileSync(join(root, source), 'utf8')]).toEqual([[], false, changed]);
    expect(git('status', '--short', '--ignored')).toBe(status);
  },
);

test.each(['hung', 'aborted'])('a run that is %s ends with its worker', { timeout: 300_000 }, async (expected) => {
  const file = 'loop.test.ts';
  // The test process holds the only connection of this server, which closes when that process ends.
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const stop = new AbortController();
  let isLooping = false;
  const closed = once(server, 'connection').then(([socket]: Socket[]) => {
    isLooping = true;
    if (expected === 'aborted') stop.abort();
    return new Promise((resolve) => socket!.on('error', resolve).on('close', resolve).resume());
  });
  const body = `import { connect } from 'node:net';
    test('loop', () => new Promise(() => connect(${(server.address() as AddressInfo).port}, '127.0.0.1', () => { for (;;); })));`;
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  sandbox.fill(fixture({ [file]: testFile(body) }), [file]);
  const silenceMs = (): number => (isLooping ? 0 : Infinity);
  const { end } = await runTests(sandbox, { files: [{ file }], mutant: '0', silenceMs }, stop.signal);
  expect(end).toBe(expected);
  await closed;
});
