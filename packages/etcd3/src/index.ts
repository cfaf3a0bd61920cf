// The API of the npm package etcd3, on @tikv-client/etcd-client.
export { Role, User } from './auth.js';
export type { IPermissionRequest, IPermissionResult } from './auth.js';
export { castGrpcError, castGrpcErrorMessage } from './call/cast-error.js';
export type { ICallable } from './call/connection.js';
export type { CallOptions, CallOptionsFactory, IOptions } from './call/options.js';
export { Campaign } from './election/campaign.js';
export { Election } from './election/election.js';
export { ElectionObserver } from './election/observer.js';
export {
  ClientClosedError,
  ClientRuntimeError,
  EtcdAuthenticationFailedError,
  EtcdError,
  EtcdInvalidAuthTokenError,
  EtcdLeaseInvalidError,
  EtcdLockFailedError,
  EtcdPermissionDeniedError,
  EtcdRoleExistsError,
  EtcdRoleNotFoundError,
  EtcdRoleNotGrantedError,
  EtcdUserExistsError,
  EtcdUserNotFoundError,
  EtcdWatchStreamEnded,
  GRPCAbortedError,
  GRPCAlreadyExistsError,
  GRPCCancelledError,
  GRPCDataLossError,
  GRPCDeadlineExceededError,
  GRPCFailedPreconditionError,
  GRPCGenericError,
  GRPCInternalError,
  GRPCInvalidArgumentError,
  GRPCNotFoundError,
  GRPCNotImplementedError,
  GRPCOutOfRangeError,
  GRPCProtocolError,
  GRPCResourceExhastedError,
  GRPCUnauthenticatedError,
  GRPCUnavailableError,
  GRPCUnknownError,
  NotCampaigningError,
  RecoverableError,
  STMConflictError,
  isRecoverableError,
} from './errors.js';
export { Etcd3 } from './etcd3.js';
export { ComparatorBuilder, comparator, compareTarget } from './kv/comparator-builder.js';
export type { ICompareTarget } from './kv/comparator-builder.js';
export { Range } from './kv/range.js';
export type { Rangable } from './kv/range.js';
export { MultiRangeBuilder, RangeBuilder, SingleRangeBuilder } from './kv/read-builders.js';
export type { IOperation } from './kv/request-builder.js';
export { DeleteBuilder, PutBuilder } from './kv/write-builders.js';
export { Lease, LeaseState } from './lease.js';
export type { ILeaseOptions } from './lease.js';
export { Lock } from './lock.js';
export { Namespace } from './namespace.js';
export type {
  IAlarmMember,
  IAlarmRequest,
  IAlarmResponse,
  IDefragmentRequest,
  IDefragmentResponse,
  IDowngradeRequest,
  IDowngradeResponse,
  IHashKVRequest,
  IHashKVResponse,
  IHashRequest,
  IHashResponse,
  IMember,
  IMemberAddRequest,
  IMemberAddResponse,
  IMemberListRequest,
  IMemberListResponse,
  IMemberPromoteRequest,
  IMemberPromoteResponse,
  IMemberRemoveRequest,
  IMemberRemoveResponse,
  IMemberUpdateRequest,
  IMemberUpdateResponse,
  IMoveLeaderRequest,
  IMoveLeaderResponse,
  ISnapshotRequest,
  ISnapshotResponse,
  IStatusRequest,
  IStatusResponse,
} from './rpc/admin-messages.js';
export type {
  IAuthDisableRequest,
  IAuthDisableResponse,
  IAuthEnableRequest,
  IAuthEnableResponse,
  IAuthRoleAddRequest,
  IAuthRoleAddResponse,
  IAuthRoleDeleteRequest,
  IAuthRoleDeleteResponse,
  IAuthRoleGetRequest,
  IAuthRoleGetResponse,
  IAuthRoleGrantPermissionRequest,
  IAuthRoleGrantPermissionResponse,
  IAuthRoleListRequest,
  IAuthRoleListResponse,
  IAuthRoleRevokePermissionRequest,
  IAuthRoleRevokePermissionResponse,
  IAuthStatusRequest,
  IAuthStatusResponse,
  IAuthUserAddRequest,
  IAuthUserAddResponse,
  IAuthUserChangePasswordRequest,
  IAuthUserChangePasswordResponse,
  IAuthUserDeleteRequest,
  IAuthUserDeleteResponse,
  IAuthUserGetRequest,
  IAuthUserGetResponse,
  IAuthUserGrantRoleRequest,
  IAuthUserGrantRoleResponse,
  IAuthUserListRequest,
  IAuthUserListResponse,
  IAuthUserRevokeRoleRequest,
  IAuthUserRevokeRoleResponse,
  IAuthenticateRequest,
  IAuthenticateResponse,
  IPermission,
  IRole,
  IUser,
  IUserAddOptions,
} from './rpc/auth-messages.js';
export type { CallContext } from './rpc/call-context.js';
export {
  AlarmAction,
  AlarmType,
  CompareResult,
  CompareTarget,
  DowngradeAction,
  EventType,
  FilterType,
  Permission,
  SortOrder,
  SortTarget,
} from './rpc/enums.js';
export type {
  ICompactionRequest,
  ICompactionResponse,
  ICompare,
  IDeleteRangeRequest,
  IDeleteRangeResponse,
  IKeyValue,
  IPutRequest,
  IPutResponse,
  IRangeRequest,
  IRangeResponse,
  IRequestOp,
  IResponseHeader,
  IResponseOp,
  ITxnRequest,
  ITxnResponse,
} from './rpc/kv-messages.js';
export type {
  ILeaseCheckpoint,
  ILeaseCheckpointRequest,
  ILeaseCheckpointResponse,
  ILeaseGrantRequest,
  ILeaseGrantResponse,
  ILeaseKeepAliveRequest,
  ILeaseKeepAliveResponse,
  ILeaseLeasesRequest,
  ILeaseLeasesResponse,
  ILeaseRevokeRequest,
  ILeaseRevokeResponse,
  ILeaseStatus,
  ILeaseTimeToLiveRequest,
  ILeaseTimeToLiveResponse,
} from './rpc/lease-messages.js';
export type {
  IEvent,
  IWatchCancelRequest,
  IWatchCreateRequest,
  IWatchProgressRequest,
  IWatchRequest,
  IWatchResponse,
} from './rpc/watch-messages.js';
export {
  AuthClient,
  ClusterClient,
  KVClient,
  LeaseClient,
  MaintenanceClient,
  Services,
  WatchClient,
} from './services/clients.js';
export type { IDuplexStream, IRequestStream, IResponseStream } from './services/streams.js';
export { Isolation, SoftwareTransaction } from './stm/software-transaction.js';
export type { ISTMOptions } from './stm/software-transaction.js';
export { WatchBuilder } from './watch/watch-builder.js';
export { Watcher } from './watch/watcher.js';
