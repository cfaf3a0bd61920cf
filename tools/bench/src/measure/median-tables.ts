import type { TextTable } from './tables.js';

/**
 * Combines the tables of several rounds. For each position, it takes the cell whose first number is the median over the
 * rounds, or the higher of the two middle values. A range such as `1.5–2.0` is widened to cover all rounds. Tables and
 * rows are matched by position.
 */
export function medianTables(rounds: readonly (readonly TextTable[])[]): TextTable[] {
  return (rounds[0] ?? []).map(({ head, rows }, table) => ({
    head,
    rows: rows.map((cells, row) =>
      cells.map((_, column) => medianOf(rounds.flatMap((tables) => tables[table]?.rows[row]?.[column] ?? []))),
    ),
  }));
}

function medianOf(cells: readonly string[]): string {
  if (cells.every(isRange)) {
    const bounds = cells.flatMap((cell) => cell.split('–')).toSorted((a, b) => numberIn(a) - numberIn(b));
    return `${bounds[0]}–${bounds.at(-1)}`;
  }
  const measured = cells.filter((cell) => !Number.isNaN(numberIn(cell)));
  return measured.toSorted((a, b) => numberIn(a) - numberIn(b))[measured.length >> 1] ?? cells[0]!;
}

/** Whether a cell has the minimum and maximum of several rounds. */
export function isRange(cell: string): boolean {
  return /^[\d.]+–[\d.]+$/.test(cell);
}

/** The first number in a cell, or NaN. */
export function numberIn(cell: string): number {
  return Number(/-?\d[\d,]*(?:\.\d+)?/.exec(cell)?.[0].replaceAll(',', ''));
}
