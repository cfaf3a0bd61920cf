export interface CsvFormat {
  readonly separator: string;
  readonly enclosed: string;
  readonly escape: string;
  /** An unquoted field that equals this text is NULL. */
  readonly nullText: string;
  /** The line terminator. Undefined accepts LF, CR and CRLF. */
  readonly lineEnd: string | undefined;
  readonly skipRows: number;
}

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', 0: '\0', b: '\b', Z: '\x1a' };

/**
 * Parses chunks of CSV text into rows, as TiDB does. Quotes may be doubled or escaped, and a quoted field may contain
 * separators and line terminators.
 */
export async function* readCsv(
  pieces: AsyncIterable<string>,
  form: CsvFormat,
): AsyncGenerator<(string | null)[], void> {
  const { enclosed, escape, separator, lineEnd } = form;
  let rest = '';
  let skipped = 0;
  let row: (string | null)[] = [];
  let field = '';
  let raw = '';
  let quoted = false;
  let wasQuoted = false;

  const endField = (): void => {
    row.push(!wasQuoted && raw === form.nullText ? null : field);
    field = '';
    raw = '';
    wasQuoted = false;
  };
  /** Parses one chunk. Unless it is the last, its final characters stay in `rest`, because they need lookahead. */
  function* read(text: string, isEnd: boolean): Generator<(string | null)[], void> {
    const ahead = isEnd ? 0 : Math.max(separator.length, lineEnd?.length ?? 2, 2);
    let at = 0;
    while (at < text.length - ahead || (isEnd && at < text.length)) {
      const char = text[at] ?? '';
      if (escape !== '' && char === escape) {
        const next = text[at + 1] ?? '';
        field += escapes[next] ?? next;
        raw += char + next;
        at += 2;
      } else if (enclosed !== '' && char === enclosed && (quoted || raw === '')) {
        if (quoted && text[at + 1] === enclosed) {
          field += char;
          at += 1;
        } else {
          quoted = !quoted;
          wasQuoted = true;
        }
        at += 1;
      } else if (!quoted && text.startsWith(separator, at)) {
        endField();
        at += separator.length;
      } else {
        const end = quoted ? 0 : lineEndAt(text, at, lineEnd);
        if (end === 0) {
          field += char;
          raw += char;
          at += 1;
          continue;
        }
        endField();
        const line = row;
        row = [];
        at += end;
        if (skipped++ >= form.skipRows) yield line;
      }
    }
    rest = text.slice(at);
  }
  for await (const piece of pieces) yield* read(rest + piece, false);
  yield* read(rest, true);
  // The last line may lack its terminator.
  if (raw === '' && row.length === 0 && !wasQuoted) return;
  endField();
  if (skipped >= form.skipRows) yield row;
}

function lineEndAt(text: string, at: number, lineEnd: string | undefined): number {
  if (lineEnd !== undefined) return text.startsWith(lineEnd, at) ? lineEnd.length : 0;
  if (text.startsWith('\r\n', at)) return 2;
  return text[at] === '\n' || text[at] === '\r' ? 1 : 0;
}
