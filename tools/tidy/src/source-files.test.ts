import { mkdtempSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { sourceFiles } from './source-files.js';

test.each([
  ['a source archive', {}],
  ['a checkout that git cannot read', { '.git': 'damaged' }],
])('%s lists the files that are not ignored', (_, more) => {
  const root = mkdtempSync(join(tmpdir(), 'source files '));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const sources = { '.gitignore': 'dist/\n/packed/\n*.tgz\n', 'a/packed/b.md': '', 'b/dist': '' };
  const ignored = { 'a/dist/a.js': '', 'packed/a.md': '', 'a/a.tgz': '' };
  for (const [file, text] of Object.entries({ ...sources, ...ignored, ...more })) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
  }
  expect(sourceFiles(root)).toEqual(Object.keys(sources));
});
