import { maskSecrets } from '@tikv-client/sql-session/internal';

/**
 * Matches control characters other than tab and line feed, bidirectional controls, and the other characters that XML
 * 1.0 forbids: lone surrogates, U+FFFE and U+FFFF.
 */
const unprintable = /(?![\t\n])\p{Cc}|[\u202a-\u202e\u2066-\u2069\p{Cs}\ufffe\uffff]/gu;

/** Writes characters that a terminal would execute, or that XML cannot hold, as escapes such as `\x1b`. */
export function printable(text: string): string {
  return text.replaceAll('\r\n', '\n').replaceAll(unprintable, (character) => {
    const code = character.charCodeAt(0).toString(16);
    return code.length <= 2 ? `\\x${code.padStart(2, '0')}` : `\\u${code}`;
  });
}

/** Masks secrets and escapes control characters, so that a text is safe to print on a terminal. */
export function forTerminal(text: string): string {
  return printable(maskSecrets(text));
}
