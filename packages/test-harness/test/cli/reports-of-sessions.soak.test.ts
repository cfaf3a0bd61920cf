import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { startImportServer } from '../../src/index.js';
import { programInFolder } from './program.js';

const { call, folder, write } = programInFolder();

const report = `# Somebody who wants no wait gets none
setup: CREATE TABLE t (id INT PRIMARY KEY, v INT)
setup: INSERT INTO t VALUES (1, 1), (2, 2)

Client1: BEGIN
Client1: SELECT * FROM t WHERE id = 1 FOR UPDATE
Client1: SELECT * FROM t WHERE id = 2 FOR UPDATE
Client2: BEGIN
Client2: SELECT * FROM t WHERE id = 2 FOR UPDATE NOWAIT
finally: SELECT COUNT(*) FROM t
`;

describe('a report of two sessions', () => {
  const server = `--target replay:${join(import.meta.dirname, '../recordings/nowait.jsonl')}`;

  test("becomes a test once a server's results are written into it", async () => {
    write('nowait.txt', report);
    const unrecorded = await call(`run @nowait.txt ${server}`);
    expect([unrecorded.code, unrecorded.lines]).toEqual([
      2,
      [expect.stringContaining('nowait.txt: no line has an expected result')],
    ]);
    const recorded = await call(`run @nowait.txt ${server} --write-answers`);
    expect([recorded.code, recorded.lines[0]]).toEqual([0, expect.stringContaining("saved this server's results")]);
    const written = readFileSync(join(folder, 'nowait.txt'), 'utf8');
    expect(written.split('\n').filter((line) => line.includes('=>'))).toEqual([
      'Client1: SELECT * FROM t WHERE id = 1 FOR UPDATE => (1, 1)',
      'Client1: SELECT * FROM t WHERE id = 2 FOR UPDATE => (2, 2)',
      'Client2: SELECT * FROM t WHERE id = 2 FOR UPDATE NOWAIT => error 1205',
      'finally: SELECT COUNT(*) FROM t => 2',
    ]);
    expect(written.replaceAll(/ =>.*/g, '')).toBe(report);
    // TiDB would return 3572. An expectation that is already in the file is checked, not overwritten.
    write('nowait.txt', written.replace('=> error 1205', '=> error 3572'));
    const failed = await call(`run @nowait.txt ${server} --write-answers`);
    expect(failed.code).toBe(1);
    expect(failed.lines.join('\n')).toContain('line 9: expected error 3572, got error 1205');
  });

  test('a failed setup statement is reported with its line', async () => {
    write('setup.txt', 'setup: CREATE TABLE t (id INT)\nsetup: INSERT INTO tt VALUES (1)\nA: SELECT 1 => 1\n');
    const jobs = await startImportServer();
    const { code, lines } = await call('run @setup.txt', { TIDB_URL: jobs.url });
    await jobs.close();
    expect([code, lines.join('\n')]).toEqual([
      1,
      expect.stringMatching(/ line 2: expected done, got error 1146 \(.*tt/),
    ]);
  });

  test('a failing interleaving is saved as a separate schedule, with the command that reruns it', async () => {
    const text = `setup: CREATE TABLE t (id INT)
A: INSERT INTO t VALUES (1)
B: INSERT INTO t VALUES (2)
finally: SELECT COUNT(*) FROM t => `;
    write('held.txt', `${text}2\n`);
    write('broken.txt', `${text}3\n`);
    await using jobs = await startImportServer();
    const target = { TIDB_URL: jobs.url };
    const held = await call('run @held.txt --interleavings 5 -v', target);
    expect([held.code, held.lines.join('\n')]).toEqual([0, expect.stringContaining('2 interleavings tried')]);
    const broken = await call('run @broken.txt --interleavings 5', target);
    const output = broken.lines.join('\n');
    expect([broken.code, output]).toEqual([1, expect.stringContaining('expected 3, got 2')]);
    expect(output).toMatch(/^rerun: .*tikv-harness run \S+broken\.smallest\.txt$/m);
    expect((await call('run @broken.smallest.txt', target)).lines.join('\n')).toContain('expected 3, got 2');
  });

  test.each([
    ['--interleavings 5', '', 'interleaving needs a rule to check: add a line such as finally:'],
    [
      '--interleavings 5 --write-answers',
      'finally: SELECT 1 => 1',
      '--write-answers: cannot be combined with --interleavings',
    ],
  ])('%s is rejected, because a rule is missing or the flags conflict', async (flags, rule, why) => {
    write('orders.txt', `A: SELECT 1\nB: SELECT 1\n${rule}\n`);
    const { code, lines } = await call(`run @orders.txt ${flags}`);
    expect([code, lines]).toEqual([2, [expect.stringContaining(why)]]);
  });

  test.each([
    ['A SELECT 1', 'nowait.txt: line 1: a line must start with a session name, as in A: SELECT 1'],
    ['setup: SELECT 1', 'nowait.txt has no session statement, such as "A: SELECT 1"'],
  ])('%s is rejected', async (text, why) => {
    write('nowait.txt', text);
    const { code, lines } = await call(`run @nowait.txt ${server}`);
    expect([code, lines]).toEqual([2, [expect.stringContaining(why)]]);
  });
});
