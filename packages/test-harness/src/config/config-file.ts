import { existsSync } from 'node:fs';
import { extname } from 'node:path';
import { messageOf } from '@tikv-client/runtime/internal';
import { readTextFile, TextFileError } from '@tikv-client/text-file';
import { parse, TomlError } from 'smol-toml';
import { parseJson } from '../data/parse-json.js';
import { SettingsError } from './settings-error.js';

/** The first of these that exists is read if no file is named. */
const defaultFiles = ['tikv-harness.toml', 'tikv-harness.json'] as const;

export interface ConfigFile {
  readonly name: string;
  readonly content: unknown;
}

/** Reads the named file, or a default file if one exists. Throws SettingsError. */
export async function readConfigFile(named: string | undefined): Promise<ConfigFile | undefined> {
  const name = named ?? defaultFiles.find((file) => existsSync(file));
  return name === undefined ? undefined : { name, content: readSettingsFile(name) };
}

/** Reads and parses a TOML or JSON file. Throws SettingsError. */
export function readSettingsFile(name: string): unknown {
  const syntax = extname(name).toLowerCase() === '.toml' ? 'toml' : 'json';
  try {
    return parseConfig(name, readTextFile(name, { maxBytes: 2 ** 20, syntax }));
  } catch (error) {
    throw error instanceof TextFileError ? new SettingsError([error.message]) : error;
  }
}

/** Parses TOML for a `.toml` file, and JSON for `.json` or no extension. Throws SettingsError with the line number. */
export function parseConfig(name: string, text: string): unknown {
  const extension = extname(name).toLowerCase();
  if (!['.toml', '.json', ''].includes(extension)) throw new SettingsError([`${name}: must end in .toml or .json`]);
  try {
    return extension === '.toml' ? parse(text) : parseJson(text);
  } catch (error) {
    const [why = ''] = messageOf(error).replace('Invalid TOML document: ', '').split('\n');
    const where = error instanceof TomlError ? `line ${error.line}, column ${error.column}: ` : '';
    throw new SettingsError([`${name}: ${where}${why}`]);
  }
}
