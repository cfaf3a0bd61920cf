import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { needProgram } from '../../../tools/vitest/need-program.js';
import { readTextFile } from './read-text-file.js';

test('module lookups still follow symbolic links after a pipe has been read', () => {
  needProgram('mkfifo');
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'text-file-')));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [pipe, target] = [join(folder, 'pipe'), join(folder, 'target.js')];
  writeFileSync(target, '');
  symlinkSync(target, join(folder, 'link.js'));
  const require = createRequire(target);
  // The Node bug that this test guards against affects only a folder that Node has already looked up.
  require.resolve(target);
  execFileSync('mkfifo', [pipe]);
  const writer = spawn('sh', ['-c', 'printf text > "$0"', pipe]);
  onTestFinished(() => void writer.kill());

  expect(readTextFile(pipe, { maxBytes: 100 })).toBe('text');
  expect(require.resolve(join(folder, 'link.js'))).toBe(target);
});
