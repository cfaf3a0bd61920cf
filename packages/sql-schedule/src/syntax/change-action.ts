import type { SchemaState } from '@tikv-client/sql-session';
import { changedTableOf, schemaStates } from '@tikv-client/sql-session/internal';

/** What a line does with its session's schema change. A `hold` with SQL starts the change. */
export type ChangeAction =
  | {
      readonly type: 'hold';
      /** The state to advance to. Undefined means the next step. */
      readonly state: SchemaState | undefined;
      /** The sessions that begin a transaction one step earlier. */
      readonly previous: readonly string[];
    }
  | { readonly type: 'cancel' | 'finish' };

const holdForm = '[hold], [hold in write only] or [hold in write only, B on the previous schema]';

/** Parses the text between a line's brackets, if it concerns a schema change. Throws SyntaxError. */
export function parseChangeAction(text: string, sql: string): ChangeAction | undefined {
  if (text === 'cancel' || text === 'finish') {
    if (sql !== '') throw new SyntaxError(`[${text}] takes no statement`);
    return { type: text };
  }
  if (!/^hold\b/.test(text)) return undefined;
  const match = /^hold(?: in ([a-z -]+))?(?:, *(\w+(?: and \w+)*) on the previous schema)?$/.exec(text);
  if (match === null) throw new SyntaxError(`[${text}] is not valid; write ${holdForm}`);
  const [, name, sessions] = match;
  const state = schemaStates.find((one) => one === name);
  if (name !== undefined && state === undefined)
    throw new SyntaxError(`unknown state "${name}"; the states are ${schemaStates.join(', ')}`);
  if (sql !== '' && changedTableOf(sql) === undefined)
    throw new SyntaxError('only ALTER TABLE, CREATE INDEX and DROP INDEX can be held');
  return { type: 'hold', state, previous: sessions?.split(' and ') ?? [] };
}

/** Writes a `hold` with its brackets. */
export function describeHold(state: string | undefined, previous: readonly string[]): string {
  const sessions = previous.length === 0 ? '' : `, ${previous.join(' and ')} on the previous schema`;
  return `[hold${state === undefined ? '' : ` in ${state}`}${sessions}]`;
}

interface SessionLine {
  readonly session: string;
  readonly sql?: string;
  readonly change?: ChangeAction | undefined;
}

/** Tracks which sessions hold a change, line by line, and returns what is wrong with a line, if anything. */
export function misplacedLine({ session, sql = '', change }: SessionLine, holding: Set<string>): string | undefined {
  const starts = change?.type === 'hold' && sql !== '';
  if (holding.has(session) && (change === undefined || starts))
    return `${session} is still running its schema change; end it with "${session}: [finish]", or use another session`;
  if (change === undefined) return undefined;
  if (!starts && !holding.has(session))
    return `${session} holds no schema change; start one with "${session}: [hold] ALTER TABLE …"`;
  if (change.type === 'finish') holding.delete(session);
  else holding.add(session);
  const busy = change.type === 'hold' ? change.previous.find((name) => holding.has(name)) : undefined;
  return busy && `${busy} is running a schema change, so it cannot use the previous schema`;
}

/** Tracks the sessions on the previous schema, line by line. Describes one whose transaction would block this line. */
export function blockingSession({ session, sql, change }: SessionLine, open: Set<string>): string | undefined {
  // A line without SQL is a connection event, or the result of a blocked statement.
  if (change === undefined && (sql === undefined || /\b(?:COMMIT|ROLLBACK|BEGIN|START)\b/i.test(sql)))
    open.delete(session);
  if (change === undefined || change.type === 'cancel') return undefined;
  const previous = change.type === 'hold' ? change.previous : [];
  const blocker = [...open].find((name) => !previous.includes(name));
  if (blocker !== undefined && sql === '')
    return `${blocker}'s transaction on the previous schema would block the change; add "${blocker}: COMMIT" above this line`;
  for (const name of previous) open.add(name);
  return undefined;
}
