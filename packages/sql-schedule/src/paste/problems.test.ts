import { describe, expect, test } from 'vitest';
import { ScheduleSyntaxError } from '../syntax/parse-schedule.js';
import { readPaste } from './read-paste.js';

/** The lines of the error. ` / ` separates the lines of the paste, and `~~~` is a fence. */
function problemsOf(paste: string): string[] {
  try {
    readPaste(paste.replaceAll(' / ', '\n'));
    return [];
  } catch (error) {
    if (!(error instanceof ScheduleSyntaxError)) throw error;
    expect(error.message).toMatch(new RegExp(`^line ${error.line}: `));
    return error.message.split('\n');
  }
}

/** Checks that the lines that start with `!`, and no others, are rejected. */
function expectRejections(marked: string): void {
  const wanted = marked.split(' / ').flatMap((line, at) => (line.startsWith('!') ? `line ${at + 1}` : []));
  const problems = problemsOf(marked.replaceAll(/(?<=^| \/ )!/g, ''));
  expect(problems.map((problem) => problem.split(':')[0])).toEqual(wanted);
}

describe('a rejected paste', () => {
  test.each([
    ['labels', '-- session 1 / do 1; / !-- sesion 2 / do 2; / !Session 1 commits. / -- session 2 / do 3;'],
    ['statements', "a> do 1; / !od 2; / !a> select ‘x’; / !update t / a> do 3; / !a> select 'x;"],
    [
      'problems that different stages find',
      'a> do 1; / !-- conn=2 / do 2; / !od 3; / s1> do 4; / !session1> do 5; / s1> do 6; / session1> do 7;',
    ],
    [
      'rows of a table',
      '| a | b | / |-|-| / !| do 1 | do 2 | / | do 3 | | / !| Commit the work now. | | / !| od 4; | |',
    ],
    ['blocks', '~~~ / !mysql -e "do 1" / ~~~ / !| a | a | / |-|-| / | do 1 | do 2 | /  / ~~~ / !od 2; / ~~~'],
    ['labels above a mistyped last step', 'a> do 1; / !-- conn=2 / !od 2;'],
    ['mysqltest commands', '--connection a / !let $n = 2; / do 1; / !--exec ls / do 2;'],
    ['statements without a session', 'do 1; -- T1 / !do 2; / do 3; / do 4; -- T2 / !do 5;'],
    ['steps in prose', '~~~ / a> do 1; / ~~~ / !Then run `do 2` there. /  / !Commit the transaction.'],
    [
      'steps without a number',
      'a> do 1; -- step 2 / !a> do 2; / b> do 3; -- step 3 / !b> do 4; / c> do 5; -- step 1 / c> do 6; -- step 4',
    ],
    ['problems of the sequence above a mistyped line', '!begin; / -- session 2 / do 1; / !od 2;'],
  ])('lists all %s', (_, paste) => expectRejections(paste));

  test.each([
    ['the other lines of a mistyped statement', '!creat table t ( / a int, / b int); / a> do 1; / !od 2;'],
    ['a label above a mistyped statement', '-- session 1 / do 1; / -- session 2 / !od 2; / -- session 1 / do 3;'],
    ['a transaction below a misspelt label', '!-- sesion 1 / begin; / -- session 2 / do 1;'],
    ['a statement below a rejected label', '-- session 1 / do 1; / !-- now another session, session 2 / do 2;'],
    ['prose below the steps', 'a> do 1; / Session 1 is wrong. / ## Version / !od 2;'],
    ['the lines below a header of columns', '!session 1    session 2 / do 1;    od 2; / od 3;'],
    [
      'the order of sessions that a misspelt label hides',
      '-- Run these concurrently / -- session 1 / do 1; / -- session 2 / do 2; / !-- sesion 1 / do 3;',
    ],
  ])('does not list %s', (_, paste) => expectRejections(paste));

  test('lists at most 50 problems', () => {
    const paste = (count: number): string => `a> do 1;${' / od 2;'.repeat(count)}`;
    expect(problemsOf(paste(50))).toHaveLength(50);
    expect(problemsOf(paste(5000)).slice(49)).toEqual([
      expect.stringMatching(/^line 51: /),
      'only 50 problems are listed',
    ]);
  });
});

describe('a comment', () => {
  test.each([
    'conn=2',
    'session:id=2',
    'session_id: 2',
    'connection id 2',
    'connId = 2',
    'conn: 2',
    'conn[2]',
    'session=B',
    'session: bob',
    'conn=bob',
    'now on thread_id=7',
  ])('"-- %s" between the steps is rejected', (text) => {
    expectRejections(`-- session 1 / do 1; / !-- ${text} / do 2;`);
  });

  test.each(['conn=2', 'session_id: 2', '[conn=bob]'])('"-- %s" behind a statement is rejected', (text) => {
    expectRejections(`-- session 1 / do 1; / !do 2; -- ${text}`);
  });

  test.each([
    '-- max_connections=2 / do 2;',
    '-- with threads=4 / do 2;',
    '-- with tx_isolation=2 / do 2;',
    '-- tidb_txn_mode=optimistic / do 2;',
    '-- remark: conn=2 / do 2;',
    'select connection_id(); -- connection_id = 12',
  ])('%j is accepted', (lines) => expectRejections(`-- session 1 / do 1; / ${lines}`));
});
