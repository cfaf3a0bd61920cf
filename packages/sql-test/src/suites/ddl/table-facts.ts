import type { Session, SqlValue } from '@tikv-client/sql-session';

/** Names of a schema's tables and views, as SHOW TABLES lists them. */
export async function listedTables(session: Session): Promise<SqlValue[]> {
  const { columns, rows } = await session.query('SHOW TABLES');
  return rows.map((row) => row[columns[0] ?? ''] ?? null);
}

/** Names of a table's columns, in their order. */
export async function columnNames(session: Session, table: string): Promise<SqlValue[]> {
  const { rows } = await session.query(
    `SELECT column_name AS name FROM information_schema.columns
     WHERE table_schema = DATABASE() AND table_name = '${table}' ORDER BY ordinal_position`,
  );
  return rows.map((row) => row.name ?? null);
}

/** Returns each index as `name(column,column)`, sorted. A unique index has `*` after its name. */
export async function indexes(session: Session, table: string): Promise<string[]> {
  const { rows } = await session.query(
    `SELECT index_name AS name, column_name AS part, non_unique AS twice FROM information_schema.statistics
     WHERE table_schema = DATABASE() AND table_name = '${table}' ORDER BY index_name, seq_in_index`,
  );
  const parts = new Map<string, string[]>();
  for (const { name, part, twice } of rows) {
    const key = `${String(name)}${Number(twice) === 0 ? '*' : ''}`;
    parts.set(key, [...(parts.get(key) ?? []), String(part)]);
  }
  return [...parts].map(([name, columns]) => `${name}(${columns.join(',')})`).toSorted();
}
