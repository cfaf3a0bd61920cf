import { SqlError } from '@tikv-client/sql-session';
import { ScriptedServer } from '@tikv-client/sql-session/internal';
import { expect, test } from 'vitest';
import { goldenTest, runTest } from '../src/index.js';

const definition = { id: 'G1', suite: 'x', title: 'x' };
const text = `query
SELECT * FROM t
----
id	name
1	Ann
2	NULL

query session=B sorted=true
SELECT * FROM t
----
id	name
1	Ann
2	NULL

query
bad
----
error 1064 42000
`;

const server = (name: string) =>
  new ScriptedServer((statement) => {
    if (statement === 'bad') return new SqlError({ errno: 1064, sqlState: '42000', serverMessage: 'no', statement });
    if (!statement.startsWith('SELECT')) return undefined;
    return {
      columns: ['id', 'name'],
      rows: [
        { id: 1, name },
        { id: 2, name: null },
      ],
    };
  });

test('matching results pass, and a mismatch fails with the actual result', async () => {
  expect(await runTest(goldenTest({ ...definition, text }), server('Ann'))).toMatchObject({
    outcome: 'passed',
    assertions: 3,
  });
  const result = await runTest(goldenTest({ ...definition, text }), server('Bob'));
  expect(result.failure).toMatchObject({ kind: 'assertion', actual: 'id\tname\n1\tBob\n2\tNULL' });
  expect(result.reason).toContain('G1:1 query');
});

test('rewriting saves the actual results, and the new text passes', async () => {
  let rewritten = '';
  const writes = goldenTest({ ...definition, text, rewrite: (next) => (rewritten = next) });
  expect(await runTest(writes, server('Bob\tby'))).toMatchObject({ outcome: 'passed' });
  expect(rewritten).toContain('1\tBob\\tby');
  expect(await runTest(goldenTest({ ...definition, text: rewritten }), server('Bob\tby'))).toMatchObject({
    outcome: 'passed',
  });
});
