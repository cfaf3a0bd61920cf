import { hideQuoted } from '../syntax/quoted-text.js';
import { headingIn, isColumnHeader, reportsWait, splitPrefix, stepIn, wordHeadingIn } from './labels.js';
import type { Heading, Prefix } from './labels.js';
import { remarkMarker } from './mentions.js';
import type { Section } from './model.js';
import { hasEnglish, hasTerminator, sqlShape, startsSql } from './sql-shape.js';

/** The classification of a line of a pasted bug report, without regard to the lines around it. */
export type LineClass =
  | { readonly type: 'blank' | 'comment' | 'remark' | 'prose' | 'shell' | 'columns' | 'unknown' }
  | ({ readonly type: 'sql' } & Prefix)
  | ({ readonly type: 'heading' } & Heading)
  | { readonly type: 'word'; readonly word: string }
  | { readonly type: 'step'; readonly step: number }
  | { readonly type: 'section'; readonly section: Section; readonly isUnknown: boolean }
  | { readonly type: 'delimiter'; readonly delimiter: string };

const sections: readonly (readonly [Section, RegExp])[] = [
  ['steps', /reproduc|\bsteps\b|how to repeat|what did you do|test ?case|复现/i],
  ['expected', /\bexpect|期望|预期/i],
  ['actual', /see instead|what happen|\bactual|\bobserved|实际/i],
  ['version', /\bversion\b|\benvironment\b|版本/i],
];
/** The titles of TiDB's issue template that have no question mark, as they are copied from the rendered page. */
const templateTitle = /^(?:\d\. )?(?:Minimal reproduce step|What did you see instead)(?: \(Required\))?$/;
const shell =
  /^(?:\$ |[\w.-]+@[\w.-]+:\S*[$#] |(?:mysql|mariadb|mycli) +-|(?:tiup|docker|sudo|curl|cd|export) |\.\/\w)/;
/** The title of a scenario: `autocommit test case`, `scenario 2`. */
const caption = /^(?:(?:[a-z-]+ ){0,3}(?:test ?case|scenario|example)(?: \d+)?|case \d+)$/i;

/**
 * Classifies a trimmed line that is not a client's output and does not continue a statement.
 *
 * @param isProse Whether the line is outside the fences of a Markdown file, where `#` starts a heading.
 */
export function classifyLine(text: string, isProse: boolean): LineClass {
  if (/^(?:[-=*_~#\s]*|->\s*;?|;|\.{3}|…|<\/?\w+>)$/.test(text)) return { type: 'blank' };
  if (text.startsWith(remarkMarker)) return { type: 'remark' };
  if (isColumnHeader(text)) return { type: 'columns' };
  const prefix = splitPrefix(text);
  const rest = withoutCodeSpan(prefix.rest);
  const delimiter = /^delimiter +(\S+)$/i.exec(rest)?.[1];
  if (delimiter !== undefined) return { type: 'delimiter', delimiter };
  if (prefix.hasPrompt && rest === '') return { type: 'blank' };
  if (isStatement({ ...prefix, rest })) return { type: 'sql', ...prefix, rest };
  const isComment = /^(?:--|#|\/\/|\/\*.*\*\/$)/.test(text);
  if (prefix.label !== undefined && /^(?:--\s|#)/.test(rest))
    return { type: 'heading', session: prefix.label, step: prefix.step, extra: 'remark' };
  if (prefix.label !== undefined && rest !== '' && !isComment && !isProse)
    return { type: reportsWait(rest) ? 'comment' : isSentence(rest) && rest.endsWith(':') ? 'prose' : 'unknown' };
  const heading = headingIn(text, isComment);
  // `/* session 2, then come back */` names the session of a statement on the same line. Alone on a line, it is not
  // read as a session heading.
  if (prefix.label !== undefined && rest === '' && (!isComment || /^\/\* *\w+ *\*\/$/.test(text)))
    return { type: 'heading', session: prefix.label, step: prefix.step, extra: heading?.extra };
  if (heading !== undefined) return { type: 'heading', ...heading };
  const section = sectionIn(text, isProse);
  if (section !== undefined) return { type: 'section', ...section };
  const step = /^\W*step/i.test(text) ? stepIn(text) : undefined;
  if (step !== undefined) return { type: 'step', step };
  const word = wordHeadingIn(text);
  if (word !== undefined) return { type: 'word', word };
  if (isComment) return { type: 'comment' };
  if (shell.test(text)) return { type: 'shell' };
  if (isProse) return { type: isMistypedSql(prefix) ? 'unknown' : 'prose' };
  return { type: isSentence(prefix.rest) || caption.test(text) ? 'prose' : 'unknown' };
}

function isStatement({ label, hasPrompt, rest }: Prefix): boolean {
  if (hasPrompt || startsSql(rest) || /^(?:exit|quit);?$/i.test(rest)) return true;
  if (label === undefined || rest === '') return false;
  // Accept the schedule syntax, and any terminated statement. The server validates it.
  return label === 'needs' || /^(?:\[[a-z ]+\]|=> )/.test(rest) || (hasTerminator(rest) && rest.endsWith(';'));
}

/** Unwraps a Markdown code span around a leading statement. Backticks later in the line quote identifiers, and stay. */
export function withoutCodeSpan(text: string): string {
  return text.replace(/^(`+)(.+)\1(?=\s*(?:;|$|--|\(|#))/, (whole, _, code: string) =>
    startsSql(code.replace(/`.*/, '')) || splitPrefix(code).hasPrompt ? code.replaceAll(/;` *`/g, '; ').trim() : whole,
  );
}

function sectionIn(text: string, isProse: boolean): { section: Section; isUnknown: boolean } | undefined {
  const isHeading = (isProse ? /^(?:#+ |h\d\. )/ : /^#{2,} /).test(text);
  const isTitle = /^(?:\*\*[^*]+\*\*:?|(?:\d\. )?What [^.]*\?.{0,12}|\w[\w ]{0,24}:)$/.test(text);
  if (!isHeading && !isTitle && !templateTitle.test(text)) return undefined;
  const section = sections.find(([, words]) => words.test(text))?.[0];
  if (section !== undefined) return { section, isUnknown: false };
  // Outside Markdown, `## lock the row` is a comment.
  return isHeading && isProse && stepIn(text) === undefined ? { section: 'steps', isUnknown: true } : undefined;
}

function isMistypedSql({ rest }: Prefix): boolean {
  // A sentence can start with an SQL verb, and quote code in backticks.
  const isCode = /[=*]/.test(hideQuoted(rest)) && !(/^[A-Z][a-z]/.test(rest) && hasEnglish(rest));
  if (sqlShape(rest) === 'verb' && isCode && /[\w)']$/.test(rest)) return true;
  return rest.endsWith(';') && /[=(*]|^\w+;$|\b(?:from|into|table)\b/i.test(rest) && !/\b(?:the|is|are)\b/i.test(rest);
}

/** Whether a line in a SQL block is certainly prose. */
export function isSentence(text: string): boolean {
  const bare = hideQuoted(text.replace(/^[*_>(]+/, '').replaceAll(/(?<=\w)'(?=\w)/g, ''));
  if (/^(?:https?:\/\/|!?\[.*\]\(|[^\p{ASCII}])/u.test(bare)) return !bare.includes(';');
  if (!/^(?:[A-Z][a-z]|I |TiDB|[A-Z]+ [A-Z]?[a-z]+ )/.test(bare) || /[;,(]$|[=*]/.test(bare.replace(/\*+$/, '')))
    return false;
  // Mistyped SQL is not prose: `Alice update t` lacks a colon, and `Updat t` lacks a letter.
  if (sqlShape(bare.replace(/^\S+ /, '')) === 'whole') return false;
  return /[.:?!)]\**$|^[\w ]+: \S/.test(bare) || bare.split(' ').length > 3;
}
