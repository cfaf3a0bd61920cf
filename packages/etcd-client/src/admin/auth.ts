import { copyBytes } from '@tikv-client/codec';
import type { OwnedBytes } from '@tikv-client/codec';
import { authMethods, authpb } from '@tikv-client/etcd-proto';
import { InvalidArgumentError } from '@tikv-client/errors';
import type { CallOptions } from '@tikv-client/runtime';
import { OptionWarnings, rejectOptions } from '../arguments/check-options.js';
import type { KeyOrRange } from '../arguments/key-range.js';
import { toRange } from '../arguments/key-range.js';
import type { EtcdCaller } from '../call/etcd-caller.js';

/** A role's permission on a key or a range of keys. */
export interface Permission {
  /** The kind of access that is granted. */
  readonly type: 'read' | 'write' | 'readWrite';
  /** The key, or the start of the range. */
  readonly key: OwnedBytes;
  /**
   * The exclusive end of the range, as in etcd's API. Empty means one key, and a zero byte means all keys from `key`
   * on.
   */
  readonly rangeEnd: OwnedBytes;
}

const types = {
  read: authpb.Permission_Type.READ,
  write: authpb.Permission_Type.WRITE,
  readWrite: authpb.Permission_Type.READWRITE,
} as const;
const typeNames = ['read', 'write', 'readWrite'] as const;

/** The options with which other clients turn a key into a range. */
const rangeOptions = ['prefix', 'fromKey', 'end', 'rangeEnd', 'range_end'];
const rangeAdvice = "pass { prefix: 'a/' } or { start, end } in place of the key";

const idempotent = (operation: string) => ({ operation, repeatable: true });
const nonIdempotent = (operation: string) => ({ operation, repeatable: false });

/** The API for users, roles and permissions, available as `client.auth`. */
export class Auth {
  readonly #caller: EtcdCaller;
  readonly #options = new OptionWarnings();

  constructor(caller: EtcdCaller) {
    this.#caller = caller;
  }

  /** Enables authentication. A user `root` with the role `root` must exist. */
  async enable(options?: CallOptions): Promise<void> {
    this.#options.check('auth.enable', options);
    await this.#caller.call(authMethods.AuthEnable, {}, options, idempotent('auth enable'));
  }

  /** Disables authentication. */
  async disable(options?: CallOptions): Promise<void> {
    this.#options.check('auth.disable', options);
    await this.#caller.call(authMethods.AuthDisable, {}, options, idempotent('auth disable'));
  }

  /** Returns whether authentication is enabled. */
  async enabled(options?: CallOptions): Promise<boolean> {
    this.#options.check('auth.enabled', options);
    return (await this.#caller.call(authMethods.AuthStatus, {}, options, idempotent('auth status'))).enabled;
  }

  /** Creates a user. A user without a password can authenticate only with a client certificate of that name. */
  async addUser(name: string, password?: string, options?: CallOptions): Promise<void> {
    checkString(name, 'name');
    if (password !== undefined) {
      checkString(password, 'password');
      rejectOptions(options, ['noPassword'], 'omit the password for a user without one');
    }
    this.#options.check('auth.addUser', options);
    const fields = { name, password: password ?? '', options: { noPassword: password === undefined } };
    await this.#caller.call(authMethods.UserAdd, fields, options, nonIdempotent('user add'));
  }

  /** Deletes a user. */
  async deleteUser(name: string, options?: CallOptions): Promise<void> {
    checkString(name, 'name');
    this.#options.check('auth.deleteUser', options);
    await this.#caller.call(authMethods.UserDelete, { name }, options, nonIdempotent('user delete'));
  }

  /** Changes a user's password. */
  async changePassword(name: string, password: string, options?: CallOptions): Promise<void> {
    checkString(name, 'name');
    checkString(password, 'password');
    rejectOptions(options, ['noPassword'], 'a password cannot be removed');
    this.#options.check('auth.changePassword', options);
    await this.#caller.call(authMethods.UserChangePassword, { name, password }, options, idempotent('password change'));
  }

  /** Returns the names of all users. */
  async users(options?: CallOptions): Promise<string[]> {
    this.#options.check('auth.users', options);
    return (await this.#caller.call(authMethods.UserList, {}, options, idempotent('user list'))).users;
  }

  /** Returns the names of a user's roles. */
  async rolesOf(user: string, options?: CallOptions): Promise<string[]> {
    checkString(user, 'user');
    this.#options.check('auth.rolesOf', options);
    return (await this.#caller.call(authMethods.UserGet, { name: user }, options, idempotent('user get'))).roles;
  }

  /** Grants a role to a user. */
  async grantRole(user: string, role: string, options?: CallOptions): Promise<void> {
    checkString(user, 'user');
    checkString(role, 'role');
    this.#options.check('auth.grantRole', options);
    await this.#caller.call(authMethods.UserGrantRole, { user, role }, options, nonIdempotent('role grant'));
  }

  /** Revokes a role from a user. */
  async revokeRole(user: string, role: string, options?: CallOptions): Promise<void> {
    checkString(user, 'user');
    checkString(role, 'role');
    this.#options.check('auth.revokeRole', options);
    await this.#caller.call(authMethods.UserRevokeRole, { name: user, role }, options, nonIdempotent('role revoke'));
  }

  /** Creates a role without permissions. */
  async addRole(name: string, options?: CallOptions): Promise<void> {
    checkString(name, 'name');
    this.#options.check('auth.addRole', options);
    await this.#caller.call(authMethods.RoleAdd, { name }, options, nonIdempotent('role add'));
  }

  /** Deletes a role. */
  async deleteRole(role: string, options?: CallOptions): Promise<void> {
    checkString(role, 'role');
    this.#options.check('auth.deleteRole', options);
    await this.#caller.call(authMethods.RoleDelete, { role }, options, nonIdempotent('role delete'));
  }

  /** Returns the names of all roles. */
  async roles(options?: CallOptions): Promise<string[]> {
    this.#options.check('auth.roles', options);
    return (await this.#caller.call(authMethods.RoleList, {}, options, idempotent('role list'))).roles;
  }

  /** Returns a role's permissions. */
  async permissionsOf(role: string, options?: CallOptions): Promise<Permission[]> {
    checkString(role, 'role');
    this.#options.check('auth.permissionsOf', options);
    const { perm } = await this.#caller.call(authMethods.RoleGet, { role }, options, idempotent('role get'));
    return perm.map(({ permType, key, rangeEnd }) => {
      return { type: typeNames[permType] ?? 'read', key: copyBytes(key), rangeEnd: copyBytes(rangeEnd) };
    });
  }

  /** Grants a role access to a key or range. */
  async grantPermission(
    role: string,
    type: Permission['type'],
    range: KeyOrRange,
    options?: CallOptions,
  ): Promise<void> {
    checkString(role, 'role');
    rejectOptions(options, rangeOptions, rangeAdvice);
    this.#options.check('auth.grantPermission', options);
    if (!Object.hasOwn(types, type)) throw InvalidArgumentError.of('type', "'read', 'write' or 'readWrite'", type);
    const fields = { name: role, perm: { permType: types[type], ...toRange(range, 'range') } };
    await this.#caller.call(authMethods.RoleGrantPermission, fields, options, idempotent('permission grant'));
  }

  /** Revokes a role's permission on exactly this key or range. */
  async revokePermission(role: string, range: KeyOrRange, options?: CallOptions): Promise<void> {
    checkString(role, 'role');
    rejectOptions(options, rangeOptions, rangeAdvice);
    this.#options.check('auth.revokePermission', options);
    const fields = { role, ...toRange(range, 'range') };
    await this.#caller.call(authMethods.RoleRevokePermission, fields, options, nonIdempotent('permission revoke'));
  }
}

/** The error omits the value, which may hold a password. */
function checkString(value: unknown, field: string): void {
  if (typeof value !== 'string') throw new InvalidArgumentError(field, 'a string');
}
