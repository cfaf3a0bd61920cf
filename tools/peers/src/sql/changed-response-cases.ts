import { equal } from 'node:assert/strict';
import { SqlError } from '@tikv-client/sql-session';
import type { SqlResult } from '@tikv-client/sql-session';
import { interceptServer } from '@tikv-client/sql-session/internal';
import { compareServers } from '@tikv-client/sql-test';
import type { SqlCase, TwoPlaces } from './sql-case.js';

const schedule = `setup: CREATE TABLE t (id INT PRIMARY KEY, v INT, token CHAR(36))
setup: INSERT INTO t VALUES (1, 0, UUID()), (2, 0, UUID())
setup: CREATE PROCEDURE two() BEGIN SELECT 1; SELECT id FROM t; END
A: UPDATE t SET v = 1
A: SELECT id, v, token, NOW(6) FROM t ORDER BY id
A: CALL two()`;

type Change = (result: SqlResult) => Partial<SqlResult>;

const withNull: Change = ({ rows }) => ({ rows: rows.map((row, at) => (at === 0 ? { ...row, v: null } : row)) });

/** What is changed, and the start of the statement in whose response. */
const changes: readonly (readonly [string, string, Change])[] = [
  ['a missing row', 'SELECT id', ({ rows }) => ({ rows: rows.slice(1) })],
  ['a repeated row', 'SELECT id', ({ rows }) => ({ rows: [...rows, ...rows.slice(-1)] })],
  ['a wrong order', 'SELECT id', ({ rows }) => ({ rows: rows.toReversed() })],
  ['a missing column', 'SELECT id', ({ columns }) => ({ columns: columns.slice(0, -1) })],
  ['a wrong value', 'SELECT id', withNull],
  ['a wrong value in the final table', 'SELECT *', withNull],
  ['a wrong row count', 'UPDATE', () => ({ affectedRows: 7 })],
  ['a missing result set', 'CALL', () => ({ moreResults: [] })],
  [
    'an empty second result set',
    'CALL',
    ({ moreResults }) => ({ moreResults: moreResults?.map((set) => ({ ...set, rows: [] })) }),
  ],
  [
    'an error',
    'UPDATE',
    () => {
      throw new SqlError({ errno: 1213, sqlState: '40001', serverMessage: 'injected', statement: '' });
    },
  ],
];

function changedResponse([name, start, change]: (typeof changes)[number], verdict: string): SqlCase<TwoPlaces> {
  return {
    id: `MariaDB and a proxy of it with ${name} are ${verdict}`,
    async run({ mariadb: { server } }) {
      const proxy = interceptServer(server, {
        connected: () => async (call, next) => {
          const result = await next(call);
          return call.statement.startsWith(start) ? { ...result, ...change(result) } : result;
        },
      });
      equal((await compareServers(server, proxy, schedule)).verdict, verdict);
    },
  };
}

/** One change to a real server's responses must be reported, even beside random values and the time. */
export const changedResponseCases = [
  changedResponse(['no change', '', () => ({})], 'same'),
  ...changes.map((one) => changedResponse(one, 'different')),
];
