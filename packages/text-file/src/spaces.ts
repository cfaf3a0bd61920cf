import { spansOf } from './syntax.js';
import type { Syntax } from './syntax.js';

const unusualSpace = /[\u00a0\u2000-\u200a\u202f\u205f\u3000]/g;
const zeroWidthSpace = /[\u200b\u2060\ufeff]/g;

/**
 * Replaces non-breaking and other Unicode spaces with plain ones, and removes zero-width spaces. Browsers and chat
 * programs add them to copied text. Quoted strings stay as they are.
 */
export function normalizeSpaces(text: string, syntax: Syntax): string {
  if (text.search(unusualSpace) < 0 && text.search(zeroWidthSpace) < 0) return text;
  let result = '';
  for (const { kind, start, end } of spansOf(text, syntax)) {
    const part = text.slice(start, end);
    result += kind === 'string' ? part : part.replaceAll(unusualSpace, ' ').replaceAll(zeroWidthSpace, '');
  }
  return result;
}
