import { InvalidArgumentError } from '@tikv-client/errors';

/** The values of `--allow`. */
export const permissions = ['schemas', 'globals', 'accounts', 'files', 'kill', 'server', 'all'] as const;

/** A kind of change outside its own schemas that a schedule may be allowed to make. */
export type Permission = (typeof permissions)[number];

/**
 * The permissions for replaying a recording of a server's responses. No real server can be changed, so no statement is
 * rejected. `schemas` is left out so that schemas are still mapped, because the recording may contain the temporary
 * names.
 */
export const replayPermissions: readonly Permission[] = ['globals', 'accounts', 'files', 'kill', 'server'];

/** Checks a list of permissions, or a comma-separated text. Throws InvalidArgumentError. */
export function parsePermissions(given: unknown): readonly Permission[] {
  if (given === undefined) return [];
  const names: readonly unknown[] = typeof given === 'string' ? given.split(/\s*,\s*/) : [given].flat();
  return names.map((name) => {
    const known = permissions.find((permission) => permission === name);
    if (known === undefined) throw InvalidArgumentError.of('allow', `a list of ${permissions.join(', ')}`, name);
    return known;
  });
}

export function isAllowed(allow: readonly Permission[], permission: Permission): boolean {
  return allow.includes(permission) || allow.includes('all');
}
