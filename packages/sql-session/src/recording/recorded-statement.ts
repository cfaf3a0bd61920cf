import type { SqlValue } from '../sql/connection.js';
import { masked, secretPlaceholders } from '../sql/secret-patterns.js';
import type { Secrets } from '../sql/secrets.js';
import { recordValue } from './recorded-value.js';
import type { RecordedResponse } from './recording.js';

type RecordedStatement = Pick<RecordedResponse, 'ask' | 'parameters'>;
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

/**
 * Matches a statement against the recorded one, in which each mask (the `***` that replaced a secret) matches any text.
 * Returns the text that each mask matched, or undefined if the statements differ.
 */
export function hiddenTexts(
  recorded: RecordedStatement,
  statement: string,
  parameters: readonly SqlValue[] | undefined,
  neutralize: Neutralize,
): string[] | undefined {
  if (recorded.parameters?.length !== parameters?.length) return undefined;
  const matches = [
    matchMasked(recorded.ask, neutralize(statement)),
    ...(parameters ?? []).map((value, at) => {
      const [wanted, given] = [recorded.parameters![at], recordValue(value, neutralize)];
      if (typeof wanted === 'string' && typeof given === 'string') return matchMasked(wanted, given);
      return wanted === masked || JSON.stringify(wanted) === JSON.stringify(given) ? [] : undefined;
    }),
  ];
  return matches.every((texts) => texts !== undefined) ? matches.flat() : undefined;
}

function matchMasked(recorded: string, text: string): string[] | undefined {
  const [first = '', ...parts] = recorded.split(masked);
  const last = parts.pop();
  if (last === undefined) return recorded === text ? [] : undefined;
  if (!text.startsWith(first)) return undefined;
  const hidden: string[] = [];
  let from = first.length;
  for (const part of parts) {
    const at = text.indexOf(part, from);
    if (at < 0) return undefined;
    hidden.push(text.slice(from, at));
    from = at + part.length;
  }
  const end = text.length - last.length;
  return end >= from && text.endsWith(last) ? [...hidden, text.slice(from, end)] : undefined;
}

/** Returns the placeholder for a secret in a recorded result. Equal secrets have equal numbers. */
export function numberedMask(number: number): string {
  return `${masked}(${number})`;
}

/** Restores the secrets in a recorded result. A mask whose secret is not known stays. */
export function unmask(text: string, secrets: ReadonlyMap<number, string>): string {
  return text.replaceAll(/\*{3}\((\d+)\)/g, (mask, number: string) => secrets.get(Number(number)) ?? mask);
}
