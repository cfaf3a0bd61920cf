import { method } from '@tikv-client/wire';
import * as election from './gen/election.js';
import * as lock from './gen/lock.js';
import * as rpc from './gen/rpc.js';

/** RPCs of `etcdserverpb.KV`: reads and writes of keys. */
export const kvMethods = {
  Range: method('unary', '/etcdserverpb.KV/Range', rpc.RangeRequest, rpc.RangeResponse),
  RangeStream: method('serverStream', '/etcdserverpb.KV/RangeStream', rpc.RangeRequest, rpc.RangeStreamResponse),
  Put: method('unary', '/etcdserverpb.KV/Put', rpc.PutRequest, rpc.PutResponse),
  DeleteRange: method('unary', '/etcdserverpb.KV/DeleteRange', rpc.DeleteRangeRequest, rpc.DeleteRangeResponse),
  Txn: method('unary', '/etcdserverpb.KV/Txn', rpc.TxnRequest, rpc.TxnResponse),
  Compact: method('unary', '/etcdserverpb.KV/Compact', rpc.CompactionRequest, rpc.CompactionResponse),
} as const;

/** RPCs of `etcdserverpb.Watch`: streams of key events. */
export const watchMethods = {
  Watch: method('bidi', '/etcdserverpb.Watch/Watch', rpc.WatchRequest, rpc.WatchResponse),
} as const;

/** RPCs of `etcdserverpb.Lease`: leases, whose keys expire unless a client renews them. */
export const leaseMethods = {
  LeaseGrant: method('unary', '/etcdserverpb.Lease/LeaseGrant', rpc.LeaseGrantRequest, rpc.LeaseGrantResponse),
  LeaseRevoke: method('unary', '/etcdserverpb.Lease/LeaseRevoke', rpc.LeaseRevokeRequest, rpc.LeaseRevokeResponse),
  LeaseKeepAlive: method(
    'bidi',
    '/etcdserverpb.Lease/LeaseKeepAlive',
    rpc.LeaseKeepAliveRequest,
    rpc.LeaseKeepAliveResponse,
  ),
  LeaseTimeToLive: method(
    'unary',
    '/etcdserverpb.Lease/LeaseTimeToLive',
    rpc.LeaseTimeToLiveRequest,
    rpc.LeaseTimeToLiveResponse,
  ),
  LeaseLeases: method('unary', '/etcdserverpb.Lease/LeaseLeases', rpc.LeaseLeasesRequest, rpc.LeaseLeasesResponse),
} as const;

/** RPCs of `etcdserverpb.Cluster`: membership. */
export const clusterMethods = {
  MemberAdd: method('unary', '/etcdserverpb.Cluster/MemberAdd', rpc.MemberAddRequest, rpc.MemberAddResponse),
  MemberRemove: method(
    'unary',
    '/etcdserverpb.Cluster/MemberRemove',
    rpc.MemberRemoveRequest,
    rpc.MemberRemoveResponse,
  ),
  MemberUpdate: method(
    'unary',
    '/etcdserverpb.Cluster/MemberUpdate',
    rpc.MemberUpdateRequest,
    rpc.MemberUpdateResponse,
  ),
  MemberList: method('unary', '/etcdserverpb.Cluster/MemberList', rpc.MemberListRequest, rpc.MemberListResponse),
  MemberPromote: method(
    'unary',
    '/etcdserverpb.Cluster/MemberPromote',
    rpc.MemberPromoteRequest,
    rpc.MemberPromoteResponse,
  ),
} as const;

/** RPCs of `etcdserverpb.Maintenance`: alarms, status, hashes, snapshots. */
export const maintenanceMethods = {
  Alarm: method('unary', '/etcdserverpb.Maintenance/Alarm', rpc.AlarmRequest, rpc.AlarmResponse),
  Status: method('unary', '/etcdserverpb.Maintenance/Status', rpc.StatusRequest, rpc.StatusResponse),
  Defragment: method('unary', '/etcdserverpb.Maintenance/Defragment', rpc.DefragmentRequest, rpc.DefragmentResponse),
  Hash: method('unary', '/etcdserverpb.Maintenance/Hash', rpc.HashRequest, rpc.HashResponse),
  HashKV: method('unary', '/etcdserverpb.Maintenance/HashKV', rpc.HashKVRequest, rpc.HashKVResponse),
  Snapshot: method('serverStream', '/etcdserverpb.Maintenance/Snapshot', rpc.SnapshotRequest, rpc.SnapshotResponse),
  MoveLeader: method('unary', '/etcdserverpb.Maintenance/MoveLeader', rpc.MoveLeaderRequest, rpc.MoveLeaderResponse),
  Downgrade: method('unary', '/etcdserverpb.Maintenance/Downgrade', rpc.DowngradeRequest, rpc.DowngradeResponse),
} as const;

/** RPCs of `etcdserverpb.Auth`: users, roles and their permissions. */
export const authMethods = {
  AuthEnable: method('unary', '/etcdserverpb.Auth/AuthEnable', rpc.AuthEnableRequest, rpc.AuthEnableResponse),
  AuthDisable: method('unary', '/etcdserverpb.Auth/AuthDisable', rpc.AuthDisableRequest, rpc.AuthDisableResponse),
  AuthStatus: method('unary', '/etcdserverpb.Auth/AuthStatus', rpc.AuthStatusRequest, rpc.AuthStatusResponse),
  Authenticate: method('unary', '/etcdserverpb.Auth/Authenticate', rpc.AuthenticateRequest, rpc.AuthenticateResponse),
  UserAdd: method('unary', '/etcdserverpb.Auth/UserAdd', rpc.AuthUserAddRequest, rpc.AuthUserAddResponse),
  UserGet: method('unary', '/etcdserverpb.Auth/UserGet', rpc.AuthUserGetRequest, rpc.AuthUserGetResponse),
  UserList: method('unary', '/etcdserverpb.Auth/UserList', rpc.AuthUserListRequest, rpc.AuthUserListResponse),
  UserDelete: method('unary', '/etcdserverpb.Auth/UserDelete', rpc.AuthUserDeleteRequest, rpc.AuthUserDeleteResponse),
  UserChangePassword: method(
    'unary',
    '/etcdserverpb.Auth/UserChangePassword',
    rpc.AuthUserChangePasswordRequest,
    rpc.AuthUserChangePasswordResponse,
  ),
  UserGrantRole: method(
    'unary',
    '/etcdserverpb.Auth/UserGrantRole',
    rpc.AuthUserGrantRoleRequest,
    rpc.AuthUserGrantRoleResponse,
  ),
  UserRevokeRole: method(
    'unary',
    '/etcdserverpb.Auth/UserRevokeRole',
    rpc.AuthUserRevokeRoleRequest,
    rpc.AuthUserRevokeRoleResponse,
  ),
  RoleAdd: method('unary', '/etcdserverpb.Auth/RoleAdd', rpc.AuthRoleAddRequest, rpc.AuthRoleAddResponse),
  RoleGet: method('unary', '/etcdserverpb.Auth/RoleGet', rpc.AuthRoleGetRequest, rpc.AuthRoleGetResponse),
  RoleList: method('unary', '/etcdserverpb.Auth/RoleList', rpc.AuthRoleListRequest, rpc.AuthRoleListResponse),
  RoleDelete: method('unary', '/etcdserverpb.Auth/RoleDelete', rpc.AuthRoleDeleteRequest, rpc.AuthRoleDeleteResponse),
  RoleGrantPermission: method(
    'unary',
    '/etcdserverpb.Auth/RoleGrantPermission',
    rpc.AuthRoleGrantPermissionRequest,
    rpc.AuthRoleGrantPermissionResponse,
  ),
  RoleRevokePermission: method(
    'unary',
    '/etcdserverpb.Auth/RoleRevokePermission',
    rpc.AuthRoleRevokePermissionRequest,
    rpc.AuthRoleRevokePermissionResponse,
  ),
} as const;

/** RPCs of `v3electionpb.Election`: named leader elections. */
export const electionMethods = {
  Campaign: method('unary', '/v3electionpb.Election/Campaign', election.CampaignRequest, election.CampaignResponse),
  Proclaim: method('unary', '/v3electionpb.Election/Proclaim', election.ProclaimRequest, election.ProclaimResponse),
  Leader: method('unary', '/v3electionpb.Election/Leader', election.LeaderRequest, election.LeaderResponse),
  Observe: method('serverStream', '/v3electionpb.Election/Observe', election.LeaderRequest, election.LeaderResponse),
  Resign: method('unary', '/v3electionpb.Election/Resign', election.ResignRequest, election.ResignResponse),
} as const;

/** RPCs of `v3lockpb.Lock`: named distributed locks. */
export const lockMethods = {
  Lock: method('unary', '/v3lockpb.Lock/Lock', lock.LockRequest, lock.LockResponse),
  Unlock: method('unary', '/v3lockpb.Lock/Unlock', lock.UnlockRequest, lock.UnlockResponse),
} as const;
