/** Keys are zero-padded, so that they sort by row number. */
export function importedKey(row: number): string {
  return `import/${String(row).padStart(9, '0')}`;
}

/** A value of 100 bytes that identifies its row. */
export function importedValue(row: number): string {
  return `row ${row} `.padEnd(100, '.');
}
