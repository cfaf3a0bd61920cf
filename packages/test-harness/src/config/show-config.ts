import { maskAddress, masked, maskSecrets } from '@tikv-client/sql-session/internal';
import { stringify } from 'smol-toml';
import type { ResolvedConfig } from './resolve-config.js';
import { longFlag } from './resolve-config.js';
import type { Settings } from './setting.js';

/** Lists each setting that has a value, with its source. Secrets and passwords in addresses are masked. */
export function describeConfig<Rows extends Settings>(rows: Rows, { written }: ResolvedConfig<Rows>): string[] {
  const lines = [...written].map(([key, { value, source }]): readonly [string, string] => [
    `${key} = ${rows[key]?.secret === true ? masked : JSON.stringify(withPassword(key, value, `:${masked}`))}`,
    source === 'environment' ? (rows[key]?.variable ?? source) : source,
  ]);
  const width = Math.max(0, ...lines.map(([setting]) => setting.length));
  return lines.map(([setting, source]) => `${setting.padEnd(width)}  # ${source}`);
}

/**
 * Returns a setting's value without secrets. In an address, `instead` replaces the password and the colon before it.
 */
export function withPassword(key: string, value: unknown, instead: string): unknown {
  if (typeof value !== 'string') return value;
  if (key === 'target' || key === 'run.against' || key === 'server.host') return maskAddress(value, instead);
  return maskSecrets(value).replaceAll(`:${masked}@`, `${instead}@`);
}

/**
 * Generates a configuration file without secrets. A setting with no value is commented out in TOML and omitted in JSON.
 */
export function generateConfig<Rows extends Settings>(
  rows: Rows,
  { written }: ResolvedConfig<Rows>,
  format: 'toml' | 'json',
): string {
  const shown = Object.entries(rows).filter(([, { secret }]) => secret !== true);
  if (format === 'json') {
    const tables: Record<string, unknown> = {};
    for (const [key] of shown) {
      const value = withPassword(key, written.get(key)?.value, '');
      const [table, name] = split(key);
      if (value === undefined) continue;
      if (table === '') tables[name] = value;
      else tables[table] = { ...(tables[table] as object | undefined), [name]: value };
    }
    return `${JSON.stringify(tables, undefined, 2)}\n`;
  }
  const lines: string[] = [];
  let current = '';
  for (const [key, row] of shown) {
    const [table, name] = split(key);
    if (table !== current) lines.push('', `[${table}]`);
    current = table;
    const variable = row.variable === undefined ? '' : `, ${row.variable}`;
    // A --no-… flag sets its key to false.
    const when = row.flag.startsWith('--no-') ? 'false: ' : '';
    lines.push(`# ${when}${row.about} (${longFlag(row)}${variable})`);
    const value = withPassword(key, written.get(key)?.value, '');
    lines.push(value === undefined ? `# ${name} =` : stringify({ [name]: value }).trim());
  }
  return `${lines.join('\n').trim()}\n`;
}

function split(key: string): readonly [table: string, name: string] {
  const [first = '', second] = key.split('.');
  return second === undefined ? ['', first] : [first, second];
}
