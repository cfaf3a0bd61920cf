import { expect, test } from 'vitest';
import { readScheduleFile } from './read-report.js';

const readReport = (source: string): string => readScheduleFile(source).text.replace('collation: default\n', '');

const wanted = `setup: create table t (id int primary key, v int)
setup: insert into t values (1, 1), (2, 2)
s1: begin
s2: update t set v = 2 where id = 1
s1: select * from t where v = ';'
`;

const tables = 'create table t (id int primary key, v int);\ninsert into t\n  values (1, 1), (2, 2);';

test.each([
  [
    'prompts and terminal output',
    `${tables}
s1> begin;
Query OK, 0 rows affected (0.00 sec)

s2 [test]> update t set v = 2
    -> where id = 1;
ERROR 1205 (HY000): Lock wait timeout exceeded
s1> select * from t where v = ';';
+----+------+
| id | v    |
+----+------+
1 row in set (0.00 sec)`,
  ],
  [
    'a Markdown table',
    `\`\`\`sql
${tables}
\`\`\`
| # | s1 | s2 |
|--:|:---|----|
| 1 | \`begin\`; | |
| 2 | | update t set v = 2<br>where id = 1; |
| 3 | select * from t where v = ';' | |`,
  ],
  [
    'comments that name a session',
    `${tables}
-- s 1
begin;
/* s 2 */
update t set v = 2
where id = 1;
# s 1:
select * from t where v = ';';`.replaceAll(' s ', ' session '),
  ],
  [
    'comments with the session before each statement',
    `${tables}
/* s1 */ begin;
/* s2 */ update t set v = 2
where id = 1;
/* s1 */ select * from t where v = ';';`,
  ],
])('%s', (_, report) => {
  expect(readReport(report).replaceAll('session', 's')).toBe(wanted);
});

test.each([
  ['mysql>', '-- session 1', '-- session 2'],
  ['TiDB [test]>', '# Session 1', '# Session 2'],
  ['MariaDB [(none)]>', 'Session 1:', 'Session 2:'],
  ['mysql>', 'Session 1', '**Session 2:**'],
  ['mysql [localhost:8025] {root} (test) >', '/* session 1 */', '/* session 2 */'],
])('the prompt %s names no session, the line %s does', (prompt, first, second) => {
  const report = `${prompt} create table t (id int);
${first}
${prompt} begin;
Query OK, 0 rows affected (0.00 sec)
${second}
${prompt} insert into t -- the same
    -> values (1);
${first}
${prompt} -- and now
${prompt} commit;`;
  expect(readReport(report).replaceAll(/session/gi, 's')).toBe(`setup: create table t (id int)
s1: begin
-- the same
s2: insert into t values (1)
-- and now
s1: commit
`);
});

const vertical = String.raw`s1> begin\g
s1> show create table t\G
*************************** 1. row ***************************
       Table: t
Create Table: CREATE TABLE t (

  id int,
  note varchar(9) DEFAULT 's2> begin'
)
1 row in set (0.00 sec)
s2> select '\G', id from t where id < 3 \G
*************************** 1. row ***************************
id: 1
*************************** 2. row ***************************
id: 2
2 rows in set (0.00 sec)

s1> commit;`;
const verticalRead = String.raw`s1: begin
s1: show create table t
s2: select '\G', id from t where id < 3
s1: commit
`;

test('vertical output is read as a result', () => {
  expect(readReport(vertical)).toBe(verticalRead);
  // The reporter omitted the row counts.
  expect(readReport(vertical.replaceAll(/^\d+ rows? in set.*\n/gm, '').replace(/^Create Table[^]*?\n\)\n/m, ''))).toBe(
    verticalRead,
  );
  expect(
    readReport(String.raw`A: select 1\G
B: begin`),
  ).toBe('A: select 1\nB: begin\n');
});

test('a session label on a separate line terminates a statement without a semicolon', () => {
  expect(readReport('Session 1:\nbegin\nSession 2:\nselect 1')).toBe('Session1: begin\nSession2: select 1\n');
});

test('a trailing comment names the session of its statement', () => {
  const report = `create table t (a int); -- init
begin; -- session 1
      insert into t values (1); --- session 2
select * from t; -- session 1`;
  expect(readReport(report)).toBe(`init: create table t (a int)
session1: begin
session2: insert into t values (1)
session1: select * from t
`);
});

test('an escaped pipe stays in its table cell', () => {
  const table = String.raw`| s1 | s2 |
|---|---|
| mysql> select 'a' \|\| 'b'; | |
| | select 1 \| 2 |`;
  expect(readReport(table)).toBe("s1: select 'a' || 'b'\ns2: select 1 | 2\n");
});

test('the prose around the SQL of an issue becomes comments', () => {
  const issue = `Please answer these questions: thanks!
### 1. Minimal reproduce step
\`\`\`sql
create table t (id int);
\`\`\`
Then, in two sessions:
\`\`\`
-- session 1
begin;
-- session 2
select * from t;
\`\`\`
Query OK, 0 rows affected (0.00 sec)
It hangs.`;
  const lines = readReport(issue).split('\n');
  expect(lines.filter((line) => !line.startsWith('#'))).toEqual([
    'setup: create table t (id int)',
    'session1: begin',
    'session2: select * from t',
    '',
  ]);
  expect(lines.slice(-2)).toEqual(['# It hangs.', '']);
  expect(lines).not.toContainEqual(expect.stringContaining('Query OK'));
});

test('unlabelled statements before the first session are setup', () => {
  expect(
    readReport(`${tables}\ns1: begin;\ns2: update t set v = 2 where id = 1;\ns1: select * from t where v = ';'`),
  ).toBe(wanted);
});

test.each([
  ['### Bug report\n\nIt hangs.\n\n### How to repeat', 'Bug report: It hangs.'],
  ['## Summary:\n\nIt hangs.', 'Summary: It hangs.'],
  ['## A lost update', 'A lost update'],
  ['## A lost update\n### How to repeat', 'A lost update'],
])('the title of %j has no Markdown markup', (top, title) => {
  expect(readScheduleFile(`${top}\n\ns1> begin;\ns2> select 1;\n`).schedule.title).toBe(title);
});

test('empty comments add nothing to the title', () => {
  expect(readScheduleFile('####\n# Two\n#\n# buyers\nA: BEGIN').schedule.title).toBe('Two buyers');
});

test('a schedule is unchanged, unless a line has several statements', () => {
  const schedule = '# title\nA: BEGIN; -- now\n\nB: SELECT 1\n  FROM t';
  expect(readReport(schedule)).toBe(schedule);
  const procedure = 'A: CREATE PROCEDURE p() BEGIN SELECT 1; SELECT 2; END';
  expect(readReport(procedure)).toBe(procedure);
  expect(readReport('A: BEGIN; SELECT 1; -- two\nB: SELECT 2')).toBe('A: BEGIN\nA: SELECT 1 -- two\nB: SELECT 2\n');
});

test.each([
  ['A SELECT 1\nB: SELECT 2', 'line 1: a line must start with a session name'],
  [
    's1> begin;\nthen I saw this:\n',
    'line 2: "then I saw this:" is not a statement; correct it, or put # in front of it',
  ],
  ['Dear all,\nit hangs', 'line 1: a line must start with a session name'],
])('%j is rejected', (text, why) => {
  expect(() => readReport(text)).toThrow(why);
});
