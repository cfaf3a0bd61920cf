import { describe, expect, test } from 'vitest';
import { readScheduleFile } from './read-report.js';
import { describeReported } from './describe-reported.js';

const table = 'create table acct (id int primary key, cash int);';
const created = '1 setup: create table acct (id int primary key, cash int)';
const fenced = (code: string, language = 'sql'): string => `\`\`\`${language}\n${code}\n\`\`\``;

/** Each statement in running order, with its line and the reporter's output. */
function read(...lines: string[]): string[] {
  const { schedule, paste } = readScheduleFile(lines.join('\n'));
  const steps = paste?.steps ?? [];
  return [...schedule.setup, ...schedule.lines, ...schedule.finally].map(({ number, text }, at) =>
    [`${number} ${text}`, ...(steps[at]?.reported.map(describeReported) ?? [])].join(' >> '),
  );
}

function ignored(...lines: string[]): string[] {
  return readScheduleFile(lines.join('\n')).paste?.ignored.map((one) => `${one.line}-${one.until} ${one.reason}`) ?? [];
}

describe('a report that names no session', () => {
  test('runs every statement in one session, with a warning', () => {
    const report = ['mysql> set @a = 1;', 'mysql> insert into t values (@a);', 'ERROR 1062 (23000): Duplicate entry'];
    expect(read(...report)).toEqual(['1 session1: set @a = 1', '2 session1: insert into t values (@a) >> error 1062']);
    expect(readScheduleFile(report.join('\n')).paste?.warnings).toEqual([
      { line: 1, text: 'the report names no session, so it runs as one session' },
    ]);
  });

  test('continues across blocks, and takes the output of a quoted step', () => {
    expect(
      read(
        '### 1. Minimal reproduce step',
        fenced(table),
        'Run this in a transaction:',
        fenced('begin;\nselect cash from acct;'),
        '### 3. What did you see instead',
        fenced('mysql> select cash from acct;\nERROR 1105 (HY000): oops'),
        '### 4. What is your TiDB version?',
        fenced('select tidb_version();'),
      ).slice(1),
    ).toEqual(['7 session1: begin', '8 session1: select cash from acct >> error 1105']);
  });

  test('keeps statements that it runs twice', () => {
    const round = ['begin;', 'insert into t values (1);', 'select * from t;', 'commit;'];
    expect(read(...round, ...round)).toHaveLength(8);
  });

  test.each([
    '-- in another terminal',
    '-- sesion 2',
    'delete from t; -- from the other connection',
    '$ mysql -u root',
  ])('is rejected if it has the line %j', (line) => {
    expect(() => read('begin;', line, 'insert into t values (1);')).toThrow(/^line 2: .*session/);
  });
});

describe('sessions', () => {
  test.each(['tx', 'T', 'session '])('a remark can follow the trailing label %s1', (name) => {
    const session = name.trim();
    expect(
      read(
        table,
        `begin; delete from acct; -- ${name}1`,
        `update acct set cash = 3; -- ${name}2, waits here`,
        `commit; -- ${name}1. Releases ${name}2`,
      ),
    ).toEqual([
      created,
      `2 ${session}1: begin`,
      `2 ${session}1: delete from acct`,
      `3 ${session}2: update acct set cash = 3 >> waits`,
      `4 ${session}1: commit`,
    ]);
  });

  test.each(['/* a */', 'a>', 'a:'])('the label %s carries over to unlabelled lines', (label) => {
    expect(read(`${label} begin`, 'delete from acct', `${label.replace('a', 'b')} select 1`, 'select 2')).toEqual([
      '1 a: begin',
      '2 a: delete from acct',
      '3 b: select 1',
      '4 b: select 2',
    ]);
  });

  test.each([
    'On connection 2:',
    'Now, back in connection 2, run:',
    '#### connection 2 (a new terminal)',
    '3. Then connection 2 reads the row:',
    'Read the row from connection 2:',
    'In the second connection:',
    '### 2. read in connection 2',
    'While connection 1 is still open, in connection 2:',
    'Just after connection 1 has finished, on connection 2 run:',
    'In connection 2, when connection 1 is idle:',
    'Once connection 1 begins, connection 2 reads the row:',
  ])('the sentence "%s" names the session of the block below it', (heading) => {
    expect(read('**connection 1**', fenced('begin;'), heading, fenced('select 1;'))).toEqual([
      '3 connection1: begin',
      '7 connection2: select 1',
    ]);
  });

  test.each([
    ['After connection 1 commits, in connection 2:', 'not its last statement'],
    ['Before connection 1 is done, in connection 2:', 'is not a label'],
    ['When connection 1 drops the table, in connection 2:', 'is not a label'],
  ])('the sentence "%s" is rejected, because a step may be missing or misplaced', (heading, message) => {
    expect(() => read('**connection 1**', fenced('begin;'), heading, fenced('select 1;'))).toThrow(message);
  });

  test('a remark about another session does not move a statement', () => {
    expect(
      read(
        '-- session 1',
        'commit; -- session 2 resumes',
        '-- this blocks session 2',
        'begin;',
        '/* t3 */ do 1; -- t4',
      ),
    ).toEqual(['2 session1: commit', '4 session1: begin', '5 t3: do 1']);
  });

  test('a table called t1 is not a session', () => {
    expect(
      read('-- t1', 'create table t1 (a int); -- t1', 'insert into t1 values (1); -- t1 has a row', 's1> begin;'),
    ).toEqual(['2 setup: create table t1 (a int)', '3 setup: insert into t1 values (1)', '4 s1: begin']);
  });

  test('any word can name a session', () => {
    expect(read('/* alice */', 'begin;', 'fred: begin;', '/* t3 */ -- resumes', 'commit;')).toEqual([
      '2 alice: begin',
      '3 fred: begin',
      '5 t3: commit',
    ]);
  });

  test('a heading can abbreviate "transaction", and a wait can be in brackets', () => {
    expect(
      read(
        'Tran 1:',
        'begin;',
        'Trans 2:',
        'delete from acct;',
        '[ waiting ]',
        'Tran 1:',
        'commit;',
        '1205 - Lock wait timeout',
      ),
    ).toEqual(['2 Tran1: begin', '4 Trans2: delete from acct >> waits', '7 Tran1: commit >> error 1205']);
  });

  test('a query needs no session if no transaction is open', () => {
    const steps = ['begin; -- T1', 'delete from acct; -- T2', 'commit; -- T1'];
    const query = 'select cash from acct;';
    expect(read(...steps, query).at(-1)).toBe('4 T1: select cash from acct');
    expect(read(fenced(steps.join('\n')), 'Finally, check the table:', fenced(query)).at(-1)).toBe(
      '8 T1: select cash from acct',
    );
    expect(readScheduleFile([...steps, query].join('\n')).paste?.warnings).toEqual([
      { line: 4, text: 'names no session; no transaction is open, so it runs in T1' },
    ]);
  });

  test.each([
    ['a transaction is open', 'begin; -- T1', 'select cash from acct;'],
    ['a session has a setting', "set time_zone = '+01:00'; -- T1", 'select cash from acct;'],
    ['it reads the state of a connection', 'do 1; -- T1', 'select last_insert_id() from acct;'],
    ['it may quote a step', 'select cash from acct; -- T1', 'select cash from acct;'],
    ['it may run earlier', 'do 1; -- T1', 'Before the delete:\nselect cash from acct;'],
    ['it may run on another server', 'do 1; -- T1', 'The final result in MySQL is:\nselect cash from acct;'],
  ])('a query needs a session if %s', (_, first, query) => {
    expect(() => read(first, 'delete from acct; -- T2', query)).toThrow('this statement has no session');
  });

  test('leaving the client closes the connection', () => {
    expect(read('s1> begin;', 's1> exit', 'Bye')).toEqual(['1 s1: begin', '2 s1: [reconnect]']);
  });
});

describe('order', () => {
  test.each([
    (step: number, sql: string) => `${sql} -- step ${step}`,
    (step: number, sql: string) => `${sql} # (${step})`,
    (step: number, sql: string) => `${step}. ${sql}`,
  ])('step numbers interleave sessions that are listed one after the other (%#)', (numbered) => {
    expect(
      read(
        'Client A:',
        'begin;',
        numbered(1, 'delete from acct;'),
        numbered(3, 'rollback;'),
        'Client B:',
        numbered(2, 'select * from acct;'),
      ),
    ).toEqual([
      '2 ClientA: begin',
      '3 ClientA: delete from acct',
      '6 ClientB: select * from acct',
      '4 ClientA: rollback',
    ]);
  });

  test('trailing numbers are not step numbers if only queries have them', () => {
    expect(read('s1> select 2; -- 2', 's2> select 1; -- 1')).toEqual(['1 s1: select 2', '2 s2: select 1']);
  });

  test('a transcript that repeats the steps runs once, and supplies the output', () => {
    const steps = [`/* init */ ${table}`, '/* a */ delete from acct;', '/* b */ select 1;'];
    const transcript = [
      steps[0],
      steps[1],
      '-- a >> blocked',
      steps[2],
      '-- b >> E1317: killed',
      '-- a >> 2 rows affected',
    ];
    expect(read(fenced(steps.join('\n')), 'I got this.', fenced(transcript.join('\n')))).toEqual([
      '2 init: create table acct (id int primary key, cash int)',
      '3 a: delete from acct >> waits >> 2 changed',
      '4 b: select 1 >> error 1317',
    ]);
  });

  test('a statement that is shown again when its wait ends runs once', () => {
    const ok = 'Query OK, 1 row affected';
    expect(read('a> delete from acct;', ok, 'b> delete from acct;', 'a> commit;', 'b> delete from acct;', ok)).toEqual([
      '1 a: delete from acct >> 1 changed',
      '3 b: delete from acct >> 1 changed',
      '4 a: commit',
    ]);
  });

  test('a remark among the expected results is not output that the reporter saw', () => {
    const expected = fenced('b> delete from acct; -- blocked');
    expect(read(fenced('a> begin;\nb> delete from acct;'), '## Expected', expected)).toEqual([
      '2 a: begin',
      '3 b: delete from acct',
    ]);
  });

  test('results can come before the steps', () => {
    const actual = fenced('b> delete from acct;\n-- ERROR 1205 (HY000)');
    expect(read('## Actual', actual, '## To reproduce', fenced('a> begin;\nb> delete from acct;'))).toEqual([
      '8 a: begin',
      '9 b: delete from acct >> error 1205',
    ]);
  });

  test('only the output that the reporter saw is attached to a quoted step', () => {
    const shown = (cash: number): string =>
      fenced(`mysql> select cash from acct;\n+---+\n| c |\n+---+\n| ${cash} |\n+---+`);
    const results = ['### Expected', shown(7), '### What did you see instead?', shown(8)];
    expect(read(fenced('s1> select cash from acct;'), ...results)).toEqual(['2 s1: select cash from acct >> 8']);
    // Here the query may have been repeated after the delete.
    expect(read(fenced('s1> select cash from acct;\ns2> delete from acct;'), ...results)).toEqual([
      '2 s1: select cash from acct',
      '3 s2: delete from acct',
    ]);
  });
});

describe('text that is not a step', () => {
  test.each([
    ['', 'Release Version: v7.1.0\nCheck Table Before Drop: false\nStore: unistore', 'version information'],
    ['sql', 'Server version: 10.11.6-MariaDB', 'version information'],
    ['bash', 'tiup playground v7.1.0\nset -e', 'shell commands'],
    ['', '[mysqld]\nautocommit = 0', 'configuration'],
    ['sql', 'db=*# /* T1 */ commit;\nCOMMIT', 'a PostgreSQL transcript'],
    ['yaml', 'a: select 1', 'configuration'],
    ['go', 'db.Exec(`\ndelete from acct;\n`)', 'program code'],
    ['', '*** (1) TRANSACTION:\nupdate acct set cash = 1', 'a server log'],
  ])('a block tagged "%s" with %j is skipped as %s', (language, code, reason) => {
    const report = [fenced('s1> begin;', 'shell'), fenced(code, language)];
    expect(read(...report)).toEqual(['2 s1: begin']);
    expect(ignored(...report)).toEqual([`5-${4 + code.split('\n').length} ${reason}`]);
  });

  test.each([
    'Update the balance and wait',
    'Select returns an old value',
    'Create two tables:',
    'Begin with an empty schema.',
    'Commit hash: 1234abc',
    'Drop table is blocked here',
    'Note: update is slow',
    'With `paging = 0` a plain `SELECT *` finds nothing',
    'Use `SELECT *` and it finds nothing',
  ])('"%s" is prose, with fences and without', (prose) => {
    expect(read(prose, 's1> begin;', prose, 's1> commit;')).toEqual(['2 s1: begin', '4 s1: commit']);
    expect(read(prose, fenced('s1> begin;'), prose)).toEqual(['3 s1: begin']);
  });

  test('English without capitals is prose, unless it may be a step', () => {
    const prose = ['v8.0, the engine is InnoDB;', 'i wonder why the lock covers a', 'whole range.'];
    expect(read('s1> begin;', ...prose, 's1> commit;')).toEqual(['1 s1: begin', '5 s1: commit']);
    expect(() => read('s1> begin;', 'and now it commits the work')).toThrow('line 2');
    expect(() => read('s1> begin;', 'now bob does this', 'delete from acct;')).toThrow('line 2');
  });

  test('the fields of a bug tracker above the title of the steps are prose', () => {
    const fields = ['Priority:P2 Component:Locks', 'unassigned', '[3 May 2020] reporter'];
    expect(read(...fields, 'How to repeat:', table, 's1> begin;')).toEqual([created.replace('1', '5'), '6 s1: begin']);
    expect(() => read('creat table acct (id int);', 'How to repeat:', 's1> begin;')).toThrow('line 1');
    expect(() => read('How to repeat:', 's1> begin;', 'unassigned')).toThrow('line 3');
  });

  test.each([
    [
      'whole',
      [
        '*** WAITING FOR THIS LOCK TO BE GRANTED:',
        ' 0: len 4; hex 80000007; asc     ;;',
        '*** WE ROLL BACK TRANSACTION (1)',
      ],
    ],
    ['shortened', []],
  ])('a %s deadlock log is skipped with the statement that it quotes', (_, end) => {
    const log = [
      'LATEST DETECTED DEADLOCK',
      '------------------------',
      '*** (1) TRANSACTION:',
      'TRANSACTION 77, ACTIVE 2 sec',
      'MariaDB thread id 9, query id 40 localhost root Updating',
      '/* s1 */ update acct',
      'set cash = 0',
      ...end,
    ];
    for (const last of ['s2> commit', '/* s2 */ commit']) {
      const report = ['s1> begin;', ...log, last];
      expect(read(...report)).toEqual(['1 s1: begin', `${report.length} s2: commit`]);
      expect(ignored(...report)).toEqual([`2-${log.length + 1} a server log`]);
    }
  });

  test('non-breaking spaces count as spaces outside quotes, even after an apostrophe in prose', () => {
    expect(read("It doesn't work.", '--\u00A0session\u00A01', "select\u00A0'a\u00A0b';")).toEqual([
      "3 session1: select 'a\u00A0b'",
    ]);
  });

  test('a setting that does not affect the sessions causes a warning', () => {
    const { paste } = readScheduleFile('-- under READ COMMITTED\nset @a = 1;\ns1> select @a;');
    expect(paste?.warnings).toEqual([
      { line: 2, text: expect.stringContaining('does not affect the sessions') },
      { line: 1, text: 'mentions an isolation level, but no statement sets one' },
    ]);
  });
});

describe('layouts', () => {
  test('a table with steps, remarks and line breaks', () => {
    expect(
      read(
        '| step | Txn A | Txn B | notes |',
        '|---|---|---|---|',
        '| 1 | `begin;`<br>`delete from acct;` | | select nothing yet |',
        '| 2 | | update `acct`<br/>set cash = 1 where id &lt; 2 | blocked |',
        '| 3 | commit | Query OK, 0 rows affected | |',
      ),
    ).toEqual([
      '3 TxnA: begin',
      '3 TxnA: delete from acct',
      '4 TxnB: update `acct` set cash = 1 where id < 2 >> waits >> 0 changed',
      '5 TxnA: commit',
    ]);
  });

  test('a table with a column of sessions', () => {
    expect(read('Time | Session | SQL', '-|-|-', 'T2 | B | select 1', 'T1 | A | begin')).toEqual([
      '4 A: begin',
      '3 B: select 1',
    ]);
  });

  test('a mysqltest script', () => {
    expect(
      read(
        table,
        '--source include/have_innodb.inc',
        'begin;',
        'delete from acct;',
        'connect (other,localhost,root,,test);',
        '--send',
        'insert into acct values (1, 1);',
        '--connection default',
        '--error ER_DUP_ENTRY',
        'commit;',
        'connection other;',
        'reap;',
        '--disconnect other',
      ),
    ).toEqual([
      created,
      '3 default: begin',
      '4 default: delete from acct',
      '7 other: insert into acct values (1, 1)',
      '10 default: commit >> error 1062',
      '13 other: [reconnect]',
    ]);
  });

  test('semicolons in strings and routines do not terminate a statement', () => {
    expect(
      read(
        'create procedure p() begin',
        'select 1;',
        'end;',
        'delimiter $$',
        'do 1; do 2$$',
        'delimiter ;',
        "s1> select 'a;",
        "b';",
      ),
    ).toEqual([
      '1 setup: create procedure p() begin select 1; end',
      '5 setup: do 1',
      '5 setup: do 2',
      String.raw`7 s1: select 'a;\nb'`,
    ]);
  });

  test('USE and qualified names stay as written, on separate lines, for the sandbox to check', () => {
    expect(read('Some words come first.', '', 'use bank;', 'drop table bank.acct;', '/* a */ begin;')).toEqual([
      '3 setup: use bank',
      '4 setup: drop table bank.acct',
      '5 a: begin',
    ]);
  });
});

test.each([
  ['an unlabelled line among trailing labels', 'begin; -- T1\ndelete from acct;\ncommit; -- T2', 2, 'name its session'],
  ['a trailing comment that may describe another session', 'begin; -- T1\ncommit; -- T2 goes on', 2, 'and a comma'],
  [
    'a label under the heading of another session',
    '-- session 1\nbegin;\n/* b */ do 1;\ncommit;',
    4,
    'session1 or to b',
  ],
  ['a block after a labelled one', `${fenced('s1> begin;')}\nLater:\n${fenced('delete from acct;')}`, 6, 'has ended'],
  ['a session without a name', 'Session 1:\nbegin;\n-- in another terminal\ndelete from acct;', 4, 'line 3 mentions'],
  [
    'a first session without a name',
    `${table}\n-- in one session\ndelete from acct;\ns2> begin;`,
    3,
    'line 2 mentions',
  ],
  ['a transaction in the setup', `${table}\nbegin;\n-- session 2\nselect 1;`, 2, 'before the first session'],
  ['a client prompt after a named one', 's1> begin;\nmysql> select 1;', 2, 'names only a program'],
  ['two names that may be one session', '/* s1 */ begin;\n/* session 1 */ commit;', 2, 'another name for s1'],
  [
    'a step without a number',
    's1> do 1; -- step 1\ns1> do 2;\ns1> do 3; -- step 3\ns2> do 4; -- step 2',
    2,
    'a number too',
  ],
  ['numbers that restart', 's1> do 1; -- step 1\ns1> do 2; -- step 2\ns2> do 3; -- step 1', 3, 'in one sequence'],
  ['an order given in words', 's1> commit; -- run after session 2\n-- session 2\nbegin;', 1, 'number the steps'],
  ['a step inside a sentence', `${fenced('s1> begin;')}\nThen run \`commit\` there.`, 4, 'contain a step'],
  ['a step in words', `${fenced('s1> begin;')}\nCommit the transaction.`, 4, 'contain a step'],
  ['a line that is SQL or prose', 's1> begin;\n\nDelete one row from acct', 3, 'SQL or prose'],
  ['a mistyped verb', `Intro\n${fenced('-- session 1\nupdat acct set cash = 1;')}`, 4, 'is not a statement'],
  ['a log line below a statement without a delimiter', "s1> set @a = 1\njob 1 sent: 'do 1'", 2, 'is not a statement'],
  ['a typographic quote', 's1> begin;\ns1> select ‘a’;', 2, 'plain quote'],
  ['a heading that may be a name', '-- session 1\nbegin;\n-- session fred\ncommit;', 3, 'resembles a label'],
  ['an open quote', "s1> begin;\ns1> select 'a;\ns2> begin;", 2, "closing '"],
  ['two writers in one row', '| a | b |\n|-|-|\n| delete from t | commit |', 3, 'its own row'],
  ['words in place of a statement', '| a | b |\n|-|-|\n| begin | |\n| commit the work | |', 4, 'is not a statement'],
  ['columns drawn with spaces', fenced('session 1      session 2\nbegin;\n               begin;'), 2, 'side by side'],
  [
    'a second scenario',
    `/* init */ ${table}\n/* a */ do 1;\n/* init */ ${table}\n/* a */ do 2;`,
    3,
    'one scenario per file',
  ],
  [
    'a second scenario below a caption',
    `first scenario\n/* init */ ${table}\n/* a */ do 1;\nlocking test case\n/* init */ ${table}\n/* a */ do 2;`,
    5,
    'one scenario per file',
  ],
  [
    'a repeated block that may be meant',
    `${fenced('a> do 1;\nb> do 2;')}\n${fenced('a> do 1;\nb> do 2;')}`,
    6,
    'repeats the steps',
  ],
  [
    'a transcript that differs',
    `${fenced('a> begin;')}\n## Actual\n${fenced('a> begin;\na> commit;')}`,
    7,
    'differ from the steps',
  ],
  ['SQL in a shell command', `${fenced('mysql -e "drop table t"', 'sh')}\n${fenced('a> begin;')}`, 2, 'runs SQL'],
  [
    'steps below the results',
    `${fenced('a> begin;')}\n## Actual\n## Workaround\n${fenced('a> commit;')}`,
    7,
    'steps end at line 4',
  ],
  [
    'concurrent sessions without an order',
    'a> delete from t;\nb> delete from t;\nRun both at the same time.',
    2,
    'which order',
  ],
  ['a loop of mysqltest', '--connection one\nlet $n = 3;', 2, 'not supported'],
  ['a report with only setup', `Intro\n${fenced(`setup: ${table}`)}`, 3, 'no statement has a session'],
  ['a wrong result in a paste', `${table}\n\n\ns1> select 1 => (1`, 4, 'cannot parse'],
  ['a wrong result in a schedule', 'A: DO 1 => done\n  when tidb => done\nA: DO 2 => (1', 3, 'cannot parse'],
])('%s is rejected at its line', (_, report, line, remedy) => {
  expect(() => readScheduleFile(report)).toThrow(
    expect.objectContaining({ line, message: expect.stringContaining(remedy) }),
  );
});

test.each([
  'first: SELECT 1\nwaiting: SELEC 2',
  's1: UPDATE acct\n  SET cash = 1\nsession1: INSERT INTO acct\n  SELECT 1, 2',
  '/* a */ SELECT 1; => 1\n#| /* a */ SELECT 1;',
])('the schedule %j is not mistaken for a paste', (text) => {
  expect(readScheduleFile(text)).toMatchObject({ text, paste: undefined });
});
