import type { Connection, ICallable } from '../call/connection.js';
import type { CallOptions } from '../call/options.js';
import { GRPCNotImplementedError } from '../errors.js';
import type * as admin from '../rpc/admin-messages.js';
import type * as auth from '../rpc/auth-messages.js';
import type * as kv from '../rpc/kv-messages.js';
import type * as lease from '../rpc/lease-messages.js';
import type * as watch from '../rpc/watch-messages.js';
import { keepAliveStream, snapshotStream } from './streams.js';
import type { IDuplexStream, IResponseStream } from './streams.js';

/** etcd's KV service, available as `client.kv`. Its keys are absolute, also in a namespace. */
export class KVClient {
  readonly #target: ICallable;

  constructor(target: ICallable) {
    this.#target = target;
  }

  /** Reads a key or a range. */
  range(request: kv.IRangeRequest, options?: CallOptions): Promise<kv.IRangeResponse> {
    return this.#target.exec('KV', 'range', request, options);
  }

  /** Writes a key. */
  put(request: kv.IPutRequest, options?: CallOptions): Promise<kv.IPutResponse> {
    return this.#target.exec('KV', 'put', request, options);
  }

  /** Deletes a key or a range. */
  deleteRange(request: kv.IDeleteRangeRequest, options?: CallOptions): Promise<kv.IDeleteRangeResponse> {
    return this.#target.exec('KV', 'deleteRange', request, options);
  }

  /** Runs a transaction. */
  txn(request: kv.ITxnRequest, options?: CallOptions): Promise<kv.ITxnResponse> {
    return this.#target.exec('KV', 'txn', request, options);
  }

  /** Discards the history before a revision. */
  compact(request: kv.ICompactionRequest, options?: CallOptions): Promise<kv.ICompactionResponse> {
    return this.#target.exec('KV', 'compact', request, options);
  }
}

/** etcd's Lease service, available as `client.leaseClient`. */
export class LeaseClient {
  readonly #target: Connection;

  constructor(target: Connection) {
    this.#target = target;
  }

  /** Grants a lease, which is not renewed. */
  leaseGrant(request: lease.ILeaseGrantRequest, options?: CallOptions): Promise<lease.ILeaseGrantResponse> {
    return this.#target.exec('Lease', 'leaseGrant', request, options);
  }

  /** Revokes a lease and deletes its keys. */
  leaseRevoke(request: lease.ILeaseRevokeRequest, options?: CallOptions): Promise<lease.ILeaseRevokeResponse> {
    return this.#target.exec('Lease', 'leaseRevoke', request, options);
  }

  /** Returns the remaining TTL of a lease. */
  leaseTimeToLive(
    request: lease.ILeaseTimeToLiveRequest,
    options?: CallOptions,
  ): Promise<lease.ILeaseTimeToLiveResponse> {
    return this.#target.exec('Lease', 'leaseTimeToLive', request, options);
  }

  /** Lists all leases. */
  leaseLeases(options?: CallOptions): Promise<lease.ILeaseLeasesResponse> {
    return this.#target.exec('Lease', 'leaseLeases', {}, options);
  }

  /** Opens a stream that renews a lease for each request. The response for a lease that does not exist has the TTL `'0'`. */
  async leaseKeepAlive(
    options?: CallOptions,
  ): Promise<IDuplexStream<lease.ILeaseKeepAliveRequest, lease.ILeaseKeepAliveResponse>> {
    return keepAliveStream(this.#target, options);
  }
}

/** etcd's Cluster service, available as `client.cluster`. */
export class ClusterClient {
  readonly #target: ICallable;

  constructor(target: ICallable) {
    this.#target = target;
  }

  /** Adds a member. */
  memberAdd(request: admin.IMemberAddRequest, options?: CallOptions): Promise<admin.IMemberAddResponse> {
    return this.#target.exec('Cluster', 'memberAdd', request, options);
  }

  /** Removes a member. */
  memberRemove(request: admin.IMemberRemoveRequest, options?: CallOptions): Promise<admin.IMemberRemoveResponse> {
    return this.#target.exec('Cluster', 'memberRemove', request, options);
  }

  /** Changes a member's peer URLs. */
  memberUpdate(request: admin.IMemberUpdateRequest, options?: CallOptions): Promise<admin.IMemberUpdateResponse> {
    return this.#target.exec('Cluster', 'memberUpdate', request, options);
  }

  /** Lists the members. */
  memberList(request: admin.IMemberListRequest, options?: CallOptions): Promise<admin.IMemberListResponse> {
    return this.#target.exec('Cluster', 'memberList', request, options);
  }

  /** Promotes a learner to a voter. */
  memberPromote(request: admin.IMemberPromoteRequest, options?: CallOptions): Promise<admin.IMemberPromoteResponse> {
    return this.#target.exec('Cluster', 'memberPromote', request, options);
  }
}

/** etcd's Maintenance service, available as `client.maintenance`. A call goes to the member that the client is using. */
export class MaintenanceClient {
  readonly #target: Connection;

  constructor(target: Connection) {
    this.#target = target;
  }

  /** Lists, raises or clears alarms. */
  alarm(request: admin.IAlarmRequest, options?: CallOptions): Promise<admin.IAlarmResponse> {
    return this.#target.exec('Maintenance', 'alarm', request, options);
  }

  /** Returns the member's status. */
  status(options?: CallOptions): Promise<admin.IStatusResponse> {
    return this.#target.exec('Maintenance', 'status', {}, options);
  }

  /** Defragments the member. */
  defragment(options?: CallOptions): Promise<admin.IDefragmentResponse> {
    return this.#target.exec('Maintenance', 'defragment', {}, options);
  }

  /** Hashes the member's database. */
  hash(options?: CallOptions): Promise<admin.IHashResponse> {
    return this.#target.exec('Maintenance', 'hash', {}, options);
  }

  /** Hashes the member's keys up to a revision. */
  hashKV(request: admin.IHashKVRequest, options?: CallOptions): Promise<admin.IHashKVResponse> {
    return this.#target.exec('Maintenance', 'hashKV', request, options);
  }

  /** Transfers the leadership. The member must be the leader. */
  moveLeader(request: admin.IMoveLeaderRequest, options?: CallOptions): Promise<admin.IMoveLeaderResponse> {
    return this.#target.exec('Maintenance', 'moveLeader', request, options);
  }

  /** Validates, starts or cancels a downgrade. */
  downgrade(request: admin.IDowngradeRequest, options?: CallOptions): Promise<admin.IDowngradeResponse> {
    return this.#target.exec('Maintenance', 'downgrade', request, options);
  }

  /** Streams a backup of the member. */
  async snapshot(options?: CallOptions): Promise<IResponseStream<admin.ISnapshotResponse>> {
    return snapshotStream(this.#target, options);
  }
}

/** etcd's Auth service, available as `client.auth`. */
export class AuthClient {
  readonly #target: ICallable;

  constructor(target: ICallable) {
    this.#target = target;
  }

  /** Enables authentication. */
  authEnable(options?: CallOptions): Promise<auth.IAuthEnableResponse> {
    return this.#target.exec('Auth', 'authEnable', {}, options);
  }

  /** Disables authentication. */
  authDisable(options?: CallOptions): Promise<auth.IAuthDisableResponse> {
    return this.#target.exec('Auth', 'authDisable', {}, options);
  }

  /** Returns whether authentication is enabled. */
  authStatus(options?: CallOptions): Promise<auth.IAuthStatusResponse> {
    return this.#target.exec('Auth', 'authStatus', {}, options);
  }

  /** Exchanges a password for a token. */
  authenticate(request: auth.IAuthenticateRequest, options?: CallOptions): Promise<auth.IAuthenticateResponse> {
    return this.#target.exec('Auth', 'authenticate', request, options);
  }

  /** Creates a user. */
  userAdd(request: auth.IAuthUserAddRequest, options?: CallOptions): Promise<auth.IAuthUserAddResponse> {
    return this.#target.exec('Auth', 'userAdd', request, options);
  }

  /** Returns a user's roles. */
  userGet(request: auth.IAuthUserGetRequest, options?: CallOptions): Promise<auth.IAuthUserGetResponse> {
    return this.#target.exec('Auth', 'userGet', request, options);
  }

  /** Lists the users. */
  userList(options?: CallOptions): Promise<auth.IAuthUserListResponse> {
    return this.#target.exec('Auth', 'userList', {}, options);
  }

  /** Deletes a user. */
  userDelete(request: auth.IAuthUserDeleteRequest, options?: CallOptions): Promise<auth.IAuthUserDeleteResponse> {
    return this.#target.exec('Auth', 'userDelete', request, options);
  }

  /** Changes a user's password. */
  userChangePassword(
    request: auth.IAuthUserChangePasswordRequest,
    options?: CallOptions,
  ): Promise<auth.IAuthUserChangePasswordResponse> {
    return this.#target.exec('Auth', 'userChangePassword', request, options);
  }

  /** Grants a role to a user. */
  userGrantRole(
    request: auth.IAuthUserGrantRoleRequest,
    options?: CallOptions,
  ): Promise<auth.IAuthUserGrantRoleResponse> {
    return this.#target.exec('Auth', 'userGrantRole', request, options);
  }

  /** Revokes a role from a user. */
  userRevokeRole(
    request: auth.IAuthUserRevokeRoleRequest,
    options?: CallOptions,
  ): Promise<auth.IAuthUserRevokeRoleResponse> {
    return this.#target.exec('Auth', 'userRevokeRole', request, options);
  }

  /** Creates a role. */
  roleAdd(request: auth.IAuthRoleAddRequest, options?: CallOptions): Promise<auth.IAuthRoleAddResponse> {
    return this.#target.exec('Auth', 'roleAdd', request, options);
  }

  /** Returns a role's permissions. */
  roleGet(request: auth.IAuthRoleGetRequest, options?: CallOptions): Promise<auth.IAuthRoleGetResponse> {
    return this.#target.exec('Auth', 'roleGet', request, options);
  }

  /** Lists the roles. */
  roleList(options?: CallOptions): Promise<auth.IAuthRoleListResponse> {
    return this.#target.exec('Auth', 'roleList', {}, options);
  }

  /** Deletes a role. */
  roleDelete(request: auth.IAuthRoleDeleteRequest, options?: CallOptions): Promise<auth.IAuthRoleDeleteResponse> {
    return this.#target.exec('Auth', 'roleDelete', request, options);
  }

  /** Grants a permission to a role. */
  roleGrantPermission(
    request: auth.IAuthRoleGrantPermissionRequest,
    options?: CallOptions,
  ): Promise<auth.IAuthRoleGrantPermissionResponse> {
    return this.#target.exec('Auth', 'roleGrantPermission', request, options);
  }

  /** Revokes a permission from a role. */
  roleRevokePermission(
    request: auth.IAuthRoleRevokePermissionRequest,
    options?: CallOptions,
  ): Promise<auth.IAuthRoleRevokePermissionResponse> {
    return this.#target.exec('Auth', 'roleRevokePermission', request, options);
  }
}

/** etcd's Watch service, available as `client.watchClient`. */
export class WatchClient {
  /** Rejects with `GRPCNotImplementedError`, because a raw stream cannot resume. Use `client.watch()`. */
  async watch(_options?: CallOptions): Promise<IDuplexStream<watch.IWatchRequest, watch.IWatchResponse>> {
    throw new GRPCNotImplementedError('raw watch streams are not supported: use client.watch()');
  }
}

/** The client class of each service. */
export const Services = {
  KV: KVClient,
  Watch: WatchClient,
  Lease: LeaseClient,
  Cluster: ClusterClient,
  Maintenance: MaintenanceClient,
  Auth: AuthClient,
};
