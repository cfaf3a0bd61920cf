import { authMethods } from '@tikv-client/etcd-proto';
import type { authpb } from '@tikv-client/etcd-proto';
import type { EtcdEnd } from './etcd-end.js';

export interface UserDifferences {
  /** The number of users, roles and permissions that were added or revoked. */
  readonly changes: number;
  /** The users for whom no password was supplied. Those that were created got a random one. */
  readonly withoutPassword: readonly string[];
}

export interface UserCopyOptions {
  /** Passwords by user name. */
  readonly passwords: ReadonlyMap<string, string>;
  /** Generates a random password. */
  readonly makePassword: () => string;
}

/**
 * Copies roles and users, and keeps those that exist only on `to`. The API does not expose passwords, so a new user
 * gets its password from `options`.
 */
export async function copyUsers(from: EtcdEnd, to: EtcdEnd, options: UserCopyOptions): Promise<UserDifferences> {
  let changes = await copyRoles(from, to);
  const { users } = await from.call(authMethods.UserList);
  const there = new Set((await to.call(authMethods.UserList)).users);
  for (const name of users) {
    if (!there.has(name)) {
      const password = options.passwords.get(name) ?? options.makePassword();
      await to.call(authMethods.UserAdd, { name, password });
      changes += 1;
    }
    const { roles } = await from.call(authMethods.UserGet, { name });
    const given = (await to.call(authMethods.UserGet, { name })).roles;
    const missing = roles.filter((role) => !given.includes(role));
    const extra = given.filter((role) => !roles.includes(role));
    for (const role of missing) await to.call(authMethods.UserGrantRole, { user: name, role });
    for (const role of extra) await to.call(authMethods.UserRevokeRole, { name, role });
    changes += missing.length + extra.length;
  }
  return { changes, withoutPassword: users.filter((name) => !options.passwords.has(name)) };
}

async function copyRoles(from: EtcdEnd, to: EtcdEnd): Promise<number> {
  let changes = 0;
  const { roles } = await from.call(authMethods.RoleList);
  const there = new Set((await to.call(authMethods.RoleList)).roles);
  for (const name of roles) {
    if (!there.has(name)) {
      await to.call(authMethods.RoleAdd, { name });
      changes += 1;
    }
    // The root role implicitly has all permissions.
    if (name === 'root') continue;
    const wanted = (await from.call(authMethods.RoleGet, { role: name })).perm;
    const given = (await to.call(authMethods.RoleGet, { role: name })).perm;
    const missing = wanted.filter(
      (perm) => !given.some((other) => isSameRange(perm, other) && isSameKind(perm, other)),
    );
    const extra = given.filter((perm) => !wanted.some((other) => isSameRange(perm, other)));
    for (const perm of missing) await to.call(authMethods.RoleGrantPermission, { name, perm });
    for (const { key, rangeEnd } of extra) {
      await to.call(authMethods.RoleRevokePermission, { role: name, key, rangeEnd });
    }
    changes += missing.length + extra.length;
  }
  return changes;
}

function isSameKind(one: authpb.Permission, other: authpb.Permission): boolean {
  return one.permType === other.permType;
}

function isSameRange(one: authpb.Permission, other: authpb.Permission): boolean {
  return Buffer.compare(one.key, other.key) === 0 && Buffer.compare(one.rangeEnd, other.rangeEnd) === 0;
}
