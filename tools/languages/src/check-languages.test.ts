import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { TestContext } from 'vitest';
import { needProgram } from '../../vitest/need-program.js';
import { checkLanguages } from './check-languages.js';
import { selectFiles } from './select-files.js';

/** Checks a repository without any commit. Files whose names start with `old` are exempt. */
function check(files: Record<string, string>): ReturnType<typeof checkLanguages> {
  needProgram('git');
  const root = mkdtempSync(join(tmpdir(), 'languages-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  execFileSync('git', ['init', '--quiet'], { cwd: root });
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
  }
  return checkLanguages(root, new Set(Object.keys(files).filter((file) => /(^|\/)old/.test(file))));
}

/** These tests download tools or compile Go's library, which `npm test` must not need. CI sets the variable. */
function needTools(context: TestContext): void {
  if (process.env['LANGUAGE_TOOLS_REQUIRED'] !== '1')
    context.skip('set LANGUAGE_TOOLS_REQUIRED=1 to run the real tools');
}

const badGo = (name: string): string => `package peer\n\nfunc ${name}(a int) int {\n\ta = a\n\treturn a\n}\n`;

test('new files are selected, and only Python sources get mypy', () => {
  const files = ['a/old.py', 'a/test_rig.py', 'a/test/new.py', 'b/old.go', 'b/new.go', 'c/index.ts'];
  expect(selectFiles(files, new Set(['a/old.py', 'b/old.go']))).toEqual({
    python: ['a/test_rig.py', 'a/test/new.py'],
    pythonSources: ['a/test_rig.py'],
    go: ['b/new.go'],
  });
});

test('exempt and ignored files are not checked', () => {
  const files = { 'old.py': 'not python', 'old.go': 'not go', '.gitignore': 'cache/', 'cache/new.py': 'not python' };
  expect(check(files)).toEqual({ checked: 0, findings: [], skipped: [] });
});

test(
  'ruff and mypy report bad new files, and nothing in an exempt file that they import',
  { timeout: 300_000 },
  (context) => {
    needTools(context);
    const { findings } = check({
      'src/old.py': 'import os\n\nCOUNT: int = "one"\n\n\ndef untyped():\n    return 1\n',
      'src/new.py': 'import old\n\n\ndef name() -> str:\n    old.untyped()\n    return 1\n',
      'test/sample.py': 'import os\n\nCOUNT: int = "one"\n',
    });
    expect(findings.map((finding) => finding.replaceAll('\\', '/'))).toEqual([
      expect.stringMatching(/^test\/sample\.py:1:8: F401 .*$/),
      expect.stringMatching(/^src\/new\.py:6: error: Incompatible return value .*$/),
    ]);
  },
);

test('go vet reports a bad new file, and nothing in the exempt file beside it', { timeout: 300_000 }, (context) => {
  needTools(context);
  const module = { 'peer/go.mod': 'module peer\n\ngo 1.19\n', 'peer/old.go': badGo('old') };
  expect(check({ ...module, 'peer/new.go': 'package peer\n' })).toEqual({ checked: 1, findings: [], skipped: [] });
  expect(check({ ...module, 'peer/new.go': badGo('added') }).findings).toEqual([
    expect.stringMatching(/^peer\/new\.go:4:2: self-assignment/),
  ]);
  expect(check({ ...module, 'peer/new.go': 'package peer\n\nvar count int = "one"\n' }).findings).not.toEqual([]);
});
