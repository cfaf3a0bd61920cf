/**
 * Columns are padded to at most this width, so that one long key does not push the other rows' columns off the screen.
 */
const maxPadding = 48;

/** Aligns rows in columns, and returns one line per row. */
export function formatTable(rows: readonly (readonly string[])[]): string[] {
  const widths: number[] = [];
  for (const row of rows) {
    for (const [column, { length }] of row.entries()) {
      widths[column] = Math.max(widths[column] ?? 0, Math.min(length, maxPadding));
    }
  }
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column]!))
      .join('  ')
      .trimEnd(),
  );
}
