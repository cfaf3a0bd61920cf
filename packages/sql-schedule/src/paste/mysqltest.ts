// The commands of mysqltest, the test language of MySQL and MariaDB.
import { ScheduleSyntaxError } from '../syntax/parse-schedule.js';
import { startsSql } from './sql-shape.js';

export type Directive =
  /** `connect` and `connection`: the statements below run on this connection. */
  | { readonly type: 'switch'; readonly session: string }
  | { readonly type: 'disconnect'; readonly session: string }
  /** `send` and `eval`. The SQL is empty if it is on the next line. */
  | { readonly type: 'sql'; readonly sql: string }
  | { readonly type: 'error'; readonly code: number }
  | { readonly type: 'delimiter'; readonly delimiter: string }
  | { readonly type: 'ignored'; readonly reason: string; readonly mayBeResult?: boolean; readonly isReap?: boolean };

const errorCodes: Readonly<Record<string, number>> = {
  ER_CHECKREAD: 1020,
  ER_DUP_ENTRY: 1062,
  ER_NO_SUCH_TABLE: 1146,
  ER_LOCK_WAIT_TIMEOUT: 1205,
  ER_LOCK_DEADLOCK: 1213,
  ER_QUERY_INTERRUPTED: 1317,
  ER_TABLE_DEF_CHANGED: 1412,
  ER_LOCK_NOWAIT: 3572,
};
const formatting = /^(?:echo|sorted_result|replace_\w+|(?:dis|en)able_\w+|(?:vertical|horizontal)_results)$/;
const scripting =
  /^(?:let|inc|dec|if|while|exec|system|perl|die|skip|exit|change_user|reset_connection|shutdown_server|(?:write|append|remove|copy)_file)$/;
const harmlessInclude = /\b(?:have_\w+|not_\w+|count_sessions|wait_until_\w+|wait_condition)\.inc/;

/** Whether a line is certainly a mysqltest command. `-- connection 1`, with a space, is an ordinary comment. */
export function isDirective(text: string): boolean {
  return /^(?:(?:--\s*)?connect\s*(?:\(\s*\w+\s*,|\s\w+\s*,\s*(?:localhost|127\.))|--connection [a-z]\w*;?$|connection \w+;|--(?:send|reap)\b|reap;|--source )/i.test(
    text,
  );
}

/** Reads a trimmed line of a mysqltest script. Returns undefined for SQL and comments, and rejects scripting. */
export function directiveIn(text: string, line: number): Directive | undefined {
  const [, dashes, word = '', tail = ''] = /^(--\s*)?([a-z_]+)\b\s*(.*)$/is.exec(text) ?? [];
  const command = word.toLowerCase();
  const argument = tail.replace(/;\s*(?:#.*)?$/, '').trim();
  const unsupported = (): never => {
    throw new ScheduleSyntaxError(
      line,
      `the mysqltest command "${text}" is not supported; write plain SQL or delete it`,
    );
  };
  // With a space after the dashes, the line may be an English comment. Without dashes, it may be a sentence.
  const isSpaced = dashes !== undefined && dashes !== '--';
  const hasCommandArgument =
    /^(?:$|[($\d]|\S+\.inc$|\w+ ?, ?(?:localhost|127\.))/.test(argument) || startsSql(argument);
  const isOneWord = word === command && /^\S+$/.test(argument);
  const isTerminated = dashes === undefined && argument !== tail.trim();
  if (dashes !== '--' && !hasCommandArgument && !isOneWord && !isTerminated && !(isSpaced && formatting.test(command)))
    return undefined;
  if (dashes === undefined && !isTerminated && /^[A-Z][a-z]/.test(word) && !startsSql(argument)) return undefined;
  if (command === 'connect' || command === 'connection' || command === 'disconnect') {
    const session = (command === 'connect' ? /^\(?\s*(\w+)\s*,/ : /^(\w+)$/).exec(argument)?.[1];
    if (session === undefined) return isSpaced ? undefined : unsupported();
    const user = argument.split(',')[2]?.trim() ?? '';
    if (!/^(?:root)?\)?$/.test(user))
      throw new ScheduleSyntaxError(line, `all sessions log in as the user of --target; replace ${user} with root`);
    return { type: command === 'disconnect' ? 'disconnect' : 'switch', session };
  }
  if (command === 'send' || command === 'eval' || command === 'send_eval') {
    if (command !== 'send' && tail.includes('$')) return unsupported();
    return { type: 'sql', sql: dashes === undefined && argument !== '' ? tail : argument === '' ? '' : `${argument};` };
  }
  if (command === 'error' && /^(?:\d+|ER_\w+|S\w{5})(?:\s*,\s*\w+)*$/.test(argument)) {
    const code = errorCodes[argument] ?? Number(argument);
    return code > 0
      ? { type: 'error', code }
      : { type: 'ignored', reason: 'mysqltest: an error without one known number', mayBeResult: true };
  }
  if (command === 'delimiter')
    return { type: 'delimiter', delimiter: argument.replace(/(?<=.)(?:\||\/\/|\$\$)$/, '') || ';' };
  if (command === 'reap')
    return { type: 'ignored', reason: 'mysqltest: the harness collects results when they arrive', isReap: true };
  if (/^(?:real_)?sleep$/.test(command) || (command === 'let' && argument.startsWith('$wait_')))
    return { type: 'ignored', reason: 'mysqltest: the harness detects waits itself' };
  if (formatting.test(command)) return { type: 'ignored', reason: 'mysqltest: affects only the output' };
  if (command === 'source')
    return harmlessInclude.test(argument) ? { type: 'ignored', reason: 'mysqltest: a check or a wait' } : unsupported();
  return scripting.test(command) && !isSpaced ? unsupported() : undefined;
}
