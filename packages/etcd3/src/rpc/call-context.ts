import type * as admin from './admin-messages.js';
import type * as auth from './auth-messages.js';
import type * as kv from './kv-messages.js';
import type * as lease from './lease-messages.js';

/** The name of one of etcd's services. */
export type ServiceName = 'KV' | 'Watch' | 'Lease' | 'Cluster' | 'Maintenance' | 'Auth';

type Unary<Service, Method, Params> = { service: Service; method: Method; isStream: false; params: Params };
type Stream<Service, Method> = { service: Service; method: Method; isStream: true };

/** The call that a `defaultCallOptions` function returns the options of. */
export type CallContext =
  | Unary<'KV', 'range', kv.IRangeRequest>
  | Unary<'KV', 'put', kv.IPutRequest>
  | Unary<'KV', 'deleteRange', kv.IDeleteRangeRequest>
  | Unary<'KV', 'txn', kv.ITxnRequest>
  | Unary<'KV', 'compact', kv.ICompactionRequest>
  | Unary<'Lease', 'leaseGrant', lease.ILeaseGrantRequest>
  | Unary<'Lease', 'leaseRevoke', lease.ILeaseRevokeRequest>
  | Unary<'Lease', 'leaseTimeToLive', lease.ILeaseTimeToLiveRequest>
  | Unary<'Lease', 'leaseLeases', lease.ILeaseLeasesRequest>
  | Unary<'Cluster', 'memberAdd', admin.IMemberAddRequest>
  | Unary<'Cluster', 'memberRemove', admin.IMemberRemoveRequest>
  | Unary<'Cluster', 'memberUpdate', admin.IMemberUpdateRequest>
  | Unary<'Cluster', 'memberList', admin.IMemberListRequest>
  | Unary<'Cluster', 'memberPromote', admin.IMemberPromoteRequest>
  | Unary<'Maintenance', 'alarm', admin.IAlarmRequest>
  | Unary<'Maintenance', 'status', admin.IStatusRequest>
  | Unary<'Maintenance', 'defragment', admin.IDefragmentRequest>
  | Unary<'Maintenance', 'hash', admin.IHashRequest>
  | Unary<'Maintenance', 'hashKV', admin.IHashKVRequest>
  | Unary<'Maintenance', 'moveLeader', admin.IMoveLeaderRequest>
  | Unary<'Maintenance', 'downgrade', admin.IDowngradeRequest>
  | Unary<'Auth', 'authEnable', auth.IAuthEnableRequest>
  | Unary<'Auth', 'authDisable', auth.IAuthDisableRequest>
  | Unary<'Auth', 'authStatus', auth.IAuthStatusRequest>
  | Unary<'Auth', 'authenticate', auth.IAuthenticateRequest>
  | Unary<'Auth', 'userAdd', auth.IAuthUserAddRequest>
  | Unary<'Auth', 'userGet', auth.IAuthUserGetRequest>
  | Unary<'Auth', 'userList', auth.IAuthUserListRequest>
  | Unary<'Auth', 'userDelete', auth.IAuthUserDeleteRequest>
  | Unary<'Auth', 'userChangePassword', auth.IAuthUserChangePasswordRequest>
  | Unary<'Auth', 'userGrantRole', auth.IAuthUserGrantRoleRequest>
  | Unary<'Auth', 'userRevokeRole', auth.IAuthUserRevokeRoleRequest>
  | Unary<'Auth', 'roleAdd', auth.IAuthRoleAddRequest>
  | Unary<'Auth', 'roleGet', auth.IAuthRoleGetRequest>
  | Unary<'Auth', 'roleList', auth.IAuthRoleListRequest>
  | Unary<'Auth', 'roleDelete', auth.IAuthRoleDeleteRequest>
  | Unary<'Auth', 'roleGrantPermission', auth.IAuthRoleGrantPermissionRequest>
  | Unary<'Auth', 'roleRevokePermission', auth.IAuthRoleRevokePermissionRequest>
  | Stream<'Watch', 'watch'>
  | Stream<'Lease', 'leaseKeepAlive'>
  | Stream<'Maintenance', 'snapshot'>;
