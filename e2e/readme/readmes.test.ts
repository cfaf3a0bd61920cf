// @module-tag slow
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { format, promisify } from 'node:util';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { writeReadmePrograms } from './programs.js';

const programs = writeReadmePrograms();
const { log } = console;
let printed: string[] = [];
beforeEach(() => {
  printed = [];
  console.log = (...values: unknown[]) => void printed.push(format(...values));
});
afterEach(() => {
  console.log = log;
});

/** A comment after `console.log` is the expected output, unless it is a remark: several words, starting in lower case or with `(`. */
function expectPromised(promised: readonly string[], output: readonly string[]): void {
  for (const text of promised.filter((comment) => !/^[a-z(].* /.test(comment))) expect(output).toContain(text);
}

describe('the programs of the READMEs run', () => {
  for (const { name, file, promised } of programs.filter(({ notRun }) => notRun === undefined)) {
    test(`${name}`, { tags: name.startsWith('README') ? ['quick'] : [] }, async () => {
      await import(file);
      expectPromised(promised, printed);
    });
  }
});

// A first-time user may have neither TypeScript nor a newer Node.
test.each(programs.filter(({ name }) => name.startsWith('README.md')))('$name is plain JavaScript', async (program) => {
  const file = program.file.replace(/\.ts$/, '.mjs');
  writeFileSync(file, readFileSync(program.file));
  const sources = process.env['TEST_BUILT_PACKAGES'] === '1' ? [] : ['--conditions=source', '--import', 'tsx'];
  const { stdout } = await promisify(execFile)(process.execPath, [...sources, file]);
  expectPromised(program.promised, stdout.split('\n'));
});
