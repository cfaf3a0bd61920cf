import { checkCount } from './limits.js';
import type { SourceLine } from './model.js';

export interface Block {
  /** `plain` is text of a file without fences. `prose` is text outside the fences of a file that has some. */
  readonly kind: 'plain' | 'prose' | 'fenced' | 'table' | 'html-comment';
  /** The first word of a fence's info string, in lower case. */
  readonly language: string;
  /** The lines, without the fences. A table starts with its header row and delimiter row. */
  readonly lines: readonly SourceLine[];
}

/** Markdown fences, and Jira's `{code:sql}` and `{noformat}`. */
const opening = /^(?:(`{3,}|~{3,})\s*([\w+-]*)[^`]*|\{(code|noformat)(?::(\w+))?[^}]*\})$/;

/** Splits a pasted report into fenced blocks, Markdown tables and the text between them. */
export function splitBlocks(paste: string): Block[] {
  const texts = paste.split(/\r?\n/);
  const count = texts.length - (texts.at(-1) === '' ? 1 : 0);
  checkCount('lines', count, count);
  const lines = texts.map((text, at) => ({ line: at + 1, text }));
  const outside = lines.some(({ text }) => opening.test(text.trim())) ? 'prose' : 'plain';
  const blocks: Block[] = [];
  const lastClose = lines.findLastIndex(({ text }) => text.includes('-->'));
  let from = 0;
  for (let at = 0; at < lines.length; at++) {
    const text = lines[at]?.text.trim() ?? '';
    const fence = opening.exec(text);
    if (fence === null && !text.startsWith('<!--')) continue;
    blocks.push(...splitTables(lines.slice(from, at), outside, ''));
    if (fence === null) {
      // An HTML comment that is never closed is a stray line, and must not hide the rest of the file.
      const last = at > lastClose ? at : findFrom(lines, at, (next) => next.includes('-->'));
      blocks.push({ kind: 'html-comment', language: '', lines: lines.slice(at, last + 1) });
      at = last;
    } else {
      const [, marks, language, jira, jiraLanguage] = fence;
      const closing = new RegExp(marks === undefined ? String.raw`^\{${jira}\}$` : `^${marks}+$`);
      const end = findFrom(lines, at + 1, (next) => closing.test(next));
      blocks.push(...splitTables(lines.slice(at + 1, end), 'fenced', (language ?? jiraLanguage ?? '').toLowerCase()));
      at = end;
    }
    from = at + 1;
  }
  return [...blocks, ...splitTables(lines.slice(from), outside, '')];
}

function splitTables(lines: readonly SourceLine[], kind: Block['kind'], language: string): Block[] {
  const blocks: Block[] = [];
  let from = 0;
  for (let at = 0; at + 1 < lines.length; at++) {
    if (!lines[at]?.text.includes('|') || !isRule(lines[at + 1]?.text.trim() ?? '')) continue;
    const end = findFrom(lines, at + 2, (next) => !next.includes('|'));
    blocks.push({ kind, language, lines: lines.slice(from, at) });
    blocks.push({ kind: 'table', language, lines: lines.slice(at, end) });
    from = end;
    at = end - 1;
  }
  return [...blocks, { kind, language, lines: lines.slice(from) }].filter((block) => block.lines.length > 0);
}

function isRule(text: string): boolean {
  return /^[\s:|-]+$/.test(text) && text.includes('|') && text.includes('-');
}

/** Returns the index of the first line at or after `from` whose trimmed text passes `test`, or `lines.length`. */
export function findFrom(lines: readonly SourceLine[], from: number, test: (text: string) => boolean): number {
  let at = from;
  while (at < lines.length && !test(lines[at]?.text.trim() ?? '')) at++;
  return at;
}
