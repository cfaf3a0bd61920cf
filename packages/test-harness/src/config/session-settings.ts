import { describeValue } from '@tikv-client/sql-schedule/internal';
import type { SessionSettings } from '@tikv-client/sql-schedule/internal';
import { textParsedBy } from './setting.js';

const levels = ['READ UNCOMMITTED', 'READ COMMITTED', 'REPEATABLE READ', 'SERIALIZABLE'] as const;

/** Validates a list of settings, and keeps it as text so that a configuration prints as it was written. */
export const sessionSettings = textParsedBy((text) => {
  parseSessionSettings(text);
  return text;
});

/** Parses a list such as `isolation=read-committed,sql_mode=ANSI,NO_ZERO_DATE`. Throws TypeError. */
function parseSessionSettings(text: string): SessionSettings {
  let parsed: SessionSettings = {};
  // A comma ends a value only before the next name, and never inside quotes.
  for (const part of text.split(/,(?=\s*\w+\s*=(?:[^']*'[^']*')*[^']*$)/)) {
    const [, name, , value = ''] = /^([a-z]\w*)\s*=\s*('?)([^'\\\n]*)\2$/i.exec(part.trim()) ?? [];
    if (name === undefined)
      throw new TypeError(`must be a list such as isolation=read-committed,tidb_txn_mode=optimistic, got ${part}`);
    if (/^(?:tx_|transaction_)?isolation$/i.test(name)) {
      const isolation = levels.find((level) => level === value.toUpperCase().replace(/[-_]/, ' '));
      if (isolation === undefined)
        throw new TypeError(
          `${name} must be read-uncommitted, read-committed, repeatable-read or serializable, got ${value}`,
        );
      parsed = { ...parsed, isolation };
    } else {
      const literal = /^(?:\w+|-?[\d.]+)$/.test(value) ? value : describeValue(value);
      parsed = { ...parsed, settings: { ...parsed.settings, [name]: literal } };
    }
  }
  return parsed;
}

/** The settings of `--target-set` and `--against-set`. */
export function settingsOfSides(values: Readonly<Record<string, unknown>>): [SessionSettings, SessionSettings] {
  const parse = (text: unknown): SessionSettings => (typeof text === 'string' ? parseSessionSettings(text) : {});
  return [parse(values['run.targetSet']), parse(values['run.againstSet'])];
}
