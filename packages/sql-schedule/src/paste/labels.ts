// Recognizes the labels with which pasted bug reports name a statement's session, and their step numbers.
import type { Prerequisite } from './model.js';
import { hasTerminator, startsSql } from './sql-shape.js';

/** The words for a session, as a pattern. */
export const noun =
  '(?:session|sess|client|conn(?:ection)?|terminal|window|thread|tx|txn|trx|trans?|transaction|会话|事务)';
/** `Session 1`, `txn2`, `client B`. A letter needs a separator, or `sessions` would be a name. */
const longName = String.raw`${noun}(?:[ _#-]*\d+|[ _-]+[a-z])(?![\w'])`;
/** `T1`, `s2`, `con1`. A table can have such a name too. */
const shortName = String.raw`(?:t|s|c|con)\d{1,2}(?![\w'])`;
const ordinals = ['first', 'second', 'third', 'fourth'];
/** `second session`, as a pattern. */
export const ordinalName = String.raw`(?:\d(?:st|nd|rd|th)|${ordinals.join('|')}) (?:session|connection|terminal|client)\b`;
const anyName = String.raw`(?:${longName}|${shortName}|${ordinalName}|(?:session|client|conn|txn|tx)[a-fx-z]\b)`;

/** Words that introduce a part of a report, or follow "session" and "transaction" in a sentence. */
const notNames =
  /^(?:\w+(?:ed|ing|tion)|(?:result|output|note|step|case|example|test|error|log|table|detail|variable|setting|start|end|begin|commit|block|wait)s?\d*|actual|schema|data|sql|query|queries|then|now|next|first|finally|setup|prepare|cleanup|config|version|environment|reproduce|repro|before|after|level|mode|side|status|state|timeout|rollback|is|mysql|mariadb|tidb)$/i;

const introducesCode =
  /^(?:result|output|note|step\d*|case\d*|example|sql|query|then|now|next|expected|actual|error|schema|mysql|mariadb|tidb)$/i;

/** Converts a name such as `Session 1` to a session name in schedule syntax. */
export function sessionName(text: string): string {
  const [, ordinal, kind] = /^(\w+) (session|connection|terminal|client)$/i.exec(text) ?? [];
  const place = Number.parseInt(ordinal ?? '', 10) || ordinals.indexOf(ordinal?.toLowerCase() ?? '') + 1;
  if (place > 0) return `${kind}${place}`;
  return text.replace('会话', 'session').replace('事务', 'txn').replaceAll(/\W+/g, '');
}

const wholeName = new RegExp(`^${anyName}$`, 'i');
const wholeShortName = new RegExp(`^${shortName}$`, 'i');

/** Whether a text is almost certainly a session's name. */
export function isSessionName(text: string): boolean {
  return wholeName.test(text) || /^[A-Z]$/.test(text);
}

export function isShortName(text: string): boolean {
  return wholeShortName.test(text);
}

/**
 * Returns the number in `Step 3`, anywhere in a text. A reference to another step, such as "after step 3", does not
 * count.
 */
export function stepIn(text: string): number | undefined {
  const found = /(?<!\b(?:after|before|until|by|in|at|of|from|as|see|for|like|to) )\bstep[ #:_-]*(\d+)\b/i.exec(text);
  return found === null ? undefined : Number(found[1]);
}

/** Splits off `1.`, `(2)`, `[3]`, `Step 4:`, a bullet or a bare prompt. */
function splitListMarker(text: string): { readonly step: number | undefined; readonly rest: string } {
  const found =
    /^(?:(\d+)[.)]\s+|[([](\d+)[)\]]\s+|step[ #]*(\d+)\s*[.:)-]?\s+|\/\* *step *(\d+) *\*\/\s*|[-*+]\s+|> ?(?=[a-z]))/i.exec(
      text,
    );
  const digits = found?.slice(1).find((part) => part !== undefined);
  return { step: digits === undefined ? undefined : Number(digits), rest: text.slice(found?.[0].length ?? 0) };
}

/** Prompts that name a program or an account: `mysql>`, `MariaDB [db]>`, `root@localhost [test]>`. */
const clientPrompt =
  /^(?:(?:mysql|mariadb|tidb|sql|test|obclient)(?::\d{4,5}|-\d+\.[\w.-]+)?(?:\s*(?:\[[^\]]*\]|\{[^}]*\}|\(+[^)]*\)+)|\s+[\w.-]+@[\w.:()-]+)*|(?:mysql|mariadb|tidb) [a-z]+(?=>)|\(?[\w.-]+@[\w.:-]+\)?(?:\s*\[[^\]]*\])?)\s*>\s*/i;
const labelForms = [
  new RegExp(String.raw`^/\* *(?<name>${anyName})(?<remark>[ ,:.(][^*]*)?\*/\s*`, 'i'),
  /^\/\* *(?<name>\w+)(?: *: *\w+)? *\*\/\s*/,
  new RegExp(String.raw`^(?:mysql|mariadb|tidb)\s*[([](?<name>${longName})[)\]]\s*>\s*`, 'i'),
  new RegExp(String.raw`^[[(](?<name>${anyName})[\])]:?\s*`, 'i'),
  new RegExp(String.raw`^(?:\*\*)?(?<name>${anyName})(?: ?\((?<remark>[^)]*)\))?(?:\*\*)? ?[:：>](?:\*\*)?\s*`, 'i'),
  new RegExp(String.raw`^(?<name>\w+|${noun}[ _-]\w+)(?::|(?: \[[^\]]*\])?>)(?:\s+|$)`, 'i'),
];

export interface Prefix {
  readonly label: string | undefined;
  readonly hasPrompt: boolean;
  readonly step: number | undefined;
  readonly rest: string;
}

/** Splits off what can precede a statement: a list marker, a session's label and a client's prompt. */
export function splitPrefix(text: string): Prefix {
  const marker = splitListMarker(text);
  let { rest, step } = marker;
  let label: string | undefined;
  let hasPrompt = false;
  for (let part = 0; part < 3; part++) {
    const named = labelForms.map((form) => form.exec(rest)).find((found) => found !== null);
    const name = named?.groups?.['name'] ?? '';
    const prompt = clientPrompt.exec(rest);
    if (named === undefined && prompt === null) break;
    if (prompt !== null && !wholeName.test(name)) {
      hasPrompt = true;
      rest = rest.slice(prompt[0].length);
    } else if (named !== undefined && label === undefined && isLabel(name, named[0], rest.slice(named[0].length))) {
      label = wholeName.test(name) ? sessionName(name) : name.replaceAll(/\W+/g, '');
      hasPrompt ||= named[0].trimEnd().endsWith('>');
      step ??= stepIn(named.groups?.['remark'] ?? '');
      rest = rest.slice(named[0].length);
    }
  }
  return { label, hasPrompt, step, rest };
}

/**
 * Whether `name` labels a session. Any word can be a session name, so an unusual word counts only as a prompt
 * (`alice>`) or in front of SQL.
 */
function isLabel(name: string, written: string, rest: string): boolean {
  if (isSessionName(name) || /^(?:setup|finally|always|needs)$/.test(name)) return true;
  if (/>\s*$/.test(written)) return true;
  if (written.startsWith('/*')) return startsSql(rest) || hasTerminator(rest);
  return !introducesCode.test(name) && (startsSql(rest) || clientPrompt.test(rest) || /^\[[a-z ]+\]/.test(rest));
}

const leadIn = '(?:(?:and|then|now|next|finally|first|meanwhile|afterwards|back|again)[ ,]+)*';
/**
 * The words that may precede the session's name in a label, such as `Then, back in the` or `Run this on`. They need a
 * preposition: "now run session 2" is an instruction, not a label.
 */
const place = `(?:${leadIn}(?:(?=.*:$)(?:run|execute) (?:this |the following )?)?(?:in|on|from|using|back to) )?(?:the |a new |new )?`;
const runsThis = ',? (?:runs?|executes?|continues|do|does)(?: this| the following)?(?=:)';
const wholeLabel = new RegExp(
  String.raw`^${place}(${anyName})(?: again| continued)?(?: ?\(([^()]*)\))?(?:[ ,:.-]+step[ #]*\d+)?(?:${runsThis})? ?[:：.]?$`,
  'i',
);
const namedByWord = new RegExp(String.raw`^(${noun})[ _-]+(\w+) ?:?$`, 'i');
/** One clause with the session as its subject or its place: "Session 2 locks the row", "Read the row from session 2". */
const oneClause = new RegExp(
  String.raw`^${leadIn}(?:(?:in |on )?(?:the )?(${longName}|${ordinalName}),?(?: then| now)? ([\w ]+)|([\w ]+) (?:in|on|from|using) (?:the )?(${longName}|${ordinalName})):?$`,
  'i',
);
const anyMention = new RegExp(String.raw`(?<![\w.])(?:${longName}|${ordinalName})`, 'i');
const unnamedSession =
  /\b(?:another|other|new|separate|different|second|both|each|either|one) (?:\w+ )?(?:session|connection|terminal|client|window|shell|one)s?\b|另一个|另外/i;
/**
 * Words that start another clause or describe an outcome. A sentence with such a word does not identify the next
 * block's session.
 */
const outcome =
  /\b(?:and|then|so|but|not|is|was|gets|got|should|will|would|still|while|after|before|until|when|once|blocks|blocked|unblock\w*|waits?|waiting|hangs|resume\w*|return\w*|sees?|fails|holds|has)\b/i;

/**
 * Matches a participle before "in session 2". In "Read the row inserted in session 2", session 2 did the insert, and
 * need not be the session that runs the next block.
 */
const placeOfSomethingElse = / (?:\w+ed|taken|written|made|held|set|done|left|away)$/i;

/** A line without its comment marker, Markdown emphasis, rules and list marker. */
export function undecorated(text: string): { readonly step: number | undefined; readonly rest: string } {
  const bare = text.replaceAll(/\*\*|__|`/g, '').replace(/^[\s#/*=>~-]+/, '');
  let end = bare.length;
  while (end > 0 && /[\s#/*=~-]/.test(bare.charAt(end - 1))) end--;
  return splitListMarker(bare.slice(0, end).replace(/^[[(]([^\])]*)[\])]:?$/, '$1'));
}

export interface Heading {
  readonly session: string;
  readonly step: number | undefined;
  /** Whether the line could also be an ordinary comment, as `-- session alice` and `-- connection lost` could. */
  readonly mayBeComment?: boolean;
  /**
   * Set if the line has words besides the session's name, which are not interpreted: a remark in parentheses or in a
   * comment, or the rest of the sentence that introduces a code block.
   */
  readonly extra?: 'remark' | 'caption' | undefined;
  readonly follows?: Prerequisite | undefined;
}

/** The session that a line names for the statements below it, if the whole line is a label. */
export function headingIn(text: string, isComment: boolean): Heading | undefined {
  if (text.length > 300) return undefined;
  const marker = undecorated(text);
  const { rest } = marker;
  const step = marker.step ?? stepIn(rest);
  const [, name, aside = ''] = wholeLabel.exec(rest) ?? [];
  const extra = /^(?:step\W*\d+)?$/i.test(aside) ? undefined : 'remark';
  if (name !== undefined) return anyMention.test(aside) ? undefined : { session: sessionName(name), step, extra };
  const [, kind, word] = namedByWord.exec(rest) ?? [];
  if (word === undefined || notNames.test(word) || !(isComment || rest.endsWith(':'))) return undefined;
  return { session: sessionName(`${kind}${word}`), step, mayBeComment: !rest.endsWith(':') };
}

/** The session in the caption of a code block: "Session 2 then locks the same row:". */
export function captionIn(text: string): Heading | undefined {
  if (text.length > 300 || !/^#{2,} |:\**$/.test(text)) return undefined;
  const { rest, step } = undecorated(text);
  const timed = timedCaptionIn(rest);
  if (timed !== undefined) return { ...timed, step: step ?? stepIn(rest), extra: 'caption' };
  const [, subject, predicate, action, location] = oneClause.exec(rest) ?? [];
  const [name, words = ''] = [subject ?? location, predicate ?? action];
  if (name === undefined || anyMention.test(words) || outcome.test(words) || unnamedSession.test(words))
    return undefined;
  if (action !== undefined && placeOfSomethingElse.test(action)) return undefined;
  return { session: sessionName(name), step: step ?? stepIn(rest), extra: 'caption' };
}

/** A clause that places a step in time by another session: "once session 1 is open", "after session 2 commits". */
const timeClause = new RegExp(
  String.raw`(?:^${leadIn}|, ?| )(?:(?:right|just|immediately) )?(?:once|after|when|while|as soon as) (?:the )?(${longName}|${ordinalName}) ([a-z ]+?)(?:, ?| (?=(?:in|on|from) )|(?=:?$))`,
  'i',
);
/** The words of such a clause that describe a state, and no step. */
const state =
  /^(?:(?:is|has|remains|stays) )?(?:still )?(?:open|done|finishe[sd]|complete[sd]?|return(?:s|ed)|block(?:s|ed)|wait(?:s|ing)|hangs|idle|running|active|ready)$/i;

/** The session in a caption with a time clause, such as "Once session 1 is open, in session 2:". */
function timedCaptionIn(text: string): Pick<Heading, 'session' | 'follows'> | undefined {
  const [clause, other, words = ''] = timeClause.exec(text) ?? [];
  if (clause === undefined || other === undefined) return undefined;
  const main = text.replace(clause, '').replace(/:?$/, ':');
  const session = (headingIn(main, false) ?? captionIn(main))?.session;
  if (session === undefined) return undefined;
  if (state.test(words)) return { session };
  const verb = /^(?:has )?(commit|roll|begin|insert|update|delete)(?:s|t?e?d)(?: back)?$/i.exec(words)?.[1];
  return verb === undefined
    ? undefined
    : { session, follows: { session: sessionName(other), verb: verb.toLowerCase() } };
}

/** A word and a colon alone on a line, such as `alice:`, or a word alone in a block comment. */
export function wordHeadingIn(text: string): string | undefined {
  const word = /^(?:(\w+):|\/\* *(\w+) *\*\/)$/.exec(text)?.slice(1).join('');
  return word === undefined || notNames.test(word) ? undefined : word;
}

/** Whether a text refers to a session without naming it, as in "in another terminal". */
export function hintsAtSession(text: string): boolean {
  return unnamedSession.test(text) || /\b(?:switch(?:ing)? back|back (?:in|to) the first)\b/i.test(text);
}

const trailingName = new RegExp(
  String.raw`^(?:step *\d+[ ,:.]*)?[[(]?(?:in |on )?(${anyName}|init\b|setup\b)[\])]?(.*)$`,
  'is',
);

export interface TrailingLabel {
  readonly session: string;
  /**
   * The form of the comment. `alone` is only the name, as in `T2`. `remarked` adds a remark, as in `T2, blocks here`.
   * `sentence` continues after the name, as in `T2 goes on`, and may describe a session other than the statement's.
   */
  readonly form: 'alone' | 'remarked' | 'sentence';
  readonly remark: string;
}

/** Parses the session at the start of a statement's trailing comment. */
export function trailingLabelIn(comment: string): TrailingLabel | undefined {
  const [, name, rest = ''] = trailingName.exec(comment) ?? /^([A-Z])((?:[,.:].*)?)$/.exec(comment) ?? [];
  if (name === undefined) return undefined;
  const remark = rest.replace(/^[\s,.:;-]+/, '');
  const isSeparated = /^\s*(?:[,.:;(-]|step\b)/i.test(rest) || reportsWait(remark);
  if (/^(?:init|setup)$/i.test(name) && remark !== '') return undefined;
  return { session: sessionName(name), form: remark === '' ? 'alone' : isSeparated ? 'remarked' : 'sentence', remark };
}

/** Whether a remark states that its statement waited. "Should block" is only an expectation, and does not count. */
export function reportsWait(remark: string): boolean {
  return /^(?:[([] ?)?(?:is |it )?(?:block(?:s|ed|ing)?|wait(?:s|ing)?|hangs?|stuck)(?: here)?[.!]*(?: ?[)\]])?$/i.test(
    remark,
  );
}

const prerequisite = new RegExp(String.raw`\b(?:after|once|when) (${longName})`, 'i');

/** Returns the session that must act first according to a remark, as in "run this after session 2". */
export function prerequisiteIn(remark: string): string | undefined {
  const name = prerequisite.exec(remark)?.[1];
  return name === undefined ? undefined : sessionName(name);
}

/** Whether a line is the header of columns that are drawn with spaces or bars. */
export function isColumnHeader(text: string): boolean {
  const cells = text.replace(/^(?:--|#)\s*/, '').split(/\s{2,}|\t|\|/);
  return cells.filter((cell) => wholeName.test(cell.trim().replace(/:$/, '')) && !isShortName(cell.trim())).length > 1;
}
