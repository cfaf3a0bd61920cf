export type Field = string | number | null;

export interface DelimitedOptions {
  /** Default `,`. */
  readonly separator?: string | undefined;
  /** Default a newline. */
  readonly lineEnd?: string | undefined;
  /**
   * Puts `'` before text that a spreadsheet would evaluate: text that starts with `=`, `+`, `-`, `@`, a tab or a CR.
   * That changes the data, so leave it off for files that a database imports. Default: false.
   */
  readonly escapeFormulas?: boolean | undefined;
}

const chunkBytes = 65_536;

/**
 * Rows as CSV in UTF-8, in chunks of some 64 KiB; with a tab as separator it is TSV. NULL is `\N`. Fields that hold a separator, a quote or
 * a line end stand in double quotes, and quotes inside are doubled; a backslash is doubled, since MySQL and TiDB read it as an escape.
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
