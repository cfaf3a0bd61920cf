import { readTextFile, TextFileError } from '@tikv-client/text-file';
import { parseAllDocuments } from 'yaml';
import type { FlagKind } from './flags.js';
import { FlagError, kindOf } from './parse-flags.js';

/** Sections whose entries are flags with this before their names. */
const sections: Readonly<Record<string, string>> = {
  'client-transport-security': '',
  'peer-transport-security': 'peer-',
};

/** The section for another etcd through which members find each other; what stands in its parts has a flag of its own. */
const discoverySection = 'discovery-config';

/** What these sections call other than the flags do. */
const otherNames: Readonly<Record<string, string>> = {
  'allowed-cn': 'cert-allowed-cn',
  'allowed-hostname': 'cert-allowed-hostname',
};

/** How YAML 1.1, which etcd reads, writes booleans beside `true` and `false`; for YAML 1.2 they are texts. */
const olderBooleans: Readonly<Record<string, string>> = {
  y: 'true',
  yes: 'true',
  on: 'true',
  n: 'false',
  no: 'false',
  off: 'false',
};

/**
 * Reads a configuration file of at most 1 MiB and returns the flags that it represents.
 * @throws FlagError
 */
export function readConfigFile(path: string): ReturnType<typeof flagsOfFile> {
  try {
    return flagsOfFile(readTextFile(path, { maxBytes: 2 ** 20, syntax: 'yaml' }));
  } catch (error) {
    throw error instanceof TextFileError ? new FlagError(`configuration file: ${error.message}`) : error;
  }
}

/**
 * The flags that an etcd configuration file stands for: its keys are their names, `cert-file` and the like in sections for clients and
 * members. Durations may be nanoseconds, as etcd has them. An empty value counts as none: templates leave settings empty that are not used.
 * @throws FlagError if it is not such a file
 */
export function flagsOfFile(text: string): { readonly args: readonly string[]; readonly warnings: readonly string[] } {
  const written = parsed(text);
  const args: string[] = [];
  const warnings: string[] = [];
  const take = (name: string, value: unknown): void => {
    if (value === null || value === undefined || value === '' || (Array.isArray(value) && value.length === 0)) return;
    const kind = kindOf(name);
    if (kind === undefined) {
      warnings.push(`the configuration file has an unknown key: ${name}`);
    } else if (kind === 'duration' && typeof value === 'number') {
      args.push(`--${name}=${value}ns`);
    } else if (Array.isArray(value)) {
      args.push(`--${name}=${value.join()}`);
    } else if (typeof value === 'object') {
      throw new FlagError(`configuration file: ${name} has to be a single value`);
    } else {
      args.push(`--${name}=${asFlag(String(value as string | number | boolean), kind)}`);
    }
  };
  const takeDiscovery = (section: object): void => {
    for (const [name, value] of Object.entries(section)) {
      if (typeof value === 'object' && value !== null && !Array.isArray(value)) takeDiscovery(value as object);
      else take(`discovery-${name === 'username' ? 'user' : name}`, value);
    }
  };
  for (const [key, value] of Object.entries(written)) {
    // Counts on the command line alone, and etcd's example of such a file has a value that it refuses there.
    if (key === 'discovery-fallback') continue;
    if (key === discoverySection && typeof value === 'object' && value !== null) {
      takeDiscovery(value as object);
      continue;
    }
    const prefix = Object.hasOwn(sections, key) ? sections[key] : undefined;
    if (prefix === undefined) {
      take(key, value);
    } else if (typeof value === 'object' && value !== null) {
      for (const [name, one] of Object.entries(value)) {
        const other = Object.hasOwn(otherNames, name) ? otherNames[name]! : undefined;
        take(other === undefined ? `${prefix}${name}` : `${prefix === '' ? 'client-' : prefix}${other}`, one);
      }
    }
  }
  return { args, warnings };
}

function asFlag(written: string, kind: FlagKind): string {
  if (kind === 'boolean') {
    const word = written.toLowerCase();
    return Object.hasOwn(olderBooleans, word) ? olderBooleans[word]! : written;
  }
  // Digits may stand in groups there: 8_589_934_592.
  return kind === 'integer' || kind === 'signed integer' ? written.replaceAll('_', '') : written;
}

/** As etcd reads it: the first document of several, and the last of several values for one key. */
function parsed(text: string): object {
  let written: unknown;
  try {
    const document = parseAllDocuments(text, { merge: true, uniqueKeys: false })[0];
    if (document?.errors[0] !== undefined) throw document.errors[0];
    written = document?.toJS();
  } catch (error) {
    throw new FlagError(`configuration file: ${error instanceof Error ? error.message : String(error)}`);
  }
  if (typeof written !== 'object' || written === null || Array.isArray(written)) {
    throw new FlagError('configuration file: "name: value" lines are wanted');
  }
  return written;
}
