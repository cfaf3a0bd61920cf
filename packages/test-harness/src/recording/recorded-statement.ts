import type { SqlValue } from '../sql/connection.js';
import { masked, secretPlaceholders } from '../sql/secret-patterns.js';
import type { Secrets } from '../sql/secrets.js';
import { recordValue } from './recorded-value.js';
import type { RecordedAnswer } from './recording.js';

type RecordedStatement = Pick<RecordedAnswer, 'ask' | 'parameters'>;
/** Replaces what differs between runs, such as schema names. */
type Neutralize = (text: string) => string;

/** A statement as a recording stores it, with its secrets masked. It adds those secrets to `secrets`. */
export function recordStatement(
  statement: string,
  parameters: readonly SqlValue[] | undefined,
  neutralize: Neutralize,
  secrets: Secrets,
): RecordedStatement {
  const text = (value: string): string => secrets.mask(neutralize(value));
  secrets.learn(statement);
  if (parameters === undefined) return { ask: text(statement) };
  const hidden = secretPlaceholders(statement);
  return {
    ask: text(statement),
    parameters: parameters.map((value, at) => (hidden.has(at) ? masked : recordValue(value, text))),
  };
}

/** Whether a statement is the recorded one. A masked secret matches any text. */
export function matchesRecorded(
  recorded: RecordedStatement,
  statement: string,
  parameters: readonly SqlValue[] | undefined,
  neutralize: Neutralize,
): boolean {
  if (!matchesMasked(recorded.ask, neutralize(statement))) return false;
  if (recorded.parameters?.length !== parameters?.length) return false;
  return (parameters ?? []).every((value, at) => {
    const [wanted, given] = [recorded.parameters![at], recordValue(value, neutralize)];
    if (wanted === masked) return true;
    return typeof wanted === 'string' && typeof given === 'string'
      ? matchesMasked(wanted, given)
      : JSON.stringify(wanted) === JSON.stringify(given);
  });
}

function matchesMasked(recorded: string, text: string): boolean {
  const [first = '', ...parts] = recorded.split(masked);
  const last = parts.pop();
  if (last === undefined) return recorded === text;
  if (!text.startsWith(first)) return false;
  let from = first.length;
  for (const part of parts) {
    const at = text.indexOf(part, from);
    if (at < 0) return false;
    from = at + part.length;
  }
  return text.length - last.length >= from && text.endsWith(last);
}
