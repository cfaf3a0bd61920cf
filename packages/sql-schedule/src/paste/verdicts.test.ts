// Verdicts on reports in the form of TiDB's issue template.
import { describe, expect, test } from 'vitest';
import type { ResultDetails } from '../run/schedule-run.js';
import { parseSchedule } from '../syntax/parse-schedule.js';
import { compareOutput } from './compare-output.js';
import { detailsByStep } from './executed.js';
import { readScheduleFile } from './read-report.js';

const fenced = (code: string, language = ''): string => `\`\`\`${language}\n${code}\n\`\`\``;
const grid = (column: string, ...cells: (string | number)[]): string =>
  ['+---+', `| ${column} |`, '+---+', ...cells.map((cell) => `| ${cell} |`), '+---+'].join('\n');

/** The first step is on line 3. */
function issue(steps: readonly string[], actual: string, expected = 'success', rest = ''): string {
  return [
    '### 1. Minimal reproduce step (Required)',
    fenced(steps.join('\n'), 'sql') + rest,
    '### 2. What did you expect to see? (Required)',
    expected,
    '### 3. What did you see instead (Required)',
    actual,
    '### 4. What is your TiDB version? (Required)',
    'master; built today;',
    '### Analysis',
    fenced('drop table bin;\nERROR 1105 (HY000): unrelated'),
  ].join('\n');
}

/**
 * Compares a report with a run. Each result is in schedule syntax, and is empty for a statement such as CREATE. Rows
 * start with their column, as in `n: 5`.
 */
function compare(report: string, ...results: readonly string[]): string[] {
  const { paste, parsed } = readScheduleFile(report);
  if (paste === undefined) throw new Error('not read as a report');
  expect(parsed.lines).toHaveLength(results.length);
  const details: ResultDetails[] = [];
  const recorded = parsed.lines.map(({ number: line, text }, at) => {
    const [, column, result = ''] = /^(?:(\w+): )?(.*)$/.exec(results[at] ?? '') ?? [];
    const [, code, message = ''] = /^error (\d+) ?(.*)/.exec(result) ?? [];
    const error = code === undefined ? undefined : { code: Number(code), message };
    details.push({ line, columns: column === undefined ? [] : [column], error });
    return result === '' ? text : `${text} => ${error === undefined ? result : `error ${code}`}`;
  });
  return compareOutput(paste, parseSchedule(recorded.join('\n')), true, detailsByStep(paste, parsed, details));
}

const verdict = (report: string, ...results: readonly string[]): string | undefined =>
  compare(report, ...results)[0]?.split(':')[0];

const create = 'create table bin (n int, m int);';
const insert = 'insert into bin values (1, 2);';
const alter = 'alter table bin add unique (n);';
const query = 'select n from bin;';
const duplicate = "Duplicate entry '1' for key 'bin.n'";
const shownDuplicate = `ERROR 1062 (23000): ${duplicate}`;

describe('an error without its statement', () => {
  test.each([
    shownDuplicate,
    fenced(shownDuplicate, 'go'),
    `It breaks at once.\n\`${shownDuplicate}\``,
    `#### The client\n${fenced(`${shownDuplicate}\n  at executor.Next(...)\n\t/src/insert.go:12 +0x3f`)}`,
    `> ${shownDuplicate}`,
    `(1062, "${duplicate}")`,
    `(1062, "${duplicate}")  -- should succeed`,
    `[23000][1062] ${duplicate}`,
    `[kv:1062]${duplicate}`,
    `Error Code: 1062. ${duplicate}`,
  ])('belongs to the last statement: %j', (actual) => {
    const report = issue([create, insert, alter], actual);
    expect(verdict(report, '', '1 changed', `error 1062 ${duplicate}`)).toBe('Reproduced');
    expect(verdict(report, '', '1 changed', '')).toBe('Not reproduced');
  });

  test('belongs to an earlier statement that gives the same message, and the verdict names it', () => {
    const report = issue([create, alter, query], shownDuplicate);
    expect(compare(report, '', "error 1062 Duplicate entry '1' for key 'n'", 'n: 1')).toEqual([
      'Reproduced: this server agrees with the report in 1 of 1 result.',
      '  line 5 of the report shows no output, so it was not compared',
      '  line 4 of the report, session1: alter table bin add unique (n)',
      '    agrees with line 10: error 1062',
    ]);
    expect(verdict(report, '', "error 1062 Duplicate entry '7' for key 'n'", 'n: 1')).toBe('Not compared');
  });

  test('is not compared if an earlier statement may fail on purpose', () => {
    const report = issue([insert, 'delete from bin;', insert], shownDuplicate);
    expect(verdict(report, `error 1062 ${duplicate}`, '1 changed', '1 changed')).toBe('Not compared');
  });

  test('is not missed if prose may describe the failing step', () => {
    const report = issue([create, insert], shownDuplicate, 'success', '\nNow index the first column.');
    expect(verdict(report, '', '1 changed')).toBe('Not compared');
  });

  test('needs the same message if its number is generic, or the expected one', () => {
    const generic = issue([query], 'ERROR 1105 (HY000): no column shop.bin.n, txn 4410023');
    expect(verdict(generic, 'error 1105 no column $schema.bin.n, txn 5520077')).toBe('Reproduced');
    expect(verdict(generic, 'error 1105 nil pointer')).toBe('Not compared');
    const wording = issue([alter], "ERROR 1062 (23000): Duplicate entry '?'", shownDuplicate);
    expect(verdict(wording, "error 1062 Repeated entry '1'")).toBe('Not compared');
  });
});

describe('rows without their statement', () => {
  const other = 'select m from bin;';

  test('belong to the query with their columns', () => {
    const report = issue([query, other], grid('n', 5), grid('n', 6));
    expect(compare(report, 'n: 5', 'm: 6').slice(-2)).toEqual([
      '  line 3 of the report, session1: select n from bin',
      '    agrees with line 13: 5',
    ]);
    expect(verdict(report, 'n: 6', 'm: 5')).toBe('Not reproduced');
    expect(verdict(issue([other], grid('n', 5)), 'm: 5')).toBe('Not compared');
  });

  test('belong to as many queries in order', () => {
    const report = issue([query, insert, query], `${grid('n', 5)}\n${grid('n', 6)}`);
    expect(verdict(report, 'n: 5', '1 changed', 'n: 6')).toBe('Reproduced');
    expect(verdict(report, 'n: 6', '1 changed', 'n: 5')).toBe('Not reproduced');
  });

  test.each([
    [grid('n', 5), 'n: 5', 'Reproduced'],
    [fenced(`mysql> ${query}\n${grid('n', 5)}`), 'n: 5', 'Reproduced'],
    ['Empty set (0.01 sec)', 'n: no rows', 'Not compared'],
  ])('%j is not compared if only an earlier query gives it', (rows, same, ifLast) => {
    const report = issue([query, insert, query], rows);
    expect(verdict(report, same, '1 changed', 'n: 6')).toBe('Not compared');
    expect(verdict(report, 'n: 6', '1 changed', same)).toBe(ifLast);
    expect(verdict(report, 'n: 6', '1 changed', 'n: 7')).toBe('Not reproduced');
  });

  test('are not compared if they outnumber the queries', () => {
    expect(verdict(issue([query], `${grid('n', 5)}\nor\n${grid('n', 6)}`), 'n: 5')).toBe('Not compared');
  });
});

test('a count of changed rows belongs to the last write', () => {
  const report = issue([insert, 'update bin set n = 3;', query], 'Query OK, 2 rows affected (0.01 sec)');
  expect(verdict(report, '1 changed', '2 changed', 'n: 3')).toBe('Reproduced');
  expect(verdict(report, '2 changed', '1 changed', 'n: 3')).toBe('Not reproduced');
});

test('an instruction about a setting is prose, although it ends in a semicolon', () => {
  expect(verdict(`set \`split-regions\` to off;\n${issue([query], grid('n', 5))}`, 'n: 5')).toBe('Reproduced');
});

test('the success of the last statement can be the bug', () => {
  const report = issue([create, alter], 'Query OK, 0 rows affected (0.30 sec)', shownDuplicate);
  expect(verdict(report, '', '')).toBe('Reproduced');
  expect(verdict(report, '', 'error 1062')).toBe('Not reproduced');
});

describe('output that the reporter did not see on TiDB', () => {
  test.each(['MySQL 8.0:', '#### On MySQL', 'It should be:'])('is not compared below "%s"', (caption) => {
    const report = issue([query], [caption, grid('n', 6), 'TiDB:', grid('n', 5)].join('\n'));
    expect(verdict(report, 'n: 5')).toBe('Reproduced');
    expect(verdict(report, 'n: 6')).toBe('Not reproduced');
  });

  test('is not compared among the steps', () => {
    const report = issue(['-- on MySQL', `mysql> ${query}`, grid('n', 6)], 'something else');
    expect(verdict(report, 'n: 6')).toBe('Not compared');
  });

  test('can have other statements than the steps', () => {
    const expected = fenced(`mysql> drop table bin;\nmysql> ${create}\nmysql> ${query}\n${grid('n', 6)}`);
    expect(verdict(issue([query], grid('n', 5), expected), 'n: 5')).toBe('Reproduced');
  });

  test('prevents "Reproduced" if the bug is in a detail that is not compared', () => {
    expect(verdict(issue([query], grid('n', 5, 6), grid('n', 6, 5)), 'n: (6), (5)')).toBe('Not compared');
    const warned = issue([insert], 'Query OK, 1 row affected', 'Query OK, 1 row affected, 1 warning');
    expect(verdict(warned, '1 changed')).toBe('Not compared');
  });
});

describe('a transcript among the actual results', () => {
  const failing = `mysql> ${alter}\n${shownDuplicate}`;

  test('continues the steps', () => {
    expect(verdict(issue([create, insert], fenced(failing)), '', '1 changed', 'error 1062')).toBe('Reproduced');
    const overlapping = fenced(`mysql> ${insert}\nQuery OK, 1 row affected\n${failing}`);
    expect(verdict(issue([create, insert], overlapping), '', '1 changed', '')).toBe('Not reproduced');
  });

  test('can have a bare prompt, and statements that change nothing', () => {
    const actual = fenced(`> use shop;\n> ${create}\n> ${query}\n> ${alter}\n${shownDuplicate}`);
    expect(verdict(issue([create, alter], actual), '', 'error 1062')).toBe('Reproduced');
  });

  test('can have a word in its prompt', () => {
    expect(verdict(issue([query], fenced(`TiDB dev> ${query}\n${grid('n', 5)}`)), 'n: 5')).toBe('Reproduced');
  });

  test('is rejected if it may be a variant of the last step', () => {
    const report = issue([create, 'alter table bin add unique key (n);'], fenced(failing));
    expect(() => readScheduleFile(report)).toThrow('differ from the steps');
  });

  test('a plan that differs is not a result that differs', () => {
    const report = issue([create], fenced(`mysql> explain ${query}\n${grid('id', 'TableReader_5')}`));
    expect(verdict(report, '', "id: 'TableReader_5'")).toBe('Reproduced');
    expect(verdict(report, '', "id: 'TableReader_6'")).toBe('Not compared');
  });

  test('a result that depends on the time proves nothing', () => {
    expect(verdict(issue(['select now() n;'], grid('n', '2020-01-01')), "n: '2030-01-01'")).toBe('Not compared');
    const stored = issue(['insert into bin values (now(), 1);', query], grid('n', '2020-01-01'));
    expect(verdict(stored, '1 changed', "n: '2030-01-01'")).toBe('Not compared');
    expect(verdict(stored, '1 changed', 'n: NULL')).toBe('Not reproduced');
  });
});

describe('a remark', () => {
  const total = 'select count(*) n from bin;';

  test.each([
    [`${total} -- 3`, 'n: 3'],
    [`${total} -- 3 (through the index)`, 'n: 3'],
    [`${query} -- {3}`, 'n: 3'],
    [`${query} -- {}`, 'n: no rows'],
    [`${query} -- 2 rows`, 'n: (1), (1)'],
    [`${query} -- returns 3.5`, "n: '3.50'"],
    [`${query} -- expected: 9, actual: NULL`, 'n: NULL'],
    [`${query} -- got 3, expected 9`, 'n: 3'],
  ])('gives a result in %j', (step, result) => {
    expect(verdict(issue([step], 'A row is lost.'), result)).toBe('Reproduced');
    expect(verdict(issue([step], 'A row is lost.'), 'n: 9')).toBe('Not reproduced');
  });

  test.each([
    `${query} -- 3`,
    `${total} -- 3 rows`,
    `${total} -- 3 (expected)`,
    `${total} -- 3 (in MySQL)`,
    `${total} -- should be 3`,
    `${total} -- 3 or 4`,
    `${query} -- error 1062 expected`,
    `${query}\n-- error 1062 should come here`,
  ])('gives no result in %j', (step) => {
    expect(verdict(issue([step], 'A row is lost.'), 'n: 3')).toBe('Not compared');
  });

  test('does not decide the verdict if the actual results show other output', () => {
    expect(verdict(issue([`${total} -- 3`], grid('n', 2)), 'n: 2')).toBe('Not compared');
  });
});

describe('a step that fails with an error that the report does not show', () => {
  test('is named, whether the later results agree or not', () => {
    const report = issue([create, alter, query], grid('n', 5));
    for (const rows of ['n: 5', 'n: 6'])
      expect(compare(report, '', 'error 8200 Unsupported', rows)).toEqual([
        'Not compared: line 4 fails with an error that the report does not show, so the scenario did not run.',
        '  line 4 of the report, session1: alter table bin add unique (n)',
        "    this server gives error 8200 'Unsupported'",
      ]);
  });

  test('can be the compared query, if its table is missing', () => {
    expect(verdict(issue([query], grid('n', 5)), 'error 1146')).toBe('Not compared');
    expect(verdict(issue([query], grid('n', 5)), 'error 1690')).toBe('Not reproduced');
  });

  test('does not matter if it drops a missing table, or follows a difference', () => {
    expect(verdict(issue(['drop table bin;', query], grid('n', 5)), 'error 1051', 'n: 5')).toBe('Reproduced');
    const report = issue([`${query} -- {4}`, alter, `${query} -- {5}`], '');
    expect(verdict(report, 'n: 5', 'error 8200', 'n: 5')).toBe('Not reproduced');
  });

  test('is a difference if the reporter shows its success as the bug', () => {
    const actual = fenced(`mysql> ${alter}\nQuery OK, 0 rows affected\nmysql> ${query}\n${grid('n', 1, 1)}`);
    expect(verdict(issue([alter, query], actual), 'error 1062', 'n: (1), (1)')).toBe('Not reproduced');
  });
});

describe('statements that the report calls concurrent', () => {
  const race = (steps: readonly string[]): string => issue(['-- two jobs, in parallel', ...steps], shownDuplicate);

  test.each([[[insert, alter]], [[`/* a */ ${insert}`, `/* b */ ${alter}`]]])(
    'are not a race in sequence: %j',
    (steps) => {
      expect(compare(race(steps), '1 changed', '')).toEqual([
        expect.stringMatching(/^Not compared: the race was not tried/),
      ]);
      expect(readScheduleFile(race(steps)).paste?.warnings.at(-1)).toMatchObject({ line: 3 });
    },
  );

  test('are compared if a transaction makes them overlap', () => {
    const steps = ['/* a */ begin;', `/* b */ ${alter}`, `/* a */ ${insert}`];
    expect(verdict(race(steps), '', '', '1 changed')).toBe('Not reproduced');
  });
});

test.each(['insert success', 'panic', 'nightly:\nwrong', 'n\n13\n7', 'select returns one row too few'])(
  'the words %j among the results are prose, also without fences',
  (words) => {
    const report = issue([query], `${words}\n\n${grid('n', 5)}`, words);
    expect(verdict(report, 'n: 5')).toBe('Reproduced');
    expect(verdict(report.replaceAll(/^```.*\n|^### /gm, ''), 'n: 5')).toBe('Reproduced');
  },
);
