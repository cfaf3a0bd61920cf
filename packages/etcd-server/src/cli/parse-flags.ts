import { expectedValues, readValue } from './flag-values.js';
import type { Flag, FlagKind, FlagTable } from './flag.js';
import { retiredFlags } from './flags.js';
import type { FlagName } from './flags.js';

export { durationMs, isTrue } from './flag-values.js';

/** The flags from the command line and the environment, with defaults filled in. */
export interface GivenFlags<Name extends string = FlagName> {
  readonly values: Readonly<Record<Name, string>>;
  /** The flags that were set explicitly. */
  readonly given: ReadonlySet<Name>;
  /** Warnings to log at startup. */
  readonly warnings: readonly string[];
}

/** An invalid flag value, or an invalid combination of flags. */
export class FlagError extends Error {
  override readonly name: string = 'FlagError';
  /** How to correct the flag. It is separate from the message, which matches etcd's. */
  readonly remedy: string | undefined;

  constructor(message: string, options?: ErrorOptions & { readonly remedy?: string | undefined }) {
    super(message, options);
    this.remedy = options?.remedy;
  }
}

/** A command line that cannot be parsed. */
export class UsageError extends FlagError {
  override readonly name = 'UsageError';
}

type Environment = Readonly<Record<string, string | undefined>>;

const oldPrefix = 'experimental-';

/**
 * Parses flags as Go programs do: `--name=value` or `--name value`, with one dash or two, and a boolean alone or with
 * `=value`. The last occurrence wins, except that feature gates accumulate. A flag that is not on the command line is
 * read from its variable, such as `ETCD_DATA_DIR` for `--data-dir`. As in etcd, an empty variable counts as unset.
 * @throws UsageError for an invalid command line
 * @throws FlagError for an invalid environment variable
 */
export function parseFlagsOf<Name extends string>(
  table: FlagTable<Name>,
  args: readonly string[],
  environment: Environment,
): GivenFlags<Name> {
  const warnings: string[] = [];
  const fromVariables = new Map<Name, string>();
  const fromArgs = new Map<Name, string>();
  /** Returns etcd's text for an invalid value. */
  const take = (
    into: Map<Name, string>,
    written: string,
    name: string,
    kind: FlagKind,
    text: string,
  ): string | undefined => {
    const read = readValue(text, kind);
    if ('problem' in read) return read.problem;
    if (read.remark !== undefined) warnings.push(`${written}=${text}: ${read.remark}`);
    if (!isFlag(name, table)) warnings.push(`${written} is accepted for compatibility and has no effect`);
    else into.set(name, kind === 'features' && into.has(name) ? `${into.get(name)},${read.value}` : read.value);
    return undefined;
  };

  for (const [variable, value] of Object.entries(environment)) {
    // Compose files and Helm charts leave unused settings empty.
    if (!variable.startsWith('ETCD_') || value === undefined || value === '') continue;
    const name = nameOf(variable.slice('ETCD_'.length).toLowerCase().replaceAll('_', '-'), table);
    const kind = kindOf(name, table);
    if (kind === undefined) {
      warnings.push(`unrecognized environment variable ${variable}`);
      continue;
    }
    const problem = take(fromVariables, variable, name, kind, value);
    if (problem !== undefined)
      throw new FlagError(
        `invalid value ${JSON.stringify(value)} for ${variable}: ${problem}`,
        remedyOf(variable, kind),
      );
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
    const name = nameOf(written, table);
    const kind = kindOf(name, table);
    if (kind === undefined) throw new UsageError(`flag provided but not defined: -${written}`);
    const value = match[2] ?? (kind === 'boolean' ? 'true' : args[++at]);
    if (value === undefined) throw new UsageError(`flag needs an argument: -${written}`);
    const problem = take(fromArgs, `--${written}`, name, kind, value);
    if (problem !== undefined) {
      const [what, flag] = kind === 'boolean' ? ['boolean value', ''] : ['value', 'flag '];
      const message = `invalid ${what} ${JSON.stringify(value)} for ${flag}-${written}: ${problem}`;
      throw new UsageError(message, remedyOf(`--${written}`, kind));
    }
  }
  for (const name of fromArgs.keys()) {
    if (fromVariables.has(name))
      warnings.push(`--${name} overrides its environment variable; etcd does not start with both`);
  }

  const found = new Map([...fromVariables, ...fromArgs]);
  const defaults = Object.entries<Flag>(table.flags).map(([name, flag]) => [name, flag.default]);
  const values = { ...Object.fromEntries(defaults), ...Object.fromEntries(found) } as Record<Name, string>;
  return { values, given: new Set(found.keys()), warnings };
}

/** A flag that is no longer experimental is also accepted with the `experimental-` prefix. */
export function nameOf(written: string, table: FlagTable<string>): string {
  const plain = written.startsWith(oldPrefix) ? written.slice(oldPrefix.length) : written;
  return kindOf(plain, table) === undefined ? written : plain;
}

/** Returns the value syntax of a flag, including one without effect, or `undefined` for an unknown flag. */
export function kindOf(name: string, table: FlagTable<string>): FlagKind | undefined {
  if (Object.hasOwn(table.flags, name)) return table.flags[name]!.kind;
  return Object.hasOwn(table.idle, name) ? table.idle[name]!.kind : undefined;
}

function remedyOf(flag: string, kind: FlagKind): Pick<FlagError, 'remedy'> {
  return { remedy: expectedValues[kind] && `${flag} must be ${expectedValues[kind]}` };
}

function isFlag<Name extends string>(name: string, table: FlagTable<Name>): name is Name {
  return Object.hasOwn(table.flags, name);
}
