import fc from 'fast-check';
import { expect, test } from 'vitest';
import { readScheduleFile } from './read-report.js';

interface Move {
  readonly session: number;
  /** The statement's lines. */
  readonly sql: readonly string[];
  readonly isUpperCase: boolean;
  /** Chooses among a layout's equivalent forms. */
  readonly style: number;
}

/** A line of a report, and the move that starts on it. */
type Line = string | { readonly text: string; readonly move: Move };

const statements = [
  ['begin'],
  ['start transaction', 'with consistent snapshot'],
  ['commit'],
  ['rollback'],
  ['set session transaction isolation level read committed'],
  ['select * from t1', 'where id = 1', 'lock in share mode'],
  ['select', 'id, v from t1', 'for update'],
  ['select 1', 'union', 'select 2'],
  ['update t1', 'set v = v + 1', "where note = 'a; -- T2'"],
  ['update `t1` set note = "it\'s # /* s1 */ | here"'],
  ['insert into t1', "select 3, 4, 'session 2:'"],
  ['insert into t1 values (1, 2, null)', 'on duplicate key', 'update v = 0'],
  ['delete from t1 where id in (', 'select 1', ')'],
  ['alter table t1', 'drop column v'],
  ['select /*+ use_index(t1) */ v from t1'],
];
const setup = ['create table t1 (id int primary key, v int, note text)', "insert into t1 values (1, 1, ';')"];

const moves = fc
  .array(
    fc.record({
      session: fc.integer({ min: 1, max: 3 }),
      sql: fc.constantFrom(...statements),
      isUpperCase: fc.boolean(),
      style: fc.nat(59),
    }),
    { minLength: 1, maxLength: 9 },
  )
  // Steps that start over in a new block are rejected, because they may be a transcript.
  .filter(([first, ...rest]) => rest.every(({ session, sql }) => session !== first?.session || sql !== first.sql));

const pick = (move: Move, ...forms: string[]): string => forms[move.style % forms.length] ?? '';
const linesOf = ({ sql, isUpperCase }: Move): string[] => sql.map((line) => (isUpperCase ? line.toUpperCase() : line));
const fenced = (lines: readonly Line[]): Line[] => ['```sql', ...lines, '```'];
const setupLines = setup.map((sql) => `${sql};`);

function written(move: Move, before = '', after = ';', indent = '  '): Line[] {
  const [first = '', ...rest] = `${before}${linesOf(move).join(`\n${indent}`)}${after}`.split('\n');
  return [{ text: first, move }, ...rest];
}

function noise(move: Move): string[] {
  return pick(move, '', '-- nothing special', '', '# wait a second', 'Update is slow at this point.').split('\n');
}

function output(move: Move): string[] {
  return pick(
    move,
    'Query OK, 1 row affected (0.00 sec)\nRows matched: 1  Changed: 1  Warnings: 0\n',
    '+----+\n| id |\n+----+\n|  1 |\n+----+\n1 row in set (0.01 sec)',
    'ERROR 1213 (40001): Deadlock found when trying to get lock; try restarting transaction',
    '*************************** 1. row ***************************\nsql: delete from t1;\n1 row in set',
  ).split('\n');
}

/** Calls `head` whenever the session changes. */
function grouped(all: readonly Move[], head: (move: Move) => Line[], body: (move: Move) => Line[]): Line[] {
  return all.flatMap((move, at) => [...(all[at - 1]?.session === move.session ? [] : head(move)), ...body(move)]);
}

const cell = (move: Move): string =>
  linesOf(move)
    .join(pick(move, '<br>', ' ', '<br/>'))
    .replaceAll('|', String.raw`\|`) + pick(move, ';', '');

interface Layout {
  /** What precedes the number in a session's name. */
  readonly name: string;
  readonly render: (all: readonly Move[]) => Line[];
  /** Whether it is Markdown, and so cannot go into a fence. */
  readonly isMarkdown?: boolean;
}

const layouts: Readonly<Record<string, Layout>> = {
  'leading comments': {
    name: 't',
    render: (all) => [
      ...setupLines,
      ...all.flatMap((move) => [...written(move, `/* t${move.session} */ `), ...noise(move)]),
    ],
  },
  'labels that carry over': {
    name: 'tx',
    render: (all) => [
      ...setupLines,
      ...all.flatMap((move, at) =>
        written(move, all[at - 1]?.session === move.session ? '' : `/* tx${move.session} */ `),
      ),
    ],
  },
  'labels without semicolons': {
    name: 'conn',
    render: (all) => [...setupLines, ...all.flatMap((move) => written(move, `conn${move.session}: `, ''))],
  },
  'trailing comments': {
    name: 'T',
    render: (all) => [
      ...setupLines,
      ...all.flatMap((move) => [
        ...written(move, '', `; -- T${move.session}${pick(move, '', ', blocks', '. Unblocks T2', ' (slow)')}`),
        ...noise(move),
      ]),
    ],
  },
  'named prompts': {
    name: 's',
    render: (all) => [
      ...setupLines,
      ...all.flatMap((move) => [
        ...written(move, `s${move.session}${pick(move, '', ' [test]')}> `, ';', '    -> '),
        ...output(move),
      ]),
    ],
  },
  'headings and client prompts': {
    name: 'session',
    render: (all) => [
      ...setupLines,
      ...grouped(
        all,
        (move) => [
          pick(move, '-- session N', '# session N:', 'session N', '(session N)', '=== session N ===').replace(
            'N',
            `${move.session}`,
          ),
        ],
        (move) => [...written(move, pick(move, 'mysql> ', 'MariaDB [test]> ', '')), ...output(move), ...noise(move)],
      ),
    ],
  },
  'step numbers': {
    name: 'session',
    render: (all) => [
      ...setupLines,
      ...grouped(
        all.toSorted((a, b) => a.session - b.session),
        (move) => [`session${move.session}:`],
        (move) => written(move, '', `; -- Step ${all.indexOf(move) + 1}`),
      ),
    ],
  },
  'a repeated transcript': {
    name: 't',
    isMarkdown: true,
    render: (all) => {
      const steps = all.map((move) => written(move, `/* t${move.session} */ `));
      const again = all.flatMap((move, at) => [
        ...(steps[at] ?? []).map(textOf),
        `-- t${move.session} >> 0 rows affected`,
      ]);
      return [...fenced([...setupLines, ...steps.flat()]), '### What happened', ...fenced([...setupLines, ...again])];
    },
  },
  'sentences above blocks': {
    name: 'session',
    isMarkdown: true,
    render: (all) => [
      ...fenced(setupLines),
      ...grouped(
        all,
        (move) => [
          pick(move, 'In session N:', 'Then, back in session N, run:', '**session N**').replace('N', `${move.session}`),
        ],
        (move) => [...fenced(written(move)), pick(move, '', 'Select returns the old value.')],
      ),
    ],
  },
  'a column per session': {
    name: 'txn',
    isMarkdown: true,
    render: (all) => [
      ...fenced(setupLines),
      '| # | txn 1 | txn 2 | txn 3 | remark |',
      '|--:|---|:-:|---|---|',
      ...all.map((move, at) => {
        const cells = [1, 2, 3].map((session) => (session === move.session ? cell(move) : ''));
        return { move, text: `| ${at + 1} | ${cells.join(' | ')} | ${pick(move, '', 'commit is fine', 'blocked')} |` };
      }),
      '',
    ],
  },
  'a column of sessions': {
    name: 'S',
    isMarkdown: true,
    render: (all) => [
      ...fenced(setupLines),
      '| session | statement |',
      '|---|---|',
      ...all.map((move) => ({ move, text: `| S${move.session} | ${cell(move)} |` })),
      '',
    ],
  },
  mysqltest: {
    name: 'con',
    render: (all) => [
      ...setupLines,
      ...[1, 2, 3].map((session) => `connect (con${session},localhost,root,,);`),
      ...grouped(
        all,
        (move) => [pick(move, `--connection con${move.session}`, `connection con${move.session};`)],
        (move) => (move.style % 3 === 0 ? [...written(move, 'send '), '--reap'] : ['--echo # next', ...written(move)]),
      ),
    ],
  },
};

const surroundings = fc.subarray([
  'Create a table and update it from two clients.',
  "Set up a cluster first. It doesn't matter which one.",
  '<!-- Describe the steps;\ndrop table t1; -->',
  '```sh\ntiup playground --db 2\n```',
  '```toml\n[performance]\ntxn-total-size-limit = 1\n```',
  '```\nRelease Version: v8.1.0\nCheck Table Before Drop: false\n```',
  '| product | affected |\n|---|---|\n| TiDB | yes |\n',
]);

function textOf(line: Line): string {
  return typeof line === 'string' ? line : line.text;
}

test.each(Object.entries(layouts))('a random schedule written with %s is read back', (_, layout) => {
  fc.assert(
    fc.property(moves, fc.option(fc.tuple(surroundings, surroundings)), fc.boolean(), (all, around, isCrlf) => {
      const body = layout.render(all);
      const [before, after] = (around ?? [[], []]).map((parts) => parts.flatMap((part) => part.split('\n')));
      const lines = [
        ...(before ?? []),
        ...(around === null || layout.isMarkdown === true ? body : fenced(body)),
        ...(after ?? []),
      ];
      const { schedule } = readScheduleFile(lines.map(textOf).join(isCrlf ? '\r\n' : '\n'));
      expect(schedule.setup.map(({ sql }) => sql)).toEqual(setup);
      expect(schedule.lines.map(({ number, text }) => ({ number, text }))).toEqual(
        all.map((move) => ({
          number: lines.findIndex((line) => typeof line !== 'string' && line.move === move) + 1,
          text: `${layout.name}${move.session}: ${linesOf(move).join(' ')}`,
        })),
      );
    }),
    { numRuns: 30 },
  );
});

/** Lines that name a session or misspell a label. `NAME` is the name of a session of the schedule. */
const suspicious = fc.oneof(
  fc
    .tuple(
      fc.constantFrom('-- X', '# X', '/* X */', '// X'),
      fc.constantFrom(
        'now run NAME, then come back',
        'now run NAME',
        'NAME commits',
        'NAME, then back here',
        'NAME: roll back',
        'wait for NAME',
        'NAME locks the row:',
        'step 9: let NAME finish',
        'meanwhile the second session commits',
        'sesion 2',
        'Sessoin 1:',
        'conection B',
        'session two',
      ),
    )
    .map(([comment, words]) => comment.replace('X', words)),
  fc.constantFrom('Session 2 commits.', 'Then NAME does the same.', 'session 2 rolls back', 'Sesion 2:', 'sesion2:'),
);
const neutral = fc.constantFrom(
  '-- a row is locked now',
  '# version 2 behaves alike',
  '/* take a short break */',
  'The next part is the interesting one.',
  '-- remark: now run NAME, then come back',
  '-- remark: session 2',
);

test.each(Object.entries(layouts).filter(([title]) => !title.includes('column')))(
  'a line between the steps of %s is rejected if it names a session, and listed otherwise',
  (_, layout) => {
    const read = (lines: readonly Line[]): ReturnType<typeof readScheduleFile> =>
      readScheduleFile(lines.map(textOf).join('\n'));
    const statementsOf = ({ schedule }: ReturnType<typeof read>): string[] =>
      [...schedule.setup, ...schedule.lines].map(({ text }) => text);
    fc.assert(
      fc.property(moves, fc.nat(), suspicious, neutral, (all, choice, bad, harmless) => {
        const lines = layout.render(all);
        const places = lines.flatMap((line, at) => (typeof line === 'string' ? [] : [at])).slice(1);
        fc.pre(places.length > 0);
        const at = places[choice % places.length] ?? 0;
        const inserted = (text: string): Line[] =>
          lines.toSpliced(at, 0, text.replace('NAME', `${layout.name}${all[0]?.session}`));
        expect(() => read(inserted(bad))).toThrow(expect.objectContaining({ line: at + 1 }));
        for (const text of [harmless, `-- remark: ${bad}`]) {
          const file = read(inserted(text));
          expect(statementsOf(file)).toEqual(statementsOf(read(lines)));
          expect(file.paste?.unused.map(({ line }) => line)).toContain(at + 1);
        }
      }),
      { numRuns: 30 },
    );
  },
);
