import { checkNesting, decodeText, normalizeSpaces, readBytes, TextFileError } from '@tikv-client/text-file';
import { isSection, parseConfigYaml, Unquoted } from './config-yaml.js';
import type { FlagKind, FlagTable } from './flag.js';
import { FlagError, kindOf, nameOf } from './parse-flags.js';

/** A configuration file as command-line arguments. */
export interface FileFlags {
  readonly args: readonly string[];
  readonly warnings: readonly string[];
}

/** The ways to read one file. Each throws `FlagError` if the file is invalid when read that way. */
export interface FileReadings {
  /** The file as written, with any Unicode spaces kept, as etcd reads it. */
  readonly exact: () => FileFlags;
  /** The file with its Unicode spaces replaced by ASCII spaces. Text copied from a web page often contains them. */
  readonly repaired: () => FileFlags;
  /**
   * As release 0.2 read it: UTF-8 with invalid bytes replaced, only lower-case keys, no `socket-options` and no
   * `experimental-` prefix.
   */
  readonly earlier: () => FileFlags;
}

type KeySet = 'all keys' | 'earlier keys';

/** Maps each section of the file to a function that turns its keys into flag names. */
const sections = new Map<string, (key: string) => string>([
  ['client-transport-security', (key) => (key.startsWith('allowed-') ? `client-cert-${key}` : key)],
  ['peer-transport-security', (key) => (key.startsWith('allowed-') ? `peer-cert-${key}` : `peer-${key}`)],
  ['discovery-config', (key) => `discovery-${key === 'username' ? 'user' : key}`],
  ['socket-options', (key) => `socket-${key}`],
]);

/**
 * Keys that count only in lower case. Release 0.2 ignored other spellings, and applying them now could make a member
 * lose its peers or its data.
 */
const lowerCaseOnly: ReadonlySet<string> = new Set(['force-new-cluster', 'engine']);

/** The one experimental key that etcd spells differently from its flag. */
const renamedKeys = new Map([['experimental-snapshot-catch-up-entries', 'experimental-snapshot-catchup-entries']]);

/** etcd applies or rejects an empty string for these keys. It treats other empty strings as unset. */
const emptyMatters: ReadonlySet<string> = new Set([
  'name',
  'initial-cluster-token',
  'auto-compaction-mode',
  'auth-token',
]);
const unquotedKinds: ReadonlySet<FlagKind> = new Set(['boolean', 'integer', 'signed integer', 'duration']);

/** Words that are booleans in YAML 1.1, which etcd reads, but strings in YAML 1.2. */
const olderBooleans = new Map([
  ...['y', 'yes', 'on'].map((word) => [word, 'true'] as const),
  ...['n', 'no', 'off'].map((word) => [word, 'false'] as const),
]);

/**
 * Reads a configuration file of at most 1 MiB. It is read once, because it may be a pipe.
 * @throws FlagError
 */
export function readConfigFile(path: string, table: FlagTable<string>): FileReadings {
  const bytes = withFlagErrors(() => readBytes(path, 2 ** 20));
  const reading = (decode: () => string, keys?: KeySet) => (): FileFlags =>
    withFlagErrors(() => {
      const text = decode();
      checkNesting(text, path, 'yaml', 64);
      return flagsOfFile(text, table, keys);
    });
  return {
    exact: reading(() => decodeText(bytes, path)),
    repaired: reading(() => normalizeSpaces(decodeText(bytes, path), 'yaml')),
    earlier: reading(() => Buffer.from(bytes).toString(), 'earlier keys'),
  };
}

function withFlagErrors<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof TextFileError)) throw error;
    const { code, path } = (error.cause ?? {}) as NodeJS.ErrnoException;
    // etcd's text for a missing file.
    throw new FlagError(
      code === 'ENOENT' ? `open ${path}: no such file or directory` : `configuration file: ${error.message}`,
    );
  }
}

/**
 * Converts an etcd configuration file to flags. Its keys are flag names, or the shorter names inside a section. A
 * numeric duration is in nanoseconds. An empty value counts as unset, because templates leave unused settings empty.
 * @throws FlagError if it is not such a file
 */
export function flagsOfFile(text: string, table: FlagTable<string>, keys: KeySet = 'all keys'): FileFlags {
  const args: string[] = [];
  const warnings: string[] = [];
  const warn = (warning: string): void => void warnings.push(`the configuration file ${warning}`);

  const takeAll = (section: Readonly<Record<string, unknown>>, sectionName?: string): void => {
    // If a key is given in several spellings, the lower-case spelling wins, as in etcd. An experimental key loses to
    // its successor.
    const rank = (key: string): number => (/^experimental-/i.test(key) ? 0 : 2) + Number(key === key.toLowerCase());
    for (const [written, value] of Object.entries(section).toSorted(([a], [b]) => rank(a) - rank(b))) {
      const key = keys === 'all keys' ? written.toLowerCase() : written;
      const name = sections.get(sectionName ?? '')?.(key) ?? key;
      if (value === null || value === undefined || (Array.isArray(value) && value.length === 0)) continue;
      if (keys === 'earlier keys' && key === 'socket-options') continue;
      if (sectionName === undefined && sections.has(key)) {
        if (isSection(value)) takeAll(value, key);
        else warn(`has a single value for the section ${key}: it is ignored`);
      } else if (sectionName === 'discovery-config' && isSection(value)) takeAll(value, sectionName);
      else if (key !== written && lowerCaseOnly.has(name))
        warn(`has ${written}, which is ignored unless it is in lower case`);
      else take(keys === 'all keys' ? nameOf(renamedKeys.get(name) ?? name, table) : name, value);
    }
  };
  const take = (name: string, value: unknown): void => {
    // etcd reads this flag only from the command line, and its sample file has a value that the flag rejects.
    if (name === 'discovery-fallback') return;
    const kind = kindOf(name, table);
    if (value === '') {
      if (emptyMatters.has(name) || (kind !== undefined && unquotedKinds.has(kind)))
        warn(`has an empty string for ${name}: the default is used, unlike in etcd`);
    } else if (kind === undefined) warn(`has an unknown key: ${name}`);
    else if (isSection(value)) throw new FlagError(`configuration file: ${name} must be a single value`);
    else {
      const written = asFlag(value, kind);
      if (kind === 'text' && value instanceof Unquoted && isAmbiguous(value))
        warn(
          `has a value for ${name} that looks like a number or a boolean, and etcd may read it differently: quote it`,
        );
      // etcd replaces a 0 here with the default.
      if (name !== 'self-signed-cert-validity' || written !== '0') args.push(`--${name}=${written}`);
    }
  };

  const settings = parseConfigYaml(text);
  if (settings === undefined) warn('has no settings');
  else takeAll(settings);
  return { args, warnings };
}

function asFlag(value: unknown, kind: FlagKind): string {
  const text = String(value);
  if (kind === 'boolean') return olderBooleans.get(text.toLowerCase()) ?? text;
  // Use the number's source text, because parsing it to a double would round large integers.
  const number = (value instanceof Unquoted && /^-?[\d_]+$/.test(value.source) ? value.source : text).replaceAll(
    '_',
    '',
  );
  if (kind === 'integer' || kind === 'signed integer') return number;
  return kind === 'duration' && value instanceof Unquoted && /^-?[\d.]+$/.test(number) ? `${number}ns` : text;
}

function isAmbiguous({ source, value }: Unquoted): boolean {
  return source !== String(value) || olderBooleans.has(source.toLowerCase()) || /^\d+_[\d_]*$/.test(source);
}
