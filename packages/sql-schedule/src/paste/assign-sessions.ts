import { hintsAtSession, isShortName, stepIn, trailingLabelIn } from './labels.js';
import { checkCount } from './limits.js';
import { mentionsAnySession, remarkMarker } from './mentions.js';
import { hasResult, isResult, isSession } from './model.js';
import type { Candidate, Ignored, Note, Reported, ReportedResult, Section, Statement, Token } from './model.js';
import type { Reject } from './problems.js';
import { resultInRemark, sourceIn } from './remarks.js';
import {
  changesConnection,
  createdTable,
  endsTransaction,
  fingerprint,
  isPreamble,
  isQuery,
  isTypicalSetup,
  opensTransaction,
  readsOnlyTables,
} from './sql-shape.js';

export interface Assigned {
  readonly candidates: readonly Candidate[];
  readonly ignored: readonly Ignored[];
  readonly warnings: readonly Note[];
  /** The line numbers of output that is not among any statement's `reported` results. */
  readonly unread: readonly number[];
  /** The line numbers of remarks that may state a result. */
  readonly remarks: readonly number[];
  /** The output among the actual results that follows no statement. */
  readonly lone: readonly Reported[];
  readonly expected: readonly ReportedResult[];
}

/**
 * Gives each statement of a pasted bug report its session, its step number and the output that the report shows for it.
 * If the report names no session, all its unlabelled statements run in one.
 */
export function assignSessions(tokens: readonly Token[], reject: Reject): Assigned {
  const assign = (defaultSession: string): Assigner => {
    const assigner = new Assigner(tokens, defaultSession, reject);
    for (const token of tokens) assigner.take(token);
    return assigner;
  };
  const labelled = assign('setup');
  const first = labelled.candidates.find(({ isNamed }) => !isNamed);
  if (first === undefined || labelled.candidates.some(({ session }) => isSession(session))) return labelled;
  const end = labelled.candidates.at(-1)?.line ?? 0;
  const hint = tokens.find((token) => suggestsSessions(token, first.line, end));
  if (hint !== undefined) {
    reject(
      hint.line,
      `this line suggests several sessions, but no statement has a session; write -- session 1 above the first statement of each session, or put "${remarkMarker}" in front of a remark`,
    );
    return labelled;
  }
  const single = assign('session1');
  single.warnings.unshift({ line: first.line, text: 'the report names no session, so it runs as one session' });
  return single;
}

/** Whether a token names a session, or may switch to another one for a statement from `firstLine` to `lastLine`. */
function suggestsSessions(token: Token, firstLine: number, lastLine: number): boolean {
  const refersToSession = (text: string): boolean =>
    mentionsAnySession(text) || (token.line <= lastLine && hintsAtSession(text));
  if (token.type === 'statement') return refersToSession(token.remark);
  if (token.type !== 'text') return token.type === 'heading';
  if (token.kind === 'shell') return token.line > firstLine && token.line < lastLine;
  return (token.kind === 'comment' || token.kind === 'prose') && refersToSession(token.text);
}

const howToName =
  'name its session as the rest of the report does, as in /* t1 */ BEGIN; or with -- session 1 above it';
/**
 * Matches an introduction such as "The final state is:" or "Finally, check the table". Any other word, such as
 * "expected" or a product name, prevents a match, because it may change the meaning.
 */
const finalResult =
  /^\W*(?:(?:the|check) )*(?:final(?:ly)?|afterwards|(?:in|at) the end)(?:[ ,]+(?:check|the|result|state|table|rows|data|is|are|has))*\W*$/i;

const reasons = { comment: 'a comment', remark: 'a remark', prose: 'prose', shell: 'a shell command' };

/**
 * Whether the remark (trailing comment) after a statement may state its result. That holds for a remark with any word,
 * apart from a step number such as "step 3". A remark that is only a number counts if the statement is a SELECT.
 */
function mayBeResult(remark: string, sql: string): boolean {
  const rest = remark.replace(/\bstep\W*\d+/i, '');
  return /\p{L}/u.test(rest) || (/\d/.test(rest) && /^select\b/i.test(sql));
}

/** The context that determines the session of an unlabelled statement. */
type Scope =
  /** `mention` is the number of a line directly above that refers to a session without naming it. */
  | { readonly type: 'setup'; readonly mention?: number | undefined }
  | { readonly type: 'heading'; readonly session: string }
  | { readonly type: 'label'; readonly session: string }
  | { readonly type: 'unknown'; readonly why: string };

type Owner = Pick<Candidate, 'session' | 'remark' | 'isNamed' | 'doubt'>;

class Assigner {
  readonly candidates: (Candidate & { readonly reported: Reported[] })[] = [];
  readonly ignored: Ignored[] = [];
  readonly warnings: Note[] = [];
  readonly unread: number[] = [];
  readonly remarks: number[] = [];
  readonly lone: Reported[] = [];
  readonly expected: ReportedResult[] = [];
  /** Whether output from MySQL is only there for comparison. */
  readonly #isAboutTidb: boolean;
  /** Whether a remark that is only a number may be a step number. */
  readonly #hasBareSteps: boolean;
  /** Whether a caption says that the output below it is not what the reporter saw on the faulty server. */
  #isReference = false;
  /** Each session's last statement, by its name in lower case. */
  readonly #latest = new Map<string, Assigner['candidates'][number]>();
  /** Names such as `t1` that this report uses for tables, and never as a heading above transaction control. */
  readonly #tableNames: ReadonlySet<string>;
  /** The first spelling of each session name, keyed by the name in lower case. */
  readonly #spellings = new Map<string, string>();
  /** The session of the statements above the first label. */
  readonly #defaultSession: string;
  readonly #reject: Reject;
  #scope: Scope = { type: 'setup' };
  #section: Section = 'steps';
  /** The line at which the first results or version section after the steps starts. */
  #endOfSteps: number | undefined;
  #hasSteps = false;
  #block = 0;
  #headingsInBlock = 0;
  #isFenced = false;
  #isBelowHeading = false;
  #step: number | undefined;
  /** Whether output that names no session can be attributed to the statement above it. */
  #canTakeOutput = false;
  /** The comments and prose since the last statement. */
  #introduction: string[] = [];
  /** The sessions that are in a transaction. */
  readonly #inTransaction = new Set<string>();
  /** Whether a statement may have made one connection behave differently from another. */
  #hasConnectionState = false;
  /** The queries so far, normalized by `fingerprint` so that case and white space do not matter. */
  readonly #queries = new Set<string>();

  constructor(tokens: readonly Token[], defaultSession: string, reject: Reject) {
    this.#defaultSession = defaultSession;
    this.#reject = reject;
    const names = new Set(
      tokens.flatMap((token) => (token.type === 'statement' ? (createdTable(token.sql) ?? []) : [])),
    );
    for (const [at, token] of tokens.entries()) {
      const next = tokens[at + (tokens[at + 1]?.type === 'boundary' ? 2 : 1)];
      if (token.type === 'heading' && next?.type === 'statement' && (isPreamble(next.sql) || endsTransaction(next.sql)))
        names.delete(token.session.toLowerCase());
    }
    this.#tableNames = names;
    this.#isAboutTidb = tokens.some((token) => token.type === 'text' && /\btidb\b|see instead/i.test(token.text));
    this.#hasBareSteps = tokens.some(
      (token) => token.type === 'statement' && /^\W?\d+\W?$/.test(token.remark) && !isQuery(token.sql),
    );
  }

  take(token: Token): void {
    switch (token.type) {
      case 'statement':
        return this.#statement(token);
      case 'heading':
        return this.#heading(token);
      case 'step':
        this.#step = token.step;
        return;
      case 'section':
        if (token.section !== 'steps' && this.#hasSteps) this.#endOfSteps ??= token.line;
        this.#section = token.section;
        this.#isReference = false;
        this.#block++;
        this.#canTakeOutput = false;
        return this.#endScope(`it is under a new heading (line ${token.line})`);
      case 'boundary':
        return this.#boundary(token.kind);
      case 'text':
        return this.#text(token);
      case 'output':
        return this.#output(this.#reported(token.result, token.line), token.session);
      case 'ignored':
        this.ignored.push(token);
    }
  }

  #heading({ line, session, step, follows }: Token & { readonly type: 'heading' }): void {
    this.#canTakeOutput = false;
    if (
      follows !== undefined &&
      this.#latest.get(follows.session.toLowerCase())?.sql.toLowerCase().startsWith(follows.verb) !== true
    )
      this.#reject(
        line,
        `this line describes a step of ${follows.session} that is not its last statement; write that step as SQL above this line`,
      );
    if (isShortName(session) && this.#tableNames.has(session.toLowerCase())) {
      this.ignored.push({ line, until: line, reason: 'the name of a table' });
      this.#endScope(`line ${line} may name a table or a session`);
      return;
    }
    this.#scope = { type: 'heading', session };
    this.#step = step ?? (this.#isBelowStatement() ? undefined : this.#step);
    this.#isBelowHeading = true;
    // In a results section, output under a session's label could belong to any step of that session. It can be
    // attributed only if the session's last statement is waiting.
    const isWaiting = this.#latest.get(session.toLowerCase())?.reported[0]?.type === 'waits';
    this.#canTakeOutput = this.#section === 'steps' || isWaiting;
    if (this.#isFenced) this.#headingsInBlock++;
  }

  /**
   * Whether the previous statement has the current step number. If not, the number is unused and carries over to the
   * statements under the new heading.
   */
  #isBelowStatement(): boolean {
    return this.candidates.at(-1)?.step === this.#step;
  }

  #boundary(kind: 'open' | 'close' | 'table'): void {
    this.#block++;
    this.#isFenced = kind === 'open';
    // A heading above a block, or alone in it, also covers later blocks. Labels inside a block apply only to that
    // block.
    if (kind === 'table') this.#endScope('it follows a table');
    else if (kind === 'close' && (this.#scope.type === 'label' || this.#headingsInBlock > 1))
      this.#endScope('the block above it has ended');
    this.#headingsInBlock = 0;
  }

  #text({ line, kind, text }: Token & { readonly type: 'text' }): void {
    if (kind === 'skipped') return;
    this.ignored.push({ line, until: line, reason: reasons[kind] });
    if (kind === 'remark') return;
    this.#introduction.push(text);
    const source = sourceIn(text);
    if (source === 'seen') this.#isReference = false;
    else if (source === 'mysql') this.#isReference ||= this.#isAboutTidb;
    else if (source === 'wish') this.#isReference ||= this.#section === 'actual';
    if (kind !== 'comment' && !/^(?:\w+ )?(?:output|result|returns|got)s?(?: is)?:?$/i.test(text))
      this.#canTakeOutput = false;
    if (/\b(?:expect|should)/i.test(text)) this.#canTakeOutput = false;
    if (this.#scope.type === 'setup') {
      const isIntroduction = kind === 'comment' || /^#|:$/.test(text);
      this.#scope = { type: 'setup', mention: isIntroduction && hintsAtSession(text) ? line : undefined };
    } else if (kind === 'shell' && !this.#isBelowHeading) this.#endScope(`line ${line} may open another connection`);
    else if (hintsAtSession(text)) this.#endScope(`line ${line} mentions another session`);
  }

  #endScope(why: string): void {
    if (this.#scope.type !== 'setup') this.#scope = { type: 'unknown', why };
  }

  #statement(statement: Statement): void {
    const { line, until, sql } = statement;
    const { session: written, remark, isNamed, doubt } = this.#sessionOf(statement);
    const key = written.toLowerCase();
    const session = key === 'setup' ? key : (this.#spellings.get(key) ?? written);
    this.#spellings.set(key, session);
    checkCount('sessions', this.#spellings.size - Number(this.#spellings.has('setup')), line);
    const ownStep = statement.step ?? stepIn(statement.remark);
    if (ownStep !== undefined) this.#step = undefined;
    const remarked = resultInRemark(remark, sql, this.#hasBareSteps);
    const result = this.#section === 'expected' || this.#isReference ? undefined : remarked;
    // The remark at the end of a line describes the line's last statement.
    const previous = this.candidates.at(-1);
    if (result !== undefined && previous?.until === line && previous.session === session) previous.reported.pop();
    if (remarked === undefined && isSession(session) && this.#section !== 'expected' && mayBeResult(remark, sql))
      this.remarks.push(until);
    const candidate: Assigner['candidates'][number] = {
      line,
      until,
      session,
      sql,
      remark: isNamed && remark === '' ? '' : statement.remark,
      step: ownStep ?? this.#step,
      reported: result === undefined ? [] : [this.#reported(result, until)],
      section: this.#section,
      block: this.#block,
      isNamed,
      doubt:
        this.#endOfSteps === undefined || isResult(this.#section)
          ? doubt
          : `the steps end at line ${this.#endOfSteps}; move this statement above that line, or delete it`,
    };
    this.candidates.push(candidate);
    this.#hasSteps ||= this.#section === 'steps' && isSession(session);
    this.#isBelowHeading = false;
    this.#canTakeOutput = true;
    this.#introduction = [];
    this.#latest.set(key, candidate);
    if (/^select\b/i.test(sql)) this.#queries.add(fingerprint(sql));
    if (opensTransaction(sql)) this.#inTransaction.add(session);
    else if (endsTransaction(sql) && !/\bchain\b/i.test(sql)) this.#inTransaction.delete(session);
    this.#hasConnectionState ||= changesConnection(sql) || /^(?:set|use)\b/i.test(sql);
  }

  /**
   * Picks a session for an unlabelled query, if every session would get the same rows and its position is unambiguous.
   * The query must directly follow the steps, or be introduced as their final result.
   */
  #anySessionFor({ line, sql }: Statement): string | undefined {
    const last = this.candidates.at(-1);
    if (last === undefined || last.doubt !== undefined || !isSession(last.session)) return undefined;
    const isInPlace =
      this.#introduction.length === 0
        ? last.block === this.#block
        : this.#introduction.every((text) => finalResult.test(text));
    const isSameEverywhere = this.#inTransaction.size === 0 && !this.#hasConnectionState && readsOnlyTables(sql);
    // A query with the same text as an earlier step may be a quotation of that step, and not a new step.
    if (this.#section !== 'steps' || !isInPlace || !isSameEverywhere || this.#queries.has(fingerprint(sql)))
      return undefined;
    this.warnings.push({ line, text: `names no session; no transaction is open, so it runs in ${last.session}` });
    return last.session;
  }

  #sessionOf(statement: Statement): Owner {
    const { line, until, label, remark, hasPrompt = false } = statement;
    const scope = this.#scope;
    const current = 'session' in scope ? scope.session.toLowerCase() : undefined;
    if (label !== undefined) {
      if (!isSession(label)) this.#endScope(`it follows a ${label}: line`);
      else if (scope.type !== 'heading' || this.#isBelowHeading) this.#scope = { type: 'label', session: label };
      // mysqltest's `disconnect` names a connection without switching to it.
      else if (current !== label.toLowerCase() && statement.sql !== 'exit')
        this.#endScope(`it may belong to ${scope.session} or to ${label} (line ${line})`);
      return { session: label, remark, isNamed: true, doubt: undefined };
    }
    const trailing = this.#trailingLabel(statement);
    if (
      trailing !== undefined &&
      (current === undefined || trailing.form === 'alone' || trailing.session.toLowerCase() === current)
    ) {
      if (trailing.form === 'sentence' && current === undefined)
        this.#reject(
          until,
          `"${remark}" may name this statement's session or describe another one; start the comment with the session and a comma, as in -- T1, …`,
        );
      if (trailing.session.toLowerCase() !== current && trailing.session.toLowerCase() !== 'setup')
        this.#scope = { type: 'unknown', why: 'the statements above it name theirs in a comment at the end' };
      return { session: trailing.session, remark: trailing.remark, isNamed: true, doubt: undefined };
    }
    const unknown = (why: string): Owner => ({
      session: '',
      remark,
      isNamed: false,
      doubt: `this statement has no session, because ${why}; ${howToName}`,
    });
    if (scope.type === 'unknown') {
      const session = this.#anySessionFor(statement);
      return session === undefined ? unknown(scope.why) : { session, remark, isNamed: false, doubt: undefined };
    }
    if (scope.type === 'setup' && scope.mention !== undefined && !isTypicalSetup(statement.sql))
      return unknown(`line ${scope.mention} mentions a session without naming it clearly`);
    if (scope.type === 'setup') return { session: this.#defaultSession, remark, isNamed: false, doubt: undefined };
    if (trailing?.form === 'remarked' && !/^(?:is )?(?:unblock|resum|return|continu)/i.test(trailing.remark))
      return unknown(`it is below ${scope.session} but its comment names ${trailing.session}`);
    if (scope.type === 'label' && hasPrompt) return unknown('its prompt names only a program');
    return { session: scope.session, remark, isNamed: this.#isBelowHeading, doubt: undefined };
  }

  #trailingLabel({ sql, remark }: Statement): ReturnType<typeof trailingLabelIn> {
    const trailing = trailingLabelIn(remark);
    if (trailing === undefined) return undefined;
    const name = trailing.session.toLowerCase();
    // `create table t1 …; -- t1` and `insert …; -- t1 has two rows` are about the table.
    const isAboutTable =
      this.#scope.type === 'setup' &&
      this.#tableNames.has(name) &&
      (trailing.form === 'sentence' || createdTable(sql) === name);
    const isValue = name.length === 1 && 'session' in this.#scope;
    return isAboutTable || isValue ? undefined : trailing;
  }

  #reported(result: ReportedResult, line: number): Reported {
    return { ...result, line, ...(this.#section === 'actual' && { isActual: true }) };
  }

  #output(reported: Reported, session: string | undefined): void {
    const heading = this.#isBelowHeading && this.#scope.type === 'heading' ? this.#scope.session : undefined;
    const name = session ?? heading;
    const last = name === undefined ? this.candidates.at(-1) : this.#latest.get(name.toLowerCase());
    const owner = session !== undefined || this.#canTakeOutput ? last : undefined;
    const { line } = reported;
    // Output that is separated from a quoted statement belongs to it, and that statement runs only in a single session.
    const followsQuotation = last?.section === 'actual' && !hasResult(last) && this.#defaultSession === 'setup';
    if (this.#section === 'expected' || this.#isReference) {
      this.ignored.push({ line, until: line, reason: 'output that the reporter expected' });
      this.expected.push(reported);
    } else if (owner?.reported.every(({ type }) => type === 'waits' && reported.type !== 'waits') === true)
      owner.reported.push(reported);
    else if (
      owner !== undefined &&
      hasResult(owner) &&
      owner.reported[0]?.line === owner.until &&
      owner.remark !== '' &&
      reported.type !== 'waits'
    )
      // The client's own output is more exact than a remark.
      owner.reported[0] = reported;
    else if (this.#section === 'actual' && name === undefined && !followsQuotation && reported.type !== 'waits')
      this.lone.push(reported);
    else {
      this.ignored.push({ line, until: line, reason: 'output that does not directly follow its statement' });
      this.unread.push(line);
    }
  }
}
