import { readValue } from './flag-values.js';
import type { FlagKind } from './flag.js';
import { flags, idleFlags, retiredFlags } from './flags.js';
import type { FlagName } from './flags.js';

export { durationMs, isTrue } from './flag-values.js';

/** What was asked for on the command line and in the environment, defaults filled in. */
export interface GivenFlags {
  readonly values: Readonly<Record<FlagName, string>>;
  /** Flags that were given, not defaults. */
  readonly given: ReadonlySet<FlagName>;
  /** Sentences for the log. */
  readonly warnings: readonly string[];
}

/** Flags that say what cannot be, each by itself or together. */
export class FlagError extends Error {
  override readonly name: string = 'FlagError';
}

/** A command line that cannot be read. */
export class UsageError extends FlagError {
  override readonly name = 'UsageError';
}

const oldPrefix = 'experimental-';

/**
 * Reads flags as Go programs do: `--name=value`, `--name value`, one dash or two, a boolean alone or with `=value`; the last of several
 * wins, except that feature gates add up. What is not on the command line is taken from `ETCD_NAME`; an empty variable counts as none, as in etcd.
 * @throws UsageError for a command line, FlagError for an environment that cannot be read
 */
export function parseFlags(
  args: readonly string[],
  environment: Readonly<Record<string, string | undefined>>,
): GivenFlags {
  const warnings: string[] = [];
  const fromVariables = new Map<FlagName, string>();
  const fromArgs = new Map<FlagName, string>();
  /** Returns etcd's text for an invalid value. */
  const take = (
    into: Map<FlagName, string>,
    written: string,
    name: string,
    kind: FlagKind,
    text: string,
  ): string | undefined => {
    const read = readValue(text, kind);
    if ('problem' in read) return read.problem;
    if (read.remark !== undefined) warnings.push(`${written}=${text}: ${read.remark}`);
    if (!isFlag(name)) warnings.push(`${written} is accepted for compatibility and has no effect`);
    else into.set(name, kind === 'features' && into.has(name) ? `${into.get(name)},${read.value}` : read.value);
    return undefined;
  };

  for (const [variable, value] of Object.entries(environment)) {
    // Compose files and charts leave settings empty that they do not use.
    if (!variable.startsWith('ETCD_') || value === undefined || value === '') continue;
    const name = nameOf(variable.slice('ETCD_'.length).toLowerCase().replaceAll('_', '-'));
    const kind = kindOf(name);
    if (kind === undefined) {
      warnings.push(`unrecognized environment variable ${variable}`);
      continue;
    }
    const problem = take(fromVariables, variable, name, kind, value);
    if (problem !== undefined)
      throw new FlagError(`invalid value ${JSON.stringify(value)} for ${variable}: ${problem}`);
  }
  for (let at = 0; at < args.length; at++) {
    const argument = args[at]!;
    if (argument === '--' && at === args.length - 1) break;
    const match = /^--?([^-=][^=]*)(?:=(.*))?$/s.exec(argument);
    if (match === null)
      throw new FlagError(`${JSON.stringify(argument === '--' ? args[at + 1] : argument)} is not a valid flag`);
    const written = match[1]!;
    if (retiredFlags.has(written)) {
      warnings.push(`--${written} is no longer supported by etcd, and is ignored`);
      continue;
    }
    const name = nameOf(written);
    const kind = kindOf(name);
    if (kind === undefined) throw new UsageError(`flag provided but not defined: -${written}`);
    const value = match[2] ?? (kind === 'boolean' ? 'true' : args[++at]);
    if (value === undefined) throw new UsageError(`flag needs an argument: -${written}`);
    const problem = take(fromArgs, `--${written}`, name, kind, value);
    if (problem !== undefined) {
      const [what, flag] = kind === 'boolean' ? ['boolean value', ''] : ['value', 'flag '];
      throw new UsageError(`invalid ${what} ${JSON.stringify(value)} for ${flag}-${written}: ${problem}`);
    }
  }
  for (const name of fromArgs.keys()) {
    if (fromVariables.has(name))
      warnings.push(`--${name} overrides its environment variable; etcd does not start with both`);
  }

  const found = new Map([...fromVariables, ...fromArgs]);
  const defaults = Object.entries(flags).map(([name, flag]) => [name, flag.default]);
  const values = { ...Object.fromEntries(defaults), ...Object.fromEntries(found) } as Record<FlagName, string>;
  return { values, given: new Set(found.keys()), warnings };
}

/** Flags that have left their trial are known under both names. */
function nameOf(written: string): string {
  const plain = written.startsWith(oldPrefix) ? written.slice(oldPrefix.length) : written;
  return kindOf(plain) === undefined ? written : plain;
}

/** How the value of a flag of etcd is written, whether or not it has an effect here; undefined for no flag. */
export function kindOf(name: string): FlagKind | undefined {
  if (isFlag(name)) return flags[name].kind;
  return Object.hasOwn(idleFlags, name) ? idleFlags[name]!.kind : undefined;
}

function isFlag(name: string): name is FlagName {
  return Object.hasOwn(flags, name);
}
