import type { SqlError, SqlResult } from '@tikv-client/sql-session';
import { failure, ScriptedServer } from '@tikv-client/sql-session/internal';

type Response = Partial<SqlResult> | SqlError | undefined;
/** The writes that were applied to the tables, and those applied to their copies. */
type Journals = Readonly<Record<'original' | 'copy', readonly string[]>>;

const intact = { Table: 't', Op: 'check', Msg_type: 'status', Msg_text: 'OK' };

/** Intercepts a statement between a client and the server. `tables` is the text of the schema's CREATE TABLE statements. */
export type Fault = (sql: string, run: (sql: string) => Response, tables: string) => Response | Promise<Response>;

/**
 * Creates a fake with correct transactions that evaluates no SQL: each query returns the number of writes that its
 * session can see, once for each initial row. A plain INSERT of a session violates a constraint.
 * It has one schema, so it serves one worker.
 */
export function journalServer(fault: Fault = (sql, run) => run(sql)): ScriptedServer {
  const empty: Journals = { original: [], copy: [] };
  const transactions = new Map<number, { readonly start: Journals; current: Journals; savepoint?: Journals }>();
  let committed = empty;
  let tables = '';
  let initialRows = 1;
  let setupId: number | undefined;

  function setUp(sql: string): undefined {
    if (sql.startsWith('DROP DATABASE')) tables = '';
    if (sql.startsWith('CREATE TABLE')) tables += sql;
    if (sql.startsWith('CREATE TABLE t ')) initialRows = 1;
    if (sql.startsWith('INSERT INTO t ')) initialRows = sql.split('), (').length;
    committed = empty;
    transactions.clear();
  }

  function run(sql: string, id: number): Response {
    if (/^(?:DROP DATABASE|USE|CREATE TABLE t )/.test(sql)) setupId = id;
    if (id === setupId) return setUp(sql);
    const transaction = transactions.get(id);
    const visible = transaction?.current ?? committed;
    const side = sql.includes('_copy') ? 'copy' : 'original';
    if (sql.startsWith('SELECT @@')) return failure(1193);
    if (/CHECK TABLE/.test(sql)) return { columns: Object.keys(intact), rows: [intact] };
    if (/HAVING|NOT \(|NOT IN|AS kept/.test(sql)) return { columns: ['n'] };
    if (sql.startsWith('SELECT'))
      return { columns: ['n'], rows: Array.from({ length: initialRows }, () => ({ n: visible[side].length })) };
    if (/^INSERT INTO (?:p VALUES \(1|\w+ \((?!.*DUPLICATE))/.test(sql)) return failure(1062);
    if (/^(?:INSERT|REPLACE|UPDATE|DELETE)/.test(sql)) {
      const next = { ...visible, [side]: [...visible[side], sql] };
      if (transaction === undefined) committed = next;
      else transaction.current = next;
      return { affectedRows: 1 };
    }
    if (sql === 'BEGIN') transactions.set(id, { start: committed, current: committed });
    if (transaction === undefined) return undefined;
    if (sql.startsWith('SAVEPOINT')) transaction.savepoint = visible;
    if (sql.startsWith('ROLLBACK TO')) transaction.current = transaction.savepoint!;
    if (sql === 'COMMIT' && visible !== transaction.start) committed = visible;
    if (sql === 'COMMIT' || sql === 'ROLLBACK') transactions.delete(id);
    return undefined;
  }

  return new ScriptedServer((sql, id) => fault(sql, (changed) => run(changed, id), tables));
}
