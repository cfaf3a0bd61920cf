import type { ListAppendOptions } from '@tikv-client/checkers';
import { SqlError } from '@tikv-client/sql-session';
import type { Session } from '@tikv-client/sql-session';

/** Returns the consistency level that a session's isolation level guarantees. */
export async function guaranteedLevel(session: Session): Promise<NonNullable<ListAppendOptions['level']>> {
  try {
    // MariaDB called it tx_isolation until 11.1.
    const { columns, rows } = await session.query("SHOW SESSION VARIABLES LIKE 't%\\_isolation'");
    const isSerializable = rows.some((row) => row[columns[1] ?? ''] === 'SERIALIZABLE');
    return isSerializable ? 'serializable' : 'snapshot isolation';
  } catch (error) {
    if (error instanceof SqlError && error.class === 'statement') return 'snapshot isolation';
    throw error;
  }
}
