import type { CommandProcess } from './command-process.js';
import { expectedValues, readValue } from './flag-values.js';
import type { Flag } from './flag.js';
import { nearestName } from './nearest-name.js';
import { nameOf, parseFlagsOf, UsageError } from './parse-flags.js';
import type { GivenFlags } from './parse-flags.js';

/**
 * Parses the flags and positional arguments of a subcommand, in any order. A subcommand that shares flags with its
 * server passes their `variables`, and then also treats retired and unknown flags as the server does.
 * @throws FlagError
 */
export function parseSubcommand<Name extends string>(
  flags: Readonly<Record<Name, Flag>>,
  args: readonly string[],
  variables?: CommandProcess['environment'],
): GivenFlags<Name> & { readonly positionals: readonly string[] } {
  const table = { flags, idle: {} };
  const names = Object.keys(flags) as Name[];
  const positionals: string[] = [];
  const assignments: string[] = [];
  for (let at = 0; at < args.length; at++) {
    const [, flag, written = '', inline] = /^(--?([^-=][^=]*))(?:=(.*))?$/s.exec(args[at]!) ?? [];
    const name = names.find((one) => one === nameOf(written, table) || flags[one].short === written);
    if (flag === undefined) positionals.push(args[at]!);
    else if (name !== undefined) {
      const { kind, placeholder } = flags[name];
      const value = inline ?? (placeholder === '' ? 'true' : args[++at]);
      // After an empty shell variable, the next flag would become the value. Without `--check`, a restore writes.
      if (value === undefined || (inline === undefined && Object.hasOwn(flags, /^--?([^=]*)/.exec(value)?.[1] ?? '')))
        throw new UsageError(`${flag} needs a value`);
      if ('problem' in readValue(value, kind))
        throw new UsageError(`--${name} must be ${expectedValues[kind] ?? placeholder}, got ${JSON.stringify(value)}`);
      assignments.push(`--${name}=${value}`);
    } else if (variables === undefined) {
      const nearest = nearestName(written, names);
      throw new UsageError(`unknown flag ${flag}${nearest === undefined ? '' : `, did you mean --${nearest}?`}`);
    } else assignments.push(flag);
  }
  return { ...parseFlagsOf(table, assignments, variables ?? {}), positionals };
}

/** Returns the only positional argument, apart from a separating `--`. @throws UsageError */
export function onlyFile(positionals: readonly string[]): string {
  const files = positionals.filter((word) => word !== '--' || positionals.length === 1);
  if (files.length !== 1) throw new UsageError(`expected one FILE, got ${files.length}`);
  return files[0]!;
}

/**
 * Parses `--bump-revision`. It requires `--mark-compacted`, because clients could otherwise resume old watches in a
 * history that differs from the one they saw.
 */
export function bumpOf(written: string, marksCompacted: boolean): number {
  if (!/^\d{1,15}$/.test(written))
    throw new UsageError(
      `--bump-revision must be an integer of up to 15 digits, without a sign, got ${JSON.stringify(written)}`,
    );
  if (Number(written) > 0 !== marksCompacted)
    throw new UsageError('--bump-revision NUMBER and --mark-compacted must be used together');
  return Number(written);
}
