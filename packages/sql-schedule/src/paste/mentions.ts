// Recognizes text in a pasted bug report that names a session without being a valid session label, or that looks like a
// misspelt label.
import { noun, ordinalName, undecorated } from './labels.js';

/** Marks a line as a remark, which is never interpreted as a step or a session label. */
export const remarkMarker = '-- remark:';

const nouns = ['session', 'client', 'connection', 'terminal', 'window', 'thread', 'transaction', 'conn', 'txn'];
/** Ordinary words within a small edit distance of one of the nouns. */
const otherWords = /^(?:version|section|lesson|mission|collection|correction|tax|coin|cons?|threat|spread)$/;
const numbered = new RegExp(
  String.raw`(?<![\w.])(?:${noun}s?(?:(?: no\.?| number)?[ _#-]*\d| ["'(]\w["')]|[ _-](?:two|three|four|one(?! \w+(?<!s)\b))\b)|(?:session|client)[b-f]\b|(?:2nd|3rd|second|third) ${noun}\b|switch(?:ing)? ${noun}s?\b|${ordinalName})`,
  'i',
);
/** Matches a session noun and a letter, such as "session B". It excludes the article in "this transaction a row". */
const lettered = new RegExp(String.raw`(?<![\w.])${noun}[ _-]+(?:[b-hj-z]|a(?! \w+(?<!s)\b))(?![\w'])`, 'i');
/** A session noun with its number or name as a value: `conn=2`, `session_id: 2`, `session id 2`, `conn[2]`, `conn=bob`. */
const assignment = String.raw`${noun}(?:[ _:.-]*(?:id|no|nr|num|number|name)(?:[ _#:=-]*\d| ?[:=] ?["']?\w)| ?[:=[({<@/][ =>#"']*(?:\d|[a-z]\W*$)| ?= ?["']?\w)`;
const assigned = new RegExp(String.raw`(?<![\w.])${assignment}`, 'i');
const onlyAssigned = new RegExp(String.raw`^[[(]?${assignment}\w*\W*$`, 'i');
const nounAndWord = new RegExp(String.raw`^${noun}(?:[ _#:-]+(?!(?:start|end|begin|commit)s?$)\S+|\d\w*)?$`, 'i');

/** Whether at most `edits` insertions, deletions, replacements or swaps of characters turn one text into the other. */
function isWithin(edits: number, a: string, b: string): boolean {
  if (a === b) return true;
  if (edits === 0 || Math.abs(a.length - b.length) > edits) return false;
  if (a[0] === b[0]) return isWithin(edits, a.slice(1), b.slice(1));
  const skips = [[1, 0], [0, 1], [1, 1], ...(a[0] === b[1] && a[1] === b[0] ? [[2, 2]] : [])];
  return skips.some(([inA, inB]) => isWithin(edits - 1, a.slice(inA), b.slice(inB)));
}

/** Whether a text has a misspelt session noun before a number or a final letter, as in `sesion 2` or `Cleint B`. */
export function hasMisspeltLabel(text: string): boolean {
  return [...text.toLowerCase().matchAll(/\b([a-z]{3,13})(?:[ _#-]*\d|[ _-][a-z]\W*$)/g)].some(
    ([, word = '']) =>
      !otherWords.test(word) &&
      !wholeNoun.test(word) &&
      nouns.some((one) => isWithin(one.length > 6 ? 2 : 1, word, one)),
  );
}

const wholeNoun = new RegExp(`^${noun}s?$`);

/** Whether a whole text gives a session's number or name as a value, as in `conn=2`. */
export function isSessionAssignment(text: string): boolean {
  return onlyAssigned.test(text);
}

/** Whether a text names a session or resembles a label, regardless of the names that the pasted report uses. */
export function mentionsAnySession(text: string): boolean {
  const { rest } = undecorated(text);
  const bare = rest.replace(/ ?[:.]$/, '');
  return (
    numbered.test(rest) ||
    lettered.test(rest) ||
    assigned.test(rest) ||
    nounAndWord.test(bare) ||
    /^[A-Z]$/.test(bare) ||
    hasMisspeltLabel(rest)
  );
}

/** The names of a pasted report's sessions, and the ways in which a line can refer to them. */
export class SessionNames {
  /** In lower case. */
  readonly #names: ReadonlySet<string>;
  /** The names without their numbers, so that `db3` is recognized in a pasted report that has `db1`. */
  readonly #stems: ReadonlySet<string>;
  /** The letters of sessions with names such as `B` or `ClientB`. */
  readonly #letters: ReadonlySet<string>;
  readonly #tables: ReadonlySet<string>;

  constructor(sessions: readonly string[], tables: readonly string[]) {
    const names = [...new Set(sessions.map((name) => name.toLowerCase()))];
    const letter = new RegExp(`^${noun}?([a-z])$`);
    this.#names = new Set(names.filter((name) => name.length > 1 && name !== 'init'));
    this.#stems = new Set(names.flatMap((name) => /^([a-z_]+)\d+$/.exec(name)?.[1] ?? []));
    this.#letters = new Set(names.flatMap((name) => letter.exec(name)?.[1] ?? []));
    this.#tables = new Set(tables);
  }

  /** Whether a text names a session or nearly matches a label. */
  isIn(text: string): boolean {
    if (mentionsAnySession(text)) return true;
    const words = text.match(/\w+(?:'[a-z]+)?/g) ?? [];
    const isName = (word: string, at: number): boolean =>
      words[at - 1]?.toLowerCase() !== 'table' && this.#isName(word.replace(/'s$/, ''), words[at + 1]);
    return words.some(isName) || this.#isNearName(undecorated(text).rest);
  }

  #isName(word: string, next: string | undefined): boolean {
    const name = word.toLowerCase();
    // `A` may be an article. It counts as a name only before a verb or at the end of the text.
    if (this.#letters.has(name))
      return (
        name !== 'a' || next === undefined || /^(?:\w*[^s]s|\w+ed|will|can|should|must|now|then|and|to)$/.test(next)
      );
    if (this.#names.has(name)) return true;
    const stem = /^([a-z_]+)\d+$/.exec(name)?.[1] ?? '';
    return !this.#tables.has(name) && (this.#stems.has(stem) || /^(?:[TSs]|con)\d\d?$/.test(word));
  }

  /** Whether the whole line is a near miss of a name, such as `T 2` or `alcie`. */
  #isNearName(text: string): boolean {
    const name = text.toLowerCase().replaceAll(/\W/g, '');
    if (this.#names.has(name)) return true;
    return name.length < 20 && [...this.#names].slice(0, 100).some((one) => one.length > 3 && isWithin(1, name, one));
  }
}
