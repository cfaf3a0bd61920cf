import { parseBoolean } from '@tikv-client/runtime/internal';
import type { z } from 'zod';
import { SettingsError } from './settings-error.js';
import type { Setting, Settings, Values } from './setting.js';

/** The sources of values, in order of precedence. */
export const sources = ['flag', 'environment', 'file', 'default'] as const;
export type Source = (typeof sources)[number];

/** The unparsed values of each source. */
export interface Given {
  /** The flags' values, by the key of their setting. */
  readonly flags: Readonly<Record<string, unknown>>;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** The configuration file, as nested tables. */
  readonly file?: { readonly name: string; readonly content: unknown } | undefined;
}

export interface ResolvedConfig<Rows extends Settings> {
  readonly values: Values<Rows>;
  /** Each unparsed value and its source. Settings with no value and no default are absent. */
  readonly written: ReadonlyMap<string, { readonly value: unknown; readonly source: Source }>;
}

/**
 * Takes each setting from the first source that has it, even if that value equals the default. `known` lists every key
 * that the file may contain. Throws SettingsError with all problems.
 */
export function resolveConfig<const Rows extends Settings>(
  rows: Rows,
  given: Given,
  known: Settings = rows,
): ResolvedConfig<Rows> {
  const problems: string[] = [];
  const inFile = given.file === undefined ? {} : flatten(given.file.content, given.file.name, known, problems);
  const written = new Map<string, { readonly value: unknown; readonly source: Source }>();
  const values: Record<string, unknown> = {};
  for (const [key, row] of Object.entries(rows)) {
    const found = firstOf(key, row, given, inFile);
    if (found === undefined) continue;
    written.set(key, found);
    const parsed = parseValue(row.schema, found.value);
    if (parsed.success) values[key] = parsed.data;
    else {
      const why = parsed.error.issues.map(({ message }) => message).join('; ');
      problems.push(
        `${nameIn(found.source, key, row, given.file?.name)}: ${row.secret === true ? 'invalid value' : why}`,
      );
    }
  }
  if (problems.length > 0) throw new SettingsError(problems);
  return { values: values as Values<Rows>, written };
}

/** The types that text can represent. Each conversion returns undefined for text that is not of its type. */
const conversions: readonly ((text: string) => unknown)[] = [
  (text) => (text.trim() !== '' && Math.abs(Number(text)) <= Number.MAX_SAFE_INTEGER ? Number(text) : undefined),
  (text) => (/^-?\d+$/.test(text) ? BigInt(text) : undefined),
  parseBoolean,
];

/** Flags and variables are text, which is converted if a module's schema, such as `z.number()`, needs another type. */
function parseValue(schema: z.ZodType, value: unknown): z.ZodSafeParseResult<unknown> {
  const hasRightType = ({ error }: z.ZodSafeParseResult<unknown>): boolean =>
    error?.issues.some(({ code }) => /^invalid_(?:type|union|value|literal)$/.test(code)) !== true;
  const asWritten = schema.safeParse(value);
  if (hasRightType(asWritten)) return asWritten;
  const results = conversions.map((convert) => {
    const converted = (one: unknown): unknown => (typeof one === 'string' ? (convert(one) ?? one) : one);
    return schema.safeParse(Array.isArray(value) ? value.map(converted) : converted(value));
  });
  return results.find(hasRightType) ?? results[0] ?? asWritten;
}

function firstOf(
  key: string,
  row: Setting,
  { flags, environment }: Given,
  inFile: Readonly<Record<string, unknown>>,
): { readonly value: unknown; readonly source: Source } | undefined {
  if (flags[key] !== undefined) return { value: flags[key], source: 'flag' };
  const variable = row.variable === undefined ? undefined : environment[row.variable];
  if (variable !== undefined) return { value: variable, source: 'environment' };
  if (inFile[key] !== undefined) return { value: inFile[key], source: 'file' };
  return row.fallback === undefined ? undefined : { value: row.fallback, source: 'default' };
}

/** The name under which the user set the value. */
function nameIn(source: Source, key: string, row: Setting, file = ''): string {
  if (source === 'flag') return longFlag(row);
  return source === 'environment' ? (row.variable ?? key) : `${file}: ${key}`;
}

/** The long name of a flag: `--host` for `-H, --host <address>`. */
export function longFlag({ flag }: Setting): string {
  return /--[\w-]+/.exec(flag)?.[0] ?? flag;
}

function flatten(content: unknown, file: string, known: Settings, problems: string[]): Record<string, unknown> {
  const values: Record<string, unknown> = {};
  const visit = (table: unknown, prefix: string): void => {
    if (typeof table !== 'object' || table === null || Array.isArray(table)) {
      problems.push(`${file}: ${prefix === '' ? 'the file' : prefix.replace(/\.$/, '')} must be a table of settings`);
      return;
    }
    for (const [name, value] of Object.entries(table)) {
      const key = `${prefix}${name}`;
      if (Object.hasOwn(known, key)) values[key] = value;
      // `[plugin.NAME]` tables may belong to test modules that this command does not load. Keys are checked only for
      // the modules that are loaded.
      else if (prefix === '' && name === 'plugin') visitPlugins(value);
      else if (Object.keys(known).some((one) => one.startsWith(`${key}.`))) visit(value, `${key}.`);
      else problems.push(`${file}: unknown key ${key}; available keys: ${namesBelow(prefix, known).join(', ')}`);
    }
  };
  const visitPlugins = (tables: unknown): void => {
    for (const [plugin, table] of Object.entries(tables ?? {}))
      for (const [name, value] of Object.entries((table as object | null) ?? {})) {
        const key = `plugin.${plugin}.${name}`;
        const owned = Object.keys(known).some((one) => one.startsWith(`plugin.${plugin}.`));
        if (!owned || Object.hasOwn(known, key)) values[key] = value;
        else problems.push(`${file}: unknown key ${key}`);
      }
  };
  visit(content, '');
  return values;
}

function namesBelow(prefix: string, known: Settings): string[] {
  const below = Object.keys(known).filter((key) => key.startsWith(prefix));
  return [...new Set(below.map((key) => key.replace(prefix, '').split('.')[0] ?? ''))];
}
