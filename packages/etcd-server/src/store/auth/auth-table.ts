import { authpb } from '@tikv-client/etcd-proto';
import type { WriteSink } from '../store-writes.js';
import { keyToString } from '../key-string.js';
import type { KeyString } from '../key-string.js';
import { Refusal } from '../etcd-errors.js';
import { Intervals } from './intervals.js';

const { Permission_Type: PermissionType } = authpb;
const knownTypes = new Set([PermissionType.READ, PermissionType.WRITE, PermissionType.READWRITE]);

/** The name of the user, and of the role, that has all permissions. */
export const root = 'root';

/** The user who made a request, and the auth revision at which that user was authenticated. */
export interface Caller {
  /** The user name, or `''` for an anonymous caller. */
  readonly user: string;
  /** The auth revision, or 0 for an anonymous caller. */
  readonly authRevision: number;
}

/** The caller of every request while authentication is off. */
export const anonymous: Caller = Object.freeze({ user: '', authRevision: 0 });

/**
 * The rules by which permissions are checked. `log` accepts all that `etcd` does. It also treats a permission of an
 * unknown type as one to read and write, and accepts some empty ranges outside the permissions. Entries of a Raft log
 * must always be applied by those rules, or a replayed log or a member of release 0.4 would reach another state.
 */
export type AccessRules = 'etcd' | 'log';

/** The key ranges that a user may read and write. */
interface Permissions {
  readonly read: Intervals;
  readonly write: Intervals;
}

/** The replicated users and roles, and whether authentication is enabled. Tokens are local to each member. */
export class AuthTable {
  readonly #writes: WriteSink;
  readonly #users = new Map<string, authpb.User>();
  readonly #roles = new Map<string, authpb.Role>();
  readonly #permissions = new Map<string, Readonly<Record<AccessRules, Permissions>>>();
  #enabled = false;
  #revision = 1;

  constructor(writes: WriteSink) {
    this.#writes = writes;
  }

  get enabled(): boolean {
    return this.#enabled;
  }

  /** The auth revision, which counts changes of users, roles and permissions. */
  get revision(): number {
    return this.#revision;
  }

  user(name: string): authpb.User | undefined {
    return this.#users.get(name);
  }

  role(name: string): authpb.Role | undefined {
    return this.#roles.get(name);
  }

  userNames(): string[] {
    return [...this.#users.keys()].toSorted(byBytes);
  }

  roleNames(): string[] {
    return [...this.#roles.keys()].toSorted(byBytes);
  }

  hasRole(user: string, role: string): boolean {
    return this.#users.get(user)?.roles.includes(role) ?? false;
  }

  /** Enables authentication. The revision stays, because no permission changes. */
  enable(): void {
    this.#enabled = true;
    this.#saveState();
  }

  disable(): void {
    this.#enabled = false;
    this.#changed();
  }

  /** Creates or replaces a user. Like the other changes of users and roles, it increments the revision. */
  setUser(user: authpb.User): void {
    this.#putUser(user);
    this.#changed();
  }

  deleteUser(name: string): void {
    this.#users.delete(name);
    this.#writes.delete('auth', entryKey('u', name));
    this.#changed();
  }

  setRole(role: authpb.Role): void {
    this.#roles.set(Buffer.from(role.name).toString(), role);
    this.#writes.put('auth', entryKey('r', Buffer.from(role.name).toString()), authpb.Role.encode(role).finish());
    this.#changed();
  }

  /** Deletes a role, and revokes it from every user. */
  deleteRole(name: string): void {
    this.#roles.delete(name);
    this.#writes.delete('auth', entryKey('r', name));
    for (const user of this.#users.values()) {
      if (user.roles.includes(name)) this.#putUser({ ...user, roles: user.roles.filter((role) => role !== name) });
    }
    this.#changed();
  }

  /** @throws Refusal unless the caller has the root role */
  requireAdmin({ user: name }: Caller): void {
    if (!this.#enabled) return;
    if (name === '') throw new Refusal('user-empty');
    const user = this.#users.get(name);
    if (user === undefined) throw new Refusal('user-not-found');
    if (!user.roles.includes(root)) throw new Refusal('permission-denied');
  }

  isAdmin(caller: Caller): boolean {
    return !this.#enabled || this.hasRole(caller.user, root);
  }

  /** @throws Refusal unless the caller may read the whole range */
  requireRead(caller: Caller, key: Uint8Array, rangeEnd: Uint8Array, rules: AccessRules = 'etcd'): void {
    this.#require(caller, 'read', key, rangeEnd, rules);
  }

  /** @throws Refusal unless the caller may write the whole range */
  requireWrite(caller: Caller, key: Uint8Array, rangeEnd: Uint8Array, rules: AccessRules = 'etcd'): void {
    this.#require(caller, 'write', key, rangeEnd, rules);
  }

  /** Returns the first key from `key` on for which `requireWrite` throws, or `undefined` if there is none. */
  writableUntil(caller: Caller, key: KeyString): KeyString | undefined {
    if (!this.#enabled) return undefined;
    const user = this.#users.get(caller.user);
    if (user === undefined || caller.authRevision < this.#revision) return key;
    return user.roles.includes(root) ? undefined : this.#permissionsOf(user).etcd.write.firstGap(key);
  }

  clear(): void {
    this.#users.clear();
    this.#roles.clear();
    this.#permissions.clear();
    this.#enabled = false;
    this.#revision = 1;
  }

  /** Loads a user, a role or the auth state from its stored form. */
  restore(key: Uint8Array, value: Uint8Array): void {
    const name = Buffer.from(key).toString('utf8', 1);
    if (key[0] === kindByte('u')) this.#users.set(name, authpb.User.decode(value));
    else if (key[0] === kindByte('r')) this.#roles.set(name, authpb.Role.decode(value));
    else {
      const view = new DataView(value.buffer, value.byteOffset);
      this.#revision = Number(view.getBigUint64(0));
      this.#enabled = view.getUint8(8) === 1;
    }
  }

  #require(caller: Caller, kind: keyof Permissions, key: Uint8Array, rangeEnd: Uint8Array, rules: AccessRules): void {
    if (!this.#enabled) return;
    if (caller.authRevision === 0) throw new Refusal('user-empty');
    if (caller.authRevision < this.#revision) throw new Refusal('old-auth-revision');
    const user = this.#users.get(caller.user);
    if (user === undefined) throw new Refusal('permission-denied');
    if (user.roles.includes(root)) return;
    const granted = this.#permissionsOf(user)[rules][kind];
    const range = interval(key, rangeEnd);
    if (!(rules === 'log' ? granted.reaches(range) : granted.covers(range))) throw new Refusal('permission-denied');
  }

  #permissionsOf(user: authpb.User): Readonly<Record<AccessRules, Permissions>> {
    const name = Buffer.from(user.name).toString();
    let permissions = this.#permissions.get(name);
    if (permissions === undefined) {
      const granted = user.roles.flatMap((role) => this.#roles.get(role)?.keyPermission ?? []);
      const known = granted.filter(({ permType }) => knownTypes.has(permType));
      const log = rangesOf(granted);
      permissions = { log, etcd: known.length === granted.length ? log : rangesOf(known) };
      this.#permissions.set(name, permissions);
    }
    return permissions;
  }

  #putUser(user: authpb.User): void {
    const name = Buffer.from(user.name).toString();
    this.#users.set(name, user);
    this.#writes.put('auth', entryKey('u', name), authpb.User.encode(user).finish());
  }

  #changed(): void {
    this.#revision += 1;
    this.#permissions.clear();
    this.#saveState();
  }

  #saveState(): void {
    this.#writes.put('auth', entryKey('s', ''), encodeAuthState(this.#revision, this.#enabled));
  }
}

export function encodeAuthState(revision: number, enabled: boolean): Uint8Array {
  const value = Buffer.alloc(9);
  value.writeBigUInt64BE(BigInt(revision), 0);
  value[8] = enabled ? 1 : 0;
  return value;
}

function rangesOf(granted: readonly authpb.Permission[]): Permissions {
  const intervals = (except: authpb.Permission_Type): Intervals =>
    new Intervals(
      granted.filter(({ permType }) => permType !== except).map(({ key, rangeEnd }) => interval(key, rangeEnd)),
    );
  return { read: intervals(PermissionType.WRITE), write: intervals(PermissionType.READ) };
}

/** Converts an etcd range to an interval. An empty end means one key, and a single zero byte means no upper bound. */
function interval(key: Uint8Array, rangeEnd: Uint8Array): { readonly start: string; readonly end: string | undefined } {
  const start = keyToString(key);
  if (rangeEnd.length === 0) return { start, end: `${start}\0` };
  if (rangeEnd.length === 1 && rangeEnd[0] === 0) return { start, end: undefined };
  return { start, end: keyToString(rangeEnd) };
}

/** The key prefixes of users, roles and the auth state. */
type EntryKind = 'u' | 'r' | 's';

function kindByte(kind: EntryKind): number {
  return kind.charCodeAt(0);
}

/** Returns the engine key of a user, a role or the auth state. */
export function entryKey(kind: EntryKind, name: string): Uint8Array {
  return Buffer.from(kind + name);
}

function byBytes(a: string, b: string): number {
  return Buffer.compare(Buffer.from(a), Buffer.from(b));
}
