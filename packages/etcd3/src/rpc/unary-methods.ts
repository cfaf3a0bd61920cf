import { authMethods, clusterMethods, kvMethods, leaseMethods, maintenanceMethods } from '@tikv-client/etcd-proto';
import type { DeepPartial, Method, etcdserverpb } from '@tikv-client/etcd-proto';
import type { IPermission, IUserAddOptions } from './auth-messages.js';
import { AlarmAction, AlarmType, DowngradeAction, Permission } from './enums.js';
import { bytes, enumValue, int64, ownBuffer, text } from './fields.js';
import * as kv from './kv-conversion.js';

/** How a call may be sent. */
interface Policy {
  readonly idempotent?: boolean | undefined;
  readonly leaderless?: boolean | undefined;
  /** The timeout without a deadline, if it is not the usual one. */
  readonly timeoutMs?: number | undefined;
}

/** One unary RPC, with the conversions between `etcd3`'s messages and `etcd-proto`'s. */
export interface UnaryMethod {
  readonly method: Method<object, object>;
  toRequest(params: unknown): object;
  policy(request: object): Policy;
  fromResponse(response: object): unknown;
}

const once: Policy = {};
const idempotent: Policy = { idempotent: true };
const local: Policy = { idempotent: true, leaderless: true };
/** The timeout of calls that process a member's whole database. */
const slowMs = 600_000;

function unary<Req, Res, Params = Readonly<Record<string, unknown>>>(
  method: Method<Req, Res>,
  policy: Policy | ((request: Req) => Policy),
  toRequest: (params: Params) => NoInfer<DeepPartial<Req>> | NoInfer<Req> = () => ({}) as Req,
  fromResponse: (response: Res) => unknown = fromMessage,
): UnaryMethod {
  return {
    method,
    toRequest,
    fromResponse,
    policy: typeof policy === 'function' ? policy : () => policy,
  } as UnaryMethod;
}

/** The fields of responses outside the KV service that `etcd3` names differently. */
const renamed: Readonly<Record<string, string>> = { rangeEnd: 'range_end', compactRevision: 'compact_revision' };
const enums: Readonly<Record<string, object>> = { permType: Permission, alarm: AlarmType };

/** Converts a response outside the KV service, or one of its fields. */
function fromMessage(value: unknown, field = ''): unknown {
  if (value === undefined) return kv.absent;
  if (field === 'header') return kv.fromHeader(value as etcdserverpb.ResponseHeader);
  if (typeof value === 'bigint') return String(value);
  if (typeof value === 'number') return (enums[field] as Record<number, string> | undefined)?.[value] ?? value;
  if (ArrayBuffer.isView(value)) return ownBuffer(value as Uint8Array);
  if (Array.isArray(value)) return value.map((item) => fromMessage(item));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, one]) => [renamed[name] ?? name, fromMessage(one, name)]),
  );
}

/** Returns the conversion of a request whose fields are all strings. */
function strings<Field extends string>(...fields: Field[]) {
  return (params: Readonly<Record<string, unknown>>) =>
    Object.fromEntries(fields.map((field) => [field, text(params[field], field)])) as Record<Field, string>;
}

const byId = ({ ID }: { ID?: unknown }) => ({ ID: int64(ID, 'ID') });
const urls = (list: unknown) => [list ?? []].flat().map((url) => text(url, 'peerURLs'));
const range = ({ key, range_end }: { key?: unknown; range_end?: unknown }) => ({
  key: bytes(key, 'key'),
  rangeEnd: bytes(range_end, 'range_end'),
});

/** The unary RPCs by `etcd3`'s method names, which are unique across services. */
export const unaryMethods: Readonly<Record<string, UnaryMethod>> = {
  range: unary(
    kvMethods.Range,
    ({ serializable }) => (serializable ? local : idempotent),
    kv.toRangeRequest,
    kv.fromRangeResponse,
  ),
  put: unary(kvMethods.Put, once, kv.toPutRequest, kv.fromPutResponse),
  deleteRange: unary(kvMethods.DeleteRange, once, kv.toDeleteRequest, kv.fromDeleteResponse),
  txn: unary(kvMethods.Txn, (txn) => (kv.writes(txn) ? once : idempotent), kv.toTxnRequest, kv.fromTxnResponse),
  compact: unary(kvMethods.Compact, { timeoutMs: slowMs }, ({ revision, physical }) => ({
    revision: int64(revision, 'revision'),
    physical: Boolean(physical),
  })),

  leaseGrant: unary(
    leaseMethods.LeaseGrant,
    // A repeated grant without an ID leaves at most an unused lease. The owner of a short lease must learn of an outage
    // about as soon as if it had lost the lease.
    ({ ID, TTL }) => ({ idempotent: ID === 0n, timeoutMs: TTL < 5n ? 5_000 : undefined }),
    ({ ID, TTL }) => ({ ID: int64(ID, 'ID'), TTL: int64(TTL, 'TTL') }),
  ),
  leaseRevoke: unary(leaseMethods.LeaseRevoke, idempotent, byId),
  leaseTimeToLive: unary(leaseMethods.LeaseTimeToLive, idempotent, ({ ID, keys }) => ({
    ID: int64(ID, 'ID'),
    keys: Boolean(keys),
  })),
  leaseLeases: unary(leaseMethods.LeaseLeases, idempotent),

  memberAdd: unary(clusterMethods.MemberAdd, once, ({ peerURLs, isLearner }) => ({
    peerURLs: urls(peerURLs),
    isLearner: Boolean(isLearner),
  })),
  memberRemove: unary(clusterMethods.MemberRemove, once, byId),
  memberUpdate: unary(clusterMethods.MemberUpdate, once, ({ ID, peerURLs }) => ({
    ID: int64(ID, 'ID'),
    peerURLs: urls(peerURLs),
  })),
  memberList: unary(
    clusterMethods.MemberList,
    ({ linearizable }) => (linearizable ? idempotent : local),
    ({ linearizable }) => ({ linearizable: Boolean(linearizable) }),
  ),
  memberPromote: unary(clusterMethods.MemberPromote, once, byId),

  alarm: unary(maintenanceMethods.Alarm, idempotent, ({ action, memberID, alarm }) => ({
    action: enumValue(AlarmAction, action, 'action'),
    memberID: int64(memberID, 'memberID'),
    alarm: enumValue(AlarmType, alarm, 'alarm'),
  })),
  status: unary(maintenanceMethods.Status, local),
  defragment: unary(maintenanceMethods.Defragment, { leaderless: true, timeoutMs: slowMs }),
  hash: unary(maintenanceMethods.Hash, { leaderless: true, timeoutMs: slowMs }),
  hashKV: unary(maintenanceMethods.HashKV, { leaderless: true, timeoutMs: slowMs }, ({ revision }) => ({
    revision: int64(revision, 'revision'),
  })),
  moveLeader: unary(maintenanceMethods.MoveLeader, once, ({ targetID }) => ({ targetID: int64(targetID, 'targetID') })),
  downgrade: unary(maintenanceMethods.Downgrade, once, ({ action, version = '' }) => ({
    action: enumValue(DowngradeAction, action, 'action'),
    version: text(version, 'version'),
  })),

  authEnable: unary(authMethods.AuthEnable, idempotent),
  authDisable: unary(authMethods.AuthDisable, idempotent),
  authStatus: unary(authMethods.AuthStatus, idempotent),
  authenticate: unary(authMethods.Authenticate, idempotent, strings('name', 'password')),
  userAdd: unary(authMethods.UserAdd, once, ({ name, password, options }) => {
    const noPassword = Boolean((options as IUserAddOptions | undefined)?.no_password);
    return {
      name: text(name, 'name'),
      password: noPassword ? '' : text(password, 'password'),
      options: { noPassword },
    };
  }),
  userGet: unary(authMethods.UserGet, idempotent, strings('name')),
  userList: unary(authMethods.UserList, idempotent),
  userDelete: unary(authMethods.UserDelete, once, strings('name')),
  userChangePassword: unary(authMethods.UserChangePassword, idempotent, strings('name', 'password')),
  userGrantRole: unary(authMethods.UserGrantRole, once, strings('user', 'role')),
  userRevokeRole: unary(authMethods.UserRevokeRole, once, strings('name', 'role')),
  roleAdd: unary(authMethods.RoleAdd, once, strings('name')),
  roleGet: unary(authMethods.RoleGet, idempotent, strings('role')),
  roleList: unary(authMethods.RoleList, idempotent),
  roleDelete: unary(authMethods.RoleDelete, once, strings('role')),
  roleGrantPermission: unary(authMethods.RoleGrantPermission, idempotent, ({ name, perm = {} }) => ({
    name: text(name, 'name'),
    perm: {
      permType: enumValue(Permission, (perm as IPermission).permType, 'permType'),
      ...range(perm as IPermission),
    },
  })),
  roleRevokePermission: unary(authMethods.RoleRevokePermission, once, (params) => ({
    role: text(params['role'], 'role'),
    ...range(params),
  })),
};
