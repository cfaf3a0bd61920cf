import { authpb } from '@tikv-client/etcd-proto';
import type { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { root } from '../auth/auth-table.js';
import type { AuthTable } from '../auth/auth-table.js';
import type { Command, CommandKind } from '../command.js';
import { Refusal } from '../etcd-errors.js';
import { headerAt } from '../mvcc/range-read.js';
import type { CommandHandler, CommandHandlers, TokenEvents } from './command-handler.js';

/** The commands that require the root role. */
const adminKinds: ReadonlySet<CommandKind> = new Set<CommandKind>([
  'authEnable',
  'authDisable',
  'userAdd',
  'userDelete',
  'userList',
  'userChangePassword',
  'userGrantRole',
  'userRevokeRole',
  'roleAdd',
  'roleDelete',
  'roleList',
  'roleGrantPermission',
  'roleRevokePermission',
]);

type AuthKind =
  | 'authEnable'
  | 'authDisable'
  | 'authStatus'
  | 'authenticate'
  | 'userAdd'
  | 'userGet'
  | 'userList'
  | 'userDelete'
  | 'userChangePassword'
  | 'userGrantRole'
  | 'userRevokeRole'
  | 'roleAdd'
  | 'roleGet'
  | 'roleList'
  | 'roleDelete'
  | 'roleGrantPermission'
  | 'roleRevokePermission';

const reads = authHandler(false);
const writes = authHandler(true);

/** The commands of the Auth service. They touch no key and no lease. */
export const authCommands: CommandHandlers<AuthKind> = {
  authEnable: writes,
  authDisable: writes,
  authStatus: reads,
  authenticate: writes,
  userAdd: writes,
  userGet: reads,
  userList: reads,
  userDelete: writes,
  userChangePassword: writes,
  userGrantRole: writes,
  userRevokeRole: writes,
  roleAdd: writes,
  roleGet: reads,
  roleList: reads,
  roleDelete: writes,
  roleGrantPermission: writes,
  roleRevokePermission: writes,
};

function authHandler(changesTables: boolean): CommandHandler<AuthKind> {
  return {
    footprint(_command, footprint) {
      footprint.changesTables = changesTables;
    },
    apply: (command, { state, events, position }) => ({
      header: headerAt(state.keys.revision),
      ...applyAuthCommand(state.auth, events, command, position.index),
    }),
  };
}

/**
 * Applies a command on users and roles, and returns its response without a header. The entry's `index` makes tokens
 * unique.
 * @throws Refusal without having changed anything
 */
function applyAuthCommand(auth: AuthTable, tokens: TokenEvents, command: Command<AuthKind>, index: bigint): object {
  const { kind, request, caller } = command;
  if (adminKinds.has(kind)) auth.requireAdmin(caller);
  switch (kind) {
    case 'authEnable': {
      if (auth.enabled) return {};
      const user = auth.user(root);
      if (user === undefined) throw new Refusal('root-user-missing');
      if (!user.roles.includes(root)) throw new Refusal('root-role-missing');
      auth.enable();
      return {};
    }
    case 'authDisable':
      if (auth.enabled) {
        auth.disable();
        tokens.revoked(undefined);
      }
      return {};
    case 'authStatus':
      return { enabled: auth.enabled, authRevision: BigInt(auth.revision) };
    case 'authenticate': {
      if (!auth.enabled) throw new Refusal('auth-not-enabled');
      const user = auth.user(request.name);
      if (user === undefined || user.options?.noPassword === true) throw new Refusal('auth-failed');
      const token = `${request.password}.${index}`;
      tokens.assigned(token, request.name);
      return { token };
    }
    case 'userAdd':
      if (request.name === '') throw new Refusal('user-empty');
      if (auth.user(request.name) !== undefined) throw new Refusal('user-exists');
      auth.setUser({
        name: Buffer.from(request.name),
        password: Buffer.from(request.hashedPassword, 'base64'),
        roles: [],
        options: request.options ?? { noPassword: false },
      });
      return {};
    case 'userGet':
      if (!auth.isAdmin(caller) && request.name !== caller.user) auth.requireAdmin(caller);
      return { roles: existingUser(auth, request.name).roles.slice() };
    case 'userList':
      return { users: auth.userNames() };
    case 'userDelete':
      if (auth.enabled && request.name === root) throw new Refusal('invalid-auth-management');
      existingUser(auth, request.name);
      auth.deleteUser(request.name);
      tokens.revoked(request.name);
      return {};
    case 'userChangePassword': {
      const user = existingUser(auth, request.name);
      const hasPassword = user.options?.noPassword !== true;
      if (hasPassword && !isBase64(request.hashedPassword)) throw new Refusal('password-not-hashed');
      const password = hasPassword ? Buffer.from(request.hashedPassword, 'base64') : new Uint8Array(0);
      auth.setUser({ ...user, password });
      tokens.revoked(request.name);
      return {};
    }
    case 'userGrantRole': {
      const user = existingUser(auth, request.user);
      // The root role may be granted before it exists.
      if (request.role !== root) existingRole(auth, request.role);
      if (!user.roles.includes(request.role)) {
        auth.setUser({ ...user, roles: [...user.roles, request.role].toSorted(byBytes) });
      }
      return {};
    }
    case 'userRevokeRole': {
      if (auth.enabled && request.name === root && request.role === root) throw new Refusal('invalid-auth-management');
      const user = existingUser(auth, request.name);
      if (!user.roles.includes(request.role)) throw new Refusal('role-not-granted');
      auth.setUser({ ...user, roles: user.roles.filter((role) => role !== request.role) });
      return {};
    }
    case 'roleAdd':
      if (request.name === '') throw new Refusal('role-empty');
      if (auth.role(request.name) !== undefined) throw new Refusal('role-exists');
      auth.setRole({ name: Buffer.from(request.name), keyPermission: [] });
      return {};
    case 'roleGet': {
      if (!auth.isAdmin(caller) && !auth.hasRole(caller.user, request.role)) auth.requireAdmin(caller);
      const role = existingRole(auth, request.role);
      return { perm: request.role === root ? [everything] : role.keyPermission.slice() };
    }
    case 'roleList':
      return { roles: auth.roleNames() };
    case 'roleDelete':
      if (auth.enabled && request.role === root) throw new Refusal('invalid-auth-management');
      existingRole(auth, request.role);
      auth.deleteRole(request.role);
      return {};
    case 'roleGrantPermission':
      return grantPermission(auth, request);
    case 'roleRevokePermission': {
      const role = existingRole(auth, request.role);
      const kept = role.keyPermission.filter((permission) => !sameRange(permission, request));
      if (kept.length === role.keyPermission.length) throw new Refusal('permission-not-granted');
      auth.setRole({ ...role, keyPermission: kept });
      return {};
    }
  }
}

function grantPermission(auth: AuthTable, { name, perm }: rpc.AuthRoleGrantPermissionRequest): object {
  if (perm === undefined) throw new Refusal('permission-not-given');
  if (!isValidRange(perm)) throw new Refusal('invalid-auth-management');
  const role = existingRole(auth, name);
  const granted: authpb.Permission = {
    permType: perm.permType,
    key: Uint8Array.from(perm.key),
    rangeEnd: Uint8Array.from(perm.rangeEnd),
  };
  const others = role.keyPermission.filter((permission) => !sameRange(permission, granted));
  auth.setRole({ ...role, keyPermission: [...others, granted].toSorted((a, b) => Buffer.compare(a.key, b.key)) });
  return {};
}

function existingUser(auth: AuthTable, name: string): authpb.User {
  const user = auth.user(name);
  if (user === undefined) throw new Refusal('user-not-found');
  return user;
}

function existingRole(auth: AuthTable, name: string): authpb.Role {
  const role = auth.role(name);
  if (role === undefined) throw new Refusal('role-not-found');
  return role;
}

const everything: authpb.Permission = {
  permType: authpb.Permission_Type.READWRITE,
  key: new Uint8Array(0),
  rangeEnd: new Uint8Array(1),
};

interface Range {
  readonly key: Uint8Array;
  readonly rangeEnd: Uint8Array;
}

function sameRange(a: Range, b: Range): boolean {
  return Buffer.compare(a.key, b.key) === 0 && Buffer.compare(a.rangeEnd, b.rangeEnd) === 0;
}

function isValidRange({ key, rangeEnd }: Range): boolean {
  if (key.length === 0) return false;
  if (rangeEnd.length === 0 || (rangeEnd.length === 1 && rangeEnd[0] === 0)) return true;
  return Buffer.compare(key, rangeEnd) < 0;
}

function byBytes(a: string, b: string): number {
  return Buffer.compare(Buffer.from(a), Buffer.from(b));
}

function isBase64(text: string): boolean {
  return text.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(text);
}
