import { isRange, numberIn } from '../measure/median-tables.js';
import type { TextTable } from '../measure/tables.js';

/** Puts each row of `current` below the same row of another commit, and adds the ratio to every number that differs. */
export function compareTables(current: readonly TextTable[], other: readonly TextTable[], label: string): TextTable[] {
  return current.map(({ head, rows }, table) => ({
    head,
    rows: rows.flatMap(([name = '', ...cells], row) => {
      const [otherName, ...before] = other[table]?.rows[row] ?? [];
      if (otherName !== name) return [[name, ...cells]];
      const compared = cells.map((cell, column) => {
        const ratio = numberIn(cell) / numberIn(before[column] ?? '');
        return Number.isFinite(ratio) && ratio !== 1 && !isRange(cell) ? `${cell} (${ratio.toFixed(2)} ×)` : cell;
      });
      return [
        [`${name} at ${label}`, ...before],
        [name, ...compared],
      ];
    }),
  }));
}
