import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { NumberedLog } from './numbered-log.js';

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'numbered-log-'))));
afterEach(() => rmSync(folder, { recursive: true }));

/** Logs each character as a line, two to a file, and returns the contents of the folder's files by name. */
function log(name: string, characters: string): Record<string, string> {
  const numbered = new NumberedLog(join(folder, name), 2);
  for (const character of characters) numbered.write(character);
  numbered.close();
  return Object.fromEntries(readdirSync(folder).map((file) => [file, readFileSync(join(folder, file), 'utf8')]));
}

test.each([
  ['harness.log', 'harness.1.log'],
  ['run.2.jsonl', 'run.2.1.jsonl'],
  ['harness', 'harness.1.log'],
  ['/', 'app.1.log'],
])('the log %s begins in %s', (name, file) => {
  expect(log(name, 'a')).toEqual({ [file]: 'a' });
});

test('a run continues the last file of the same log', () => {
  writeFileSync(join(folder, 'x.7.log'), '');
  log('h.log', 'abc');
  expect(log('h.log', 'de')).toEqual({ 'h.1.log': 'ab', 'h.2.log': 'cd', 'h.3.log': 'e', 'x.7.log': '' });
});

test('a run keeps its last six files, and those that it did not create', () => {
  log('h.log', 'abc');
  const kept = [1, 2, 4, 5, 6, 7, 8, 9].map((n) => `h.${n}.log`);
  expect(Object.keys(log('h.log', 'd'.repeat(15))).toSorted()).toEqual(kept);
});

test('close reports a failed write', () => {
  const numbered = new NumberedLog(join(folder, 'h.log'), 1);
  mkdirSync(join(folder, 'h.2.log'));
  for (const line of 'abc') numbered.write(line);
  expect(() => numbered.close()).toThrow(/EISDIR|EPERM/);
});
