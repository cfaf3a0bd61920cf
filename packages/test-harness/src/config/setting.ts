import { describeValue } from '@tikv-client/errors';
import { formatDuration, parseBoolean, parseDuration } from '@tikv-client/runtime/internal';
import { z } from 'zod';

/**
 * A setting: its flag, environment variable, validation and help. Its value may arrive as a string from any source
 * (flag, environment or configuration file).
 */
export interface Setting<Value = unknown> {
  /** The flag in commander's syntax, such as `-H, --host <address>`. */
  readonly flag: string;
  /** The name of the environment variable. */
  readonly variable?: string | undefined;
  /** The help text, without the range and the default. */
  readonly about: string;
  /** The heading under which the help lists the flag. */
  readonly group?: string | undefined;
  /** Parses a value. Its description, if any, is the range that the help shows. */
  readonly schema: z.ZodType<Value>;
  /** The default, as a user would write it. Without one, the value may be undefined. */
  readonly fallback?: string | number | boolean | undefined;
  /** Describes, for the help, a default that depends on other settings. */
  readonly defaultText?: string | undefined;
  /** Whether the value must never be printed. */
  readonly secret?: boolean | undefined;
}

/** Settings by key. The key `server.host` is `host` in the table `server` of a configuration file. */
export type Settings = Readonly<Record<string, Setting>>;

/** The parsed values of settings, by key. */
export type Values<Rows extends Settings> = {
  readonly [Key in keyof Rows]: Rows[Key] extends Setting<infer Value>
    ? undefined extends Rows[Key]['fallback']
      ? Value | undefined
      : Value
    : never;
};

/** Lists the settings under one heading of the help. */
export function inGroup<const Rows extends Settings>(group: string, rows: Rows): Rows {
  return Object.fromEntries(Object.entries(rows).map(([key, row]) => [key, { ...row, group }])) as Settings as Rows;
}

/** The settings with these keys. */
export function pickSettings<Rows extends Settings, Key extends keyof Rows>(
  rows: Rows,
  ...keys: readonly Key[]
): Pick<Rows, Key> {
  return Object.fromEntries(keys.map((key) => [key, rows[key]])) as Pick<Rows, Key>;
}

function parsedBy<Value>(parse: (value: unknown) => Value): z.ZodType<Value> {
  return z.unknown().transform((value, context) => {
    try {
      return parse(value);
    } catch (error) {
      context.addIssue({ code: 'custom', message: error instanceof Error ? error.message : String(error) });
      return z.NEVER;
    }
  });
}

function invalid(expected: string, value: unknown): TypeError {
  return new TypeError(`must be ${expected}, got ${describeValue(value)}`);
}

/** A non-empty string, trimmed and then passed to `parse`. The message of an error that `parse` throws is shown. */
export function textParsedBy<Value>(parse: (value: string) => Value): z.ZodType<Value> {
  return parsedBy((value) => {
    const trimmed = typeof value === 'string' ? value.trim() : '';
    if (trimmed === '') throw new TypeError('must be a non-empty string');
    return parse(trimmed);
  });
}

/** A non-empty string, without surrounding whitespace. */
export const text = textParsedBy((value) => value);

/** Any string. A password may be empty. */
export const anyText = parsedBy((value) => {
  if (typeof value !== 'string') throw new TypeError('must be a string');
  return value;
});

export function integer(min: number, max: number): z.ZodType<number> {
  const range = `${min} to ${max}`;
  return parsedBy((value) => {
    const number = typeof value === 'string' && /^\d{1,15}$/.test(value) ? Number(value) : value;
    if (typeof number !== 'number' || !Number.isInteger(number) || number < min || number > max)
      throw invalid(`an integer from ${range}`, value);
    return number;
  }).describe(range);
}

/** `500k`, `10m`, `1g`. */
export const fileSize = parsedBy((value) => {
  if (typeof value !== 'string' || !/^[1-9]\d{0,5}[kmg]$/.test(value))
    throw invalid('a size such as 500k, 10m or 1g', value);
  return value;
});

/** A number above 0 and at most 1. */
export const fraction = parsedBy((value) => {
  const number = typeof value === 'string' && value.trim() !== '' ? Number(value) : value;
  if (typeof number !== 'number' || !(number > 0 && number <= 1))
    throw invalid('a number above 0 and at most 1', value);
  return number;
});

export const onOff = parsedBy((value) => {
  const parsed = typeof value === 'string' ? parseBoolean(value || 'false') : value;
  if (typeof parsed !== 'boolean') throw invalid('true or false', value);
  return parsed;
});

export function oneOf<const Name extends string>(...choices: readonly Name[]): z.ZodType<Name> {
  return parsedBy((value) => {
    const found = choices.find((choice) => choice === value);
    if (found === undefined) throw invalid(`${choices.slice(0, -1).join(', ')} or ${choices.at(-1)}`, value);
    return found;
  });
}

/** An array of names, or a comma-separated string. */
export const nameList = parsedBy((value): readonly string[] => {
  const list: unknown = typeof value === 'string' ? value.split(',').map((name) => name.trim()) : value;
  if (!Array.isArray(list) || !list.every((name): name is string => typeof name === 'string' && name !== ''))
    throw invalid('a comma-separated list of names', value);
  return list;
});

/** A duration such as `500ms`, `1m30s` or `1.5h`, parsed to milliseconds. */
export function duration(minMs: number, maxMs: number): z.ZodType<number> {
  const range = `${formatDuration(minMs)} to ${formatDuration(maxMs)}`;
  return parsedBy((value) => {
    const ms = parseDuration(String(value));
    if (ms === undefined) throw invalid('a duration such as 500ms, 30s or 2m', value);
    if (ms < minMs || ms > maxMs) throw invalid(`from ${range}`, value);
    return ms;
  }).describe(range);
}
