// Every rejection suggests a change. Each row makes that change, and checks how the paste is then read.
import { expect, test } from 'vitest';
import { readScheduleFile } from './read-report.js';

/** ` / ` separates lines, and `~~~` is a fence. */
function read(paste: string): string {
  const { schedule } = readScheduleFile(paste.replaceAll(' / ', '\n'));
  return [...schedule.setup, ...schedule.lines].map(({ text }) => text).join(' / ');
}

/** A paste in which `«old→new»` is the change, the rejected line, a part of the message, and the reading after the change. */
type Row = readonly [paste: string, line: number, message: string, reading: string];

const both = 'session1: do 1 / session2: do 2';
const one = 'a: do 1 / a: do 2';
const table = 'create table t (a int)';
const mark = '«→-- remark: »';

const unusedLines: readonly Row[] = [
  [
    '-- session 1 / do 1; / «-- now run session 2, then come back→-- session 2 / do 2; / -- session 1» / do 3;',
    3,
    'in the place where it runs',
    `${both} / session1: do 3`,
  ],
  ['-- session 1 / do 1; / «-- sesion 2→-- session 2» / do 2;', 3, 'a label such as', both],
  [
    '-- session 1 / do 1; / -- session 2 / do 2; / «Session 1 commits.→-- session 1 / commit;» / -- session 2 / do 3;',
    5,
    'write a step as its SQL',
    `${both} / session1: commit / session2: do 3`,
  ],
  [
    `${table}; / «-- sesion 1→-- session 1» / insert into t values (1); / -- session 2 / do 2;`,
    2,
    'a label such as',
    `setup: ${table} / session1: insert into t values (1) / session2: do 2`,
  ],
  [
    'Open two clients. «Here is db1:→ / db1:» / ~~~ / do 1; / ~~~ / db2: / ~~~ / do 2; / ~~~',
    1,
    'a label such as',
    'db1: do 1 / db2: do 2',
  ],
  [
    'Session 1: / ~~~ / do 1; / ~~~ / «Session 2 commits first, then run this:→Session 2: / ~~~ / commit; / ~~~ / Session 1:» / ~~~ / do 2; / ~~~',
    5,
    'write a step',
    'Session1: do 1 / Session2: commit / Session1: do 2',
  ],
  [`-- session 1 / ${mark}-- session 2 is idle / do 1; / -- session 2 / do 2;`, 2, '"-- remark:"', both],
  [`-- session 1 / ${mark}-- connection lost / do 1; / -- session 2 / do 2;`, 2, '"-- remark:"', both],
  [`A> do 1; / ${mark}-- A commits / B> do 2;`, 2, '"-- remark:"', 'A: do 1 / B: do 2'],
  [`alice> do 1; / ${mark}-- alcie / do 2;`, 2, '"-- remark:"', 'alice: do 1 / alice: do 2'],
  [`a> do 1; / ${mark}<!-- session 2 commits --> / a> do 2;`, 2, '"-- remark:"', one],
  [`a> do 1; / /* / ${mark}session 2 commits / */ / a> do 2;`, 3, '"-- remark:"', one],
  [`~~~ / a> do 1; / ~~~ / ~~~ / ${mark}session 2 goes on / ~~~ / ~~~ / a> do 2; / ~~~`, 5, '"-- remark:"', one],
  [`| a | note | / |-|-| / | do 1 | | / | | ${mark}session 2 commits | / | do 2 | |`, 4, '"-- remark:"', one],
  ['-- session 1 / do 1; / «/* sesion 2 */ →-- session 2 / »do 2;', 3, 'a label such as', both],
  [
    '-- session 1 / do 1; / -- session 2 (commits)«→ / do 2;» / -- session 1 / do 3;',
    3,
    'has no statement',
    `${both} / session1: do 3`,
  ],
  [`-- session 1 / do 1; / ${mark}-- session 3 / -- session 2 / do 2;`, 3, '"-- remark:"', both],
  [
    `Session 1: / ~~~ / do 1; / ~~~ / ${mark}Read the row inserted in session 2: / ~~~ / do 2; / ~~~`,
    5,
    '"-- remark:"',
    'Session1: do 1 / Session1: do 2',
  ],
  ...['now s2', 'to con2', 'sessionB commits', 'Session No. 2', "to session 'B'", '2nd txn', 'switch sessions'].map(
    (words): Row => [`-- session 1 / do 1; / «-- ${words}→-- session 2» / do 2;`, 3, 'a label such as', both],
  ),
  ['session1> do 1; / «sesion2→session2»> do 2;', 2, 'correct its spelling', both],
  ['do 1; -- session 1 / do 2; -- «sesion→session» 2', 2, 'correct its spelling', both],
];

const scenarios: readonly Row[] = [
  [
    `${table}; / a> begin; / b> begin;« / drop table t; / ${table}; / a> begin; / b> begin;→»`,
    5,
    'one scenario per file',
    `setup: ${table} / a: begin / b: begin`,
  ],
  ['a> do 1;« / -- Scenario 2 / a> do 2;→»', 2, 'one scenario per file', 'a: do 1'],
  [`a> do 1; / ${mark}-- case 2 / a> do 2;`, 2, 'if the steps go on', one],
  [`${table}; / a> do 1;« / ${table}; / a> do 2;→»`, 3, 'one scenario per file', `setup: ${table} / a: do 1`],
  [
    `a> do 1; / b> do 2; / drop table t; / «→b> »${table}; / a> do 3; / b> do 4;`,
    4,
    'label directly above',
    `a: do 1 / b: do 2 / b: drop table t / b: ${table} / a: do 3 / b: do 4`,
  ],
  [
    '~~~ / a> do 1; / b> do 2; / «~~~ / ~~~ / →»a> do 1; / b> do 2; / ~~~',
    6,
    'join the blocks',
    'a: do 1 / b: do 2 / a: do 1 / b: do 2',
  ],
  [
    '~~~ / a> do 1;«→ / a> do 2;» / ~~~ / ## Actual / ~~~ / a> do 1; / a> do 2; / ~~~',
    7,
    'move them to the steps',
    one,
  ],
  ['~~~ / a> do 1; / «~~~ / ## Actual / ## Other / ~~~ / →»a> do 2; / ~~~', 7, 'move this statement', one],
];

const sessions: readonly Row[] = [
  ['T1> do 1; / «Tl→T1»> do 2;', 2, 'correct its spelling', 'T1: do 1 / T1: do 2'],
  ['/* t2 */ do 1; / /* «2t→t2» */ do 2;', 2, 'correct its spelling', 't2: do 1 / t2: do 2'],
  ['terminal1> do 1; / «session1→terminal1»> do 2;', 2, 'one name per session', 'terminal1: do 1 / terminal1: do 2'],
  ['-- session 1 / do 1; / -- switch back / «→-- session 2 / »do 2;', 4, 'name its session', both],
  ['do 1; -- session 1 / «→-- session 2 / »do 2;', 2, 'name its session', both],
  ['-- session 1 / do 1; / -- in another terminal / «→/* session2 */ »do 2;', 4, 'name its session', both],
  [
    '«→-- session 1 / »mysql> do 1; / «$ mysql -u root→-- session 2» / mysql> do 2;',
    2,
    'write -- session 1 above',
    both,
  ],
  ['do 1; / -- «→remark: »as in session 2 / do 2;', 2, 'in front of a remark', 'session1: do 1 / session1: do 2'],
  ['«→-- session 1 / »begin; / -- session 2 / do 2;', 1, '-- session 1 above it', 'session1: begin / session2: do 2'],
  ['do 1; -- T1 / do 2; -- T2«→,» goes on', 2, 'and a comma', 'T1: do 1 / T2: do 2'],
  ['s1> do 1; / «session1→s1»> do 2;', 2, 'one name per session', 's1: do 1 / s1: do 2'],
];

const order: readonly Row[] = [
  [
    'a> do 1; -- step 1 / a> do 3; -- step «2→3» / b> do 2; -- step «1→2»',
    3,
    'one sequence',
    'a: do 1 / b: do 2 / a: do 3',
  ],
  [
    'a> do 1; -- step 1 / a> do 2;«→ -- step 2» / a> do 4; -- step 4 / b> do 3; -- step 3',
    2,
    'a number too',
    `${one} / b: do 3 / a: do 4`,
  ],
  [
    '-- session 2 / do 2; -- «→step 2, »after session 1 / -- session 1 / do 1;«→ -- step 1»',
    2,
    'number the steps',
    both,
  ],
  [
    'a> do 1;«→ -- step 1» / b> do 2;«→ -- step 2» / Run both at the same time.',
    2,
    'number the steps',
    'a: do 1 / b: do 2',
  ],
  ['~~~ / a> do 1; / ~~~ / «Then run `do 2` there.→a> do 2;»', 4, 'on its own line', one],
  [`~~~ / a> do 1; / ~~~ / ${mark}Commit the transaction.`, 4, '"-- remark:"', 'a: do 1'],
];

const statements: readonly Row[] = [
  ['a> do 1; / «od→do» 2;', 2, 'correct it', one],
  ['a> do 1; / «→# »hm / do 2;', 2, 'put # in front', one],
  [`a> do 1; / ${mark}tab 2 / do 2;`, 2, '"-- remark:"', one],
  ['a> do 1; / «→# »update t / a> do 2;', 2, 'put # in front', one],
  ['a> do 1; /  / Delete from t«→;»', 3, 'end it with a semicolon', 'a: do 1 / a: Delete from t'],
  [`a> ${table}«→;» / select 1;`, 1, 'with a semicolon', `a: ${table} / a: select 1`],
  [`a> ${table}«→ as» / select 1;`, 1, 'write AS', `a: ${table} as select 1`],
  ["a> select «‘x’→'x'»;", 1, 'plain quote', "a: select 'x'"],
  ["a> select 'x«→'»;", 1, "closing '", "a: select 'x'"],
  ['a> create procedure p() begin do 1;«→ end;»', 1, 'closing END', 'a: create procedure p() begin do 1; end'],
  ['a> do 1; / /* some / words«→ */» / a> do 2;', 2, 'end this comment', one],
  ['~~~ / «mysql -e "do 1"→a> do 1;» / ~~~ / ~~~ / a> do 2; / ~~~', 2, 'replace it with its statements', one],
  ['--connection a / do 1; / «let $n = 2; / do $n;→do 2;»', 3, 'write plain SQL', one],
  ['connect (a,localhost,«ann→root»,,); / do 1; / do 2;', 1, 'with root', one],
];

const tables: readonly Row[] = [
  [
    '«session 1    session 2 / do 1; /              do 2;→| session 1 | session 2 | / |-|-| / | do 1 | | / | | do 2 |»',
    1,
    'Markdown table',
    both,
  ],
  ['| «a | a→session 1 | session 2» | / |-|-| / | do 1 | | / | | do 2 |', 1, 'a different session', both],
  ['| a | b | / |-|-| / | do 1 |«→ | / | |» do 2 |', 3, 'its own row', 'a: do 1 / b: do 2'],
  ['| a | / |-| / | do 1 «→\\»| 2 |', 3, 'write a | in SQL', 'a: do 1 | 2'],
  ['| session | sql | / |-|-| / | a | do 1 | / | «→a» | do 2 |', 4, 'name the session', one],
  ['| a | / |-| / | do 1 | / | «Commit the work now.→commit» |', 4, 'write its SQL', 'a: do 1 / a: commit'],
];

test.each([...unusedLines, ...scenarios, ...sessions, ...order, ...statements, ...tables])(
  '%s',
  (paste, line, message, reading) => {
    const change = /«(.*?)→(.*?)»/g;
    expect(() => read(paste.replaceAll(change, '$1'))).toThrow(
      expect.objectContaining({ line, message: expect.stringContaining(message) }),
    );
    expect(read(paste.replaceAll(change, '$2'))).toBe(reading);
  },
);

test('the words of a label that are not read are listed', () => {
  const paste = '-- session 1 (step 1) / do 1; / -- session 2 (step 2) / do 2;';
  const unused = (text: string): unknown => readScheduleFile(text.replaceAll(' / ', '\n')).paste?.unused;
  expect(unused(paste)).toEqual([]);
  expect(unused('a> do 1; / -- session 2 (after the commit) / do 2;')).toEqual([
    { line: 2, until: 2, reason: 'a remark in a label: -- session 2 (after the commit)' },
  ]);
  expect(unused('a> do 1; / Session 2 commits: / ~~~ / do 2; / ~~~')).toEqual([
    { line: 2, until: 2, reason: 'read only as the label Session2: Session 2 commits:' },
  ]);
});
