import type { CallOptions } from './call/options.js';
import { Range } from './kv/range.js';
import type { Permission } from './rpc/enums.js';
import type { AuthClient } from './services/clients.js';

/** A permission on a range or on one key. */
export type IPermissionRequest =
  | { permission: keyof typeof Permission; range: Range }
  | { permission: keyof typeof Permission; key: Buffer | string };

/** A permission that a role has. */
export type IPermissionResult = { permission: keyof typeof Permission; range: Range };

/** A role, as returned by `role` and `getRoles`. Methods that change it return the role. */
export class Role {
  /** The role's name. */
  readonly name: string;
  readonly #auth: AuthClient;

  constructor(auth: AuthClient, name: string) {
    this.#auth = auth;
    this.name = name;
  }

  /** Creates the role. */
  async create(options?: CallOptions): Promise<this> {
    await this.#auth.roleAdd({ name: this.name }, options);
    return this;
  }

  /** Deletes the role. */
  async delete(options?: CallOptions): Promise<this> {
    await this.#auth.roleDelete({ role: this.name }, options);
    return this;
  }

  /** Grants one or more permissions. */
  async grant(permissions: IPermissionRequest | IPermissionRequest[], options?: CallOptions): Promise<this> {
    for (const one of [permissions].flat()) {
      const perm = { permType: one.permission, ...keysOf(one) };
      await this.#auth.roleGrantPermission({ name: this.name, perm }, options);
    }
    return this;
  }

  /** Revokes the permissions on exactly these keys or ranges. */
  async revoke(permissions: IPermissionRequest | IPermissionRequest[], options?: CallOptions): Promise<this> {
    for (const one of [permissions].flat()) {
      await this.#auth.roleRevokePermission({ role: this.name, ...keysOf(one) }, options);
    }
    return this;
  }

  /** Returns the role's permissions. */
  async permissions(options?: CallOptions): Promise<IPermissionResult[]> {
    const { perm } = await this.#auth.roleGet({ role: this.name }, options);
    return perm.map(({ permType, key, range_end }) => ({ permission: permType, range: new Range(key, range_end) }));
  }

  /** Grants the role to a user. */
  async addUser(user: string | User, options?: CallOptions): Promise<this> {
    await this.#auth.userGrantRole({ user: nameOf(user), role: this.name }, options);
    return this;
  }

  /** Revokes the role from a user. */
  async removeUser(user: string | User, options?: CallOptions): Promise<this> {
    await this.#auth.userRevokeRole({ name: nameOf(user), role: this.name }, options);
    return this;
  }
}

/** A user, as returned by `user` and `getUsers`. Methods that change it return the user. */
export class User {
  /** The user's name. */
  readonly name: string;
  readonly #auth: AuthClient;

  constructor(auth: AuthClient, name: string) {
    this.#auth = auth;
    this.name = name;
  }

  /** Creates the user. */
  async create(password: string, options?: CallOptions): Promise<this> {
    await this.#auth.userAdd({ name: this.name, password }, options);
    return this;
  }

  /** Changes the user's password. */
  async setPassword(password: string, options?: CallOptions): Promise<this> {
    await this.#auth.userChangePassword({ name: this.name, password }, options);
    return this;
  }

  /** Deletes the user. */
  async delete(options?: CallOptions): Promise<this> {
    await this.#auth.userDelete({ name: this.name }, options);
    return this;
  }

  /** Returns the user's roles. */
  async roles(options?: CallOptions): Promise<Role[]> {
    return (await this.#auth.userGet({ name: this.name }, options)).roles.map((name) => new Role(this.#auth, name));
  }

  /** Grants a role to the user. */
  async addRole(role: string | Role, options?: CallOptions): Promise<this> {
    await this.#auth.userGrantRole({ user: this.name, role: nameOf(role) }, options);
    return this;
  }

  /** Revokes a role from the user. */
  async removeRole(role: string | Role, options?: CallOptions): Promise<this> {
    await this.#auth.userRevokeRole({ name: this.name, role: nameOf(role) }, options);
    return this;
  }
}

function nameOf(named: string | Role | User): string {
  return typeof named === 'string' ? named : named.name;
}

function keysOf(permission: IPermissionRequest): { key: Buffer; range_end: Buffer } {
  const { start, end } = Range.from('key' in permission ? permission.key : permission.range);
  return { key: start, range_end: end };
}
