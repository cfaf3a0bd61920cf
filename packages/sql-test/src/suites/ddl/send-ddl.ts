import { SqlError } from '@tikv-client/sql-session';
import type { Session, SqlResult } from '@tikv-client/sql-session';

const schemaChanged = 8028;
const maxAttempts = 10;

/**
 * Runs DDL that may be rejected, and returns its true outcome. TiDB replaces the error of rejected DDL with 8028 if any
 * schema of the cluster changed meanwhile, even another test's. The statement had no effect, so it is sent again.
 */
export async function sendDdl(session: Session, statement: string): Promise<SqlResult> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await session.query(statement);
    } catch (error) {
      if (!(error instanceof SqlError) || error.errno !== schemaChanged || attempt === maxAttempts) throw error;
    }
  }
}
