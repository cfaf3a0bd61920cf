import type { StepOutcome } from '@tikv-client/sql-session';
import type { Sandbox } from '../sandbox/sandbox.js';

/** Yields the list of each schema's tables and then their rows, each with the query as the schedule would write it. */
export async function* readTables(
  query: (sql: string) => Promise<StepOutcome>,
  schemas: Sandbox['schemas'],
): AsyncGenerator<{ readonly sql: string; readonly outcome: StepOutcome }> {
  for (const { real, written } of schemas) {
    const listing = await query(`SHOW FULL TABLES FROM ${real}`);
    yield { sql: `SHOW FULL TABLES${written === undefined ? '' : ` FROM ${quoted(written)}`}`, outcome: listing };
    if (!listing.ok) continue;
    const { rows, columns } = listing.result;
    const [name = '', type = ''] = columns;
    const tables = rows.filter((row) => row[type] !== 'VIEW' && row[type] !== 'SEQUENCE');
    for (const table of tables.map((row) => quoted(String(row[name]))).toSorted())
      yield {
        sql: `SELECT * FROM ${written === undefined ? '' : `${quoted(written)}.`}${table}`,
        outcome: await query(`SELECT * FROM ${real}.${table}`),
      };
  }
}

function quoted(name: string): string {
  return `\`${name.replaceAll('`', '``')}\``;
}
