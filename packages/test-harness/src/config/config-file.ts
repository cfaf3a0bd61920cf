import { extname } from 'node:path';
import { readTextFile, TextFileError } from '@tikv-client/text-file';
import { parse, TomlError } from 'smol-toml';
import { parseJson } from '../data/parse-json.js';
import { ConfigError } from './config-error.js';

/** Read when no file is named, the first one that is there. */
const usualFiles = ['tikv-harness.toml', 'tikv-harness.json'] as const;

export interface ConfigFile {
  readonly name: string;
  readonly content: unknown;
}

/** Reads the named file, or a usual one where there is one. Throws ConfigError. */
export async function readConfigFile(named: string | undefined): Promise<ConfigFile | undefined> {
  for (const name of named === undefined ? usualFiles : [named]) {
    let text: string;
    try {
      text = readTextFile(name, {
        maxBytes: 2 ** 20,
        syntax: extname(name).toLowerCase() === '.toml' ? 'toml' : 'json',
      });
    } catch (error) {
      if (!(error instanceof TextFileError)) throw error;
      if (named === undefined && error.code === 'ENOENT') continue;
      throw new ConfigError([error.message]);
    }
    return { name, content: parseConfig(name, text) };
  }
  return undefined;
}

/** By the extension: `.toml`, or `.json` and none. Throws ConfigError with the line. */
export function parseConfig(name: string, text: string): unknown {
  const extension = extname(name).toLowerCase();
  if (!['.toml', '.json', ''].includes(extension)) throw new ConfigError([`${name}: must end in .toml or .json`]);
  try {
    return extension === '.toml' ? parse(text) : parseJson(text);
  } catch (error) {
    const [why = ''] = (error instanceof Error ? error.message : String(error))
      .replace('Invalid TOML document: ', '')
      .split('\n');
    const where = error instanceof TomlError ? `line ${error.line}, column ${error.column}: ` : '';
    throw new ConfigError([`${name}: ${where}${why}`]);
  }
}
