import type { ListAppendOptions } from '@tikv-client/checkers';
import { SqlError } from '@tikv-client/sql-session';
import type { Session } from '@tikv-client/sql-session';

/**
 * Returns the level that a workload's history is checked against: `serializable` if that is the session's isolation
 * level, and otherwise `snapshot isolation`, even if the session's level is weaker.
 */
export async function guaranteedLevel(session: Session): Promise<NonNullable<ListAppendOptions['level']>> {
  try {
    // The pattern matches `transaction_isolation`, and `tx_isolation`, which is MariaDB's name until 11.1.
    const { columns, rows } = await session.query("SHOW SESSION VARIABLES LIKE 't%\\_isolation'");
    const isSerializable = rows.some((row) => row[columns[1] ?? ''] === 'SERIALIZABLE');
    return isSerializable ? 'serializable' : 'snapshot isolation';
  } catch (error) {
    if (error instanceof SqlError && error.class === 'statement') return 'snapshot isolation';
    throw error;
  }
}
