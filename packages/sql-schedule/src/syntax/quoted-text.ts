const quoted = /'(?:[^'\\]|\\.|'')*'|"(?:[^"\\]|\\.|"")*"|`[^`]*`|\/\*.*?\*\//gs;

/** Blanks out quoted text and block comments. Every other character keeps its position. */
export function hideQuoted(text: string): string {
  return text.replaceAll(quoted, (part) => '_'.repeat(part.length));
}

/**
 * Splits a line into its code and its trailing comment (`-- …` or `# …`). The comment includes the preceding spaces.
 */
export function splitComment(line: string): readonly [code: string, comment: string] {
  const at = hideQuoted(line).search(/\s*(?:--(?:\s|$)|#)/);
  return at < 0 ? [line, ''] : [line.slice(0, at), line.slice(at)];
}

/** Reports about TiDB name a session in a comment: `/* t1 *\/ SELECT 1` is `t1: SELECT 1`. */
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
