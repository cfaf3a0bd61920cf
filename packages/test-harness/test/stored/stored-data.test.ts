// @module-tag slow
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { formatRecording, parseRecording } from '@tikv-client/sql-session';
import { beforeEach, describe, expect, test } from 'vitest';
import type { DemoResult } from '../../src/run/result.js';
import type { TestRunResult } from '../../src/run/tests/run-result.js';
import { programInFolder } from '../cli/program.js';

const { folder, write, call } = programInFolder();
const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
const replay = 'run txn @purse.txt @wrong.txt --tests T02,T08,purse,wrong --target replay:@tests.jsonl';

function jsonLines(text: string): unknown[] {
  return text
    .trimEnd()
    .split('\n')
    .map((line): unknown => JSON.parse(line));
}

/** The outcome of each test and the result of each statement, without timings and the random part of schema names. */
function outcomes(file: string) {
  // Tests run concurrently, and are listed as they end.
  const tests = (JSON.parse(read(file)) as TestRunResult).tests.toSorted((a, b) => a.id.localeCompare(b.id));
  return tests.map(({ id, outcome, statements }) => ({
    id,
    outcome,
    statements: statements.map(({ session, statement, fingerprint, errno, rows, affectedRows }) => ({
      session,
      statement: statement.replaceAll(/\b(th_[a-z\d]+_)\w+/g, '$1'),
      fingerprint,
      errno,
      rows,
      affectedRows,
    })),
  }));
}

// Never regenerate these files to make a test pass: users have files in these formats.
describe.each([
  ['0.2', 'written-by-6db4c0f5', /bank: transfers +20 +26 +45\.7 +382\.7 +116 /],
  ['0.5', 'written-by-851244ba', /bank: transfers +20 +5 +26\.0 +4386\.8 +3126 /],
  ['0.6', 'written-by-5bc2bc4c', /bank: transfers +20 +3 +50\.2 +5759\.0 +3161 /],
  ['0.7', 'written-by-747bf548', /bank: transfers +20 +10 +41\.1 +1544\.2 +1267 /],
])('files written by %s', (release, folderName, figures) => {
  const fixtures = fileURLToPath(new URL(folderName, import.meta.url));
  beforeEach(() => cpSync(fixtures, folder, { recursive: true }));

  test('a recording is read without losing a response', () => {
    const [header, ...sessions] = jsonLines(read('tests.jsonl'));
    const { format: _format, ...server } = header as { format: string };
    const recording = parseRecording(read('tests.jsonl'));
    expect(recording).toMatchObject({ ...server, sessions });
    expect(parseRecording(formatRecording(recording))).toEqual(recording);
  });

  test(
    'schedules and suite tests replay from the recording with the results of the original run',
    { tags: release === '0.5' ? ['quick'] : [] },
    async () => {
      expect(await call(`${replay} --json @replayed.json`)).toMatchObject({ code: 1 });
      expect(outcomes('replayed.json')).toEqual(outcomes('tests.json'));
      expect(Object.fromEntries(outcomes('replayed.json').map(({ id, outcome }) => [id, outcome]))).toEqual({
        T02: 'passed',
        T08: 'passed',
        purse: 'passed',
        wrong: 'failed',
      });
    },
  );

  test('every result in a schedule is still checked', async () => {
    const lines = read('purse.txt').split('\n');
    const withResults = lines.filter((line) => line.includes('=>'));
    expect(withResults).toHaveLength(8);
    for (const line of withResults) {
      const wrong = line.includes('waits')
        ? line.replace('(row)', '(metadata)')
        : line.replace(/=>.*/, '=> error 1213');
      write('purse.txt', lines.map((one) => (one === line ? wrong : one)).join('\n'));
      const { code } = await call('run @purse.txt --target replay:@tests.jsonl');
      expect({ line, code }).toEqual({ line, code: 1 });
    }
  });

  test('a test result file works as a baseline, and a replay does not differ from it', async () => {
    await call(`${replay} --json @replayed.json`);
    expect(await call('compare @tests.json @replayed.json')).toMatchObject({ code: 0 });
  });

  test('a test result file yields JUnit and HTML reports with every test and failure', async () => {
    expect((await call('report @tests.json --junit @tests.xml --report @tests.html')).code).toBe(1);
    const { tests } = JSON.parse(read('tests.json')) as TestRunResult;
    for (const report of [read('tests.xml'), read('tests.html')]) {
      for (const { title } of tests) expect(report).toContain(title);
      expect(report).toContain('SELECT 1 + 1');
    }
    expect(read('tests.xml').match(/<testcase /g)).toHaveLength(4);
    expect(read('tests.xml').match(/<failure /g)).toHaveLength(1);
  });

  test('a demo result file yields a report with its figures and invariants', async () => {
    const { code, lines } = await call('report @demo.json --report @demo.html');
    expect(code).toBe(0);
    expect(lines.join('\n')).toMatch(figures);
    const { invariants } = (JSON.parse(read('demo.json')) as DemoResult).workloads[0]!;
    expect(invariants).toHaveLength(3);
    for (const { name } of invariants) expect(read('demo.html')).toContain(name);
  });

  test('every fixture has a test', () => {
    expect(readdirSync(fixtures).toSorted()).toEqual([
      'demo.json',
      'purse.txt',
      'tests.json',
      'tests.jsonl',
      'wrong.txt',
    ]);
  });
});
