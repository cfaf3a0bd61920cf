import { extname, isAbsolute } from 'node:path';
import type { CsvFormat } from './csv-reader.js';
import { invalidSource, unsupported, ServerError } from './server-error.js';
import type { Value } from './table.js';
import { parseValue } from './parse-table.js';
import type { Words } from './words.js';

/** The destination of a CSV field: a column or a user variable. */
export type FieldTarget = { readonly column: string } | { readonly variable: string };

/** A SET clause: `column = @variable + 1`, or `column = constant`. */
export interface Assignment {
  readonly column: string;
  readonly variable: string | undefined;
  readonly value: Value;
}

export interface ImportRequest {
  readonly table: string;
  /** The column list. Undefined means all columns of the table. */
  readonly fields: readonly FieldTarget[] | undefined;
  readonly assignments: readonly Assignment[];
  readonly path: string;
  readonly form: CsvFormat;
  /** Whether to verify the table against the file after the import (`checksum_table`). */
  readonly checksum: boolean;
  readonly detached: boolean;
}

const textOptions = new Set([
  'character_set',
  'checksum_table',
  'disk_quota',
  'fields_defined_null_by',
  'fields_enclosed_by',
  'fields_escaped_by',
  'fields_terminated_by',
  'lines_terminated_by',
  'max_write_speed',
]);
const numberOptions = new Set(['skip_rows', 'thread']);
const switches = new Set(['detached', 'disable_precheck', 'disable_tikv_import_mode', 'split_file']);
/** TiDB options that the mock does not support. */
const otherOptions = new Set(['cloud_storage_uri', 'group_key', 'on_duplicate_key', 'record_errors']);
const readable = new Set(['.csv', '.gz', '.gzip', '.parquet', '.snappy', '.sql', '.zst', '.zstd']);

/** Parses the text after IMPORT INTO. Throws ServerError. */
export function parseImport(words: Words): ImportRequest {
  const table = words.name();
  const hasList = words.skip('(');
  const fields = hasList ? words.commas(() => fieldTarget(words)) : undefined;
  if (hasList) words.expect(')');
  const assignments = words.skip('SET') ? words.commas(() => parseAssignment(words)) : [];
  words.expect('FROM');
  const path = words.take('text');
  if (words.skip('FORMAT')) {
    const format = words.take('text');
    if (format.toLowerCase() !== 'csv') {
      if (/^(sql|parquet)$/i.test(format)) throw unsupported(`the file format ${format}`);
      throw new ServerError(8157, `The FORMAT '${format}' is not supported`);
    }
  }
  const options = words.skip('WITH') ? parseOptions(words) : new Map<string, string>();
  words.end();
  if (path === '') throw new ServerError(8156, 'The value of INFILE must not be empty when LOAD DATA from LOCAL');
  if (!isAbsolute(path)) throw invalidSource('file location should be absolute path when import from server disk');
  if (!readable.has(extname(path).toLowerCase()))
    throw invalidSource('the file suffix is not supported when import from server disk');
  const checksum = (options.get('checksum_table') ?? 'required').toLowerCase();
  if (!/^(off|false|optional|required|true)$/.test(checksum)) throw invalidOption('checksum_table');
  const form: CsvFormat = {
    separator: options.get('fields_terminated_by') ?? ',',
    enclosed: options.get('fields_enclosed_by') ?? '"',
    escape: options.get('fields_escaped_by') ?? '\\',
    nullText: options.get('fields_defined_null_by') ?? '\\N',
    lineEnd: options.get('lines_terminated_by'),
    skipRows: Number(options.get('skip_rows') ?? 0),
  };
  return {
    table,
    fields,
    assignments,
    path,
    form,
    checksum: /^(required|true)$/.test(checksum),
    detached: options.has('detached'),
  };
}

function fieldTarget(words: Words): FieldTarget {
  const variable = words.tryTake('variable');
  return variable === undefined ? { column: words.name() } : { variable };
}

function parseAssignment(words: Words): Assignment {
  const column = words.name();
  words.expect('=');
  const variable = words.tryTake('variable');
  if (variable === undefined) return { column, variable, value: parseValue(words) };
  return { column, variable, value: words.skip('+') ? parseValue(words) : 0 };
}

function parseOptions(words: Words): Map<string, string> {
  const options = new Map<string, string>();
  words.commas(() => {
    const name = words.name().toLowerCase();
    if (otherOptions.has(name)) throw unsupported(`the option ${name}`);
    const isSwitch = switches.has(name);
    if (!isSwitch && !textOptions.has(name) && !numberOptions.has(name))
      throw new ServerError(8163, `Unknown option ${name}`);
    if (words.skip('=') === isSwitch) throw invalidOption(name);
    if (options.has(name)) throw new ServerError(8165, `Option ${name} specified more than once`);
    const value = isSwitch ? '' : words.tryTake(numberOptions.has(name) ? 'number' : 'text');
    if (value === undefined) throw invalidOption(name);
    options.set(name, value);
  });
  return options;
}

function invalidOption(name: string): ServerError {
  return new ServerError(8164, `Invalid option value for ${name}`);
}
