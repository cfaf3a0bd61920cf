/** One value of a CSV or TSV row. */
export type Field = string | number | null;

/** Options of {@link delimitedText}. */
export interface DelimitedOptions {
  /** The field separator. Default `,`. */
  readonly separator?: string | undefined;
  /** The line terminator. Default `\n`. */
  readonly lineEnd?: string | undefined;
  /**
   * Puts `'` before text that a spreadsheet would evaluate: text that starts with `=`, `+`, `-`, `@`, a tab or a CR.
   * That changes the data, so leave it off for files that a database imports. Default: false.
   */
  readonly escapeFormulas?: boolean | undefined;
}

const chunkBytes = 65_536;

/**
 * Encodes rows as UTF-8 CSV, or TSV with a tab as separator, in chunks of about 64 KiB.
 *
 * NULL becomes `\N`. A field that contains a separator, quote or line terminator is double-quoted, with inner quotes
 * doubled. Backslashes are doubled, because MySQL and TiDB treat them as escapes.
 */
export function* delimitedText(
  rows: Iterable<readonly Field[]>,
  { separator = ',', lineEnd = '\n', escapeFormulas = false }: DelimitedOptions = {},
): Generator<Uint8Array, void> {
  let text = '';
  for (const row of rows) {
    const fields = escapeFormulas ? row.map(withoutFormula) : row;
    text += fields.map((field) => fieldText(field, separator, lineEnd)).join(separator) + lineEnd;
    if (text.length < chunkBytes) continue;
    yield Buffer.from(text);
    text = '';
  }
  if (text !== '') yield Buffer.from(text);
}

function withoutFormula(field: Field): Field {
  return typeof field === 'string' && /^(?:\s*[=+@-]|[\t\r])/.test(field) ? `'${field}` : field;
}

function fieldText(field: Field, separator: string, lineEnd: string): string {
  if (field === null) return '\\N';
  const text = String(field).replaceAll('\\', '\\\\');
  // LOAD DATA reads the word NULL as a null value unless it is quoted.
  const needsQuotes =
    text.includes(separator) || (lineEnd !== '' && text.includes(lineEnd)) || /["\r\n]|^NULL$/.test(text);
  return needsQuotes ? `"${text.replaceAll('"', '""')}"` : text;
}
