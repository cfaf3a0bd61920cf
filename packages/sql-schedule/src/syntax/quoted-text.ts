/** Blanks out quoted text and block comments. Every other character keeps its position. */
export function hideQuoted(text: string): string {
  const opening = /['"`]|\/\*/g;
  // The opening marks that were found to have no closing mark. Skipping repeated searches for them keeps the scan
  // linear.
  let unclosed = '';
  let hidden = '';
  for (let found = opening.exec(text); found !== null; found = opening.exec(text)) {
    const [mark] = found;
    const end = unclosed.includes(mark) ? -1 : endOfQuoted(text, opening.lastIndex, mark === '/*' ? '*/' : mark);
    if (end < 0) unclosed += mark;
    else {
      hidden += text.slice(hidden.length, found.index) + '_'.repeat(end - found.index);
      opening.lastIndex = end;
    }
  }
  return hidden + text.slice(hidden.length);
}

/** Returns the offset after the delimiter that closes a string, a quoted name or a comment, or -1. */
export function endOfQuoted(text: string, from: number, closer: string): number {
  const hasEscapes = closer === "'" || closer === '"';
  for (let at = from; at < text.length; at++) {
    if (hasEscapes && text[at] === '\\') at++;
    else if (text.startsWith(closer, at)) return at + closer.length;
  }
  return -1;
}

/**
 * Splits a line into its code and its trailing comment (`-- …` or `# …`). The comment includes the preceding spaces.
 */
export function splitComment(line: string): readonly [code: string, comment: string] {
  const mark = hideQuoted(line).search(/--(?:\s|$)|#/);
  if (mark < 0) return [line, ''];
  const code = line.slice(0, mark).trimEnd();
  return [code, line.slice(code.length)];
}

/** Converts a session name in a comment, as TiDB bug reports write it: `/* t1 *\/ SELECT 1` becomes `t1: SELECT 1`. */
export function withSessionInFront(line: string): string {
  return line.trim().replace(/^\/\* *(\w+)(?: *: *wait)? *\*\/ */, '$1: ');
}

const escapes: Readonly<Record<string, string>> = { '\\': '\\\\', "'": "''", '\n': '\\n', '\r': '\\r', '\0': '\\0' };
const meanings: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', Z: '\u001A', 0: '\0' };

/** Formats a string as a single-line SQL literal. */
export function quote(text: string): string {
  return `'${text.replaceAll(/[\\'\n\r\0]/g, (sign) => escapes[sign] ?? sign)}'`;
}

/** Decodes a quoted string by MySQL's rules. */
export function unquote(text: string): string {
  return text
    .slice(1, -1)
    .replaceAll(/''|\\(.)/gs, (_, sign?: string) => (sign === undefined ? "'" : (meanings[sign] ?? sign)));
}
