import type { Permission } from './enums.js';
import type { Empty, Optional, WithHeader } from './kv-messages.js';

/** A role's access to a key or a range. */
export type IPermission = { permType: keyof typeof Permission; key: Buffer; range_end: Buffer };

/** Options of a new user. */
export type IUserAddOptions = Optional<{ no_password: boolean }>;

/** A user, as etcd stores it. */
export type IUser = Optional<{ name: Buffer; password: Buffer; roles: string[]; options: IUserAddOptions }>;

/** A role, as etcd stores it. */
export type IRole = Optional<{ name: Buffer; keyPermission: IPermission[] }>;

/** A request to enable authentication. */
export type IAuthEnableRequest = Empty;

/** The response to `IAuthEnableRequest`. */
export type IAuthEnableResponse = WithHeader;

/** A request to disable authentication. */
export type IAuthDisableRequest = Empty;

/** The response to `IAuthDisableRequest`. */
export type IAuthDisableResponse = WithHeader;

/** A request to read whether authentication is enabled. */
export type IAuthStatusRequest = Empty;

/** The response to `IAuthStatusRequest`. */
export type IAuthStatusResponse = WithHeader<{ enabled: boolean; authRevision: string }>;

/** A request to exchange a password for a token. */
export type IAuthenticateRequest = Optional<{ name: string; password: string }>;

/** The response to `IAuthenticateRequest`. */
export type IAuthenticateResponse = WithHeader<{ token: string }>;

/** A request to create a user. */
export type IAuthUserAddRequest = Optional<{ name: string; password: string; options: IUserAddOptions }>;

/** The response to `IAuthUserAddRequest`. */
export type IAuthUserAddResponse = WithHeader;

/** A request to read a user's roles. */
export type IAuthUserGetRequest = Optional<{ name: string }>;

/** The response to `IAuthUserGetRequest`. */
export type IAuthUserGetResponse = WithHeader<{ roles: string[] }>;

/** A request to list the users. */
export type IAuthUserListRequest = Empty;

/** The response to `IAuthUserListRequest`. */
export type IAuthUserListResponse = WithHeader<{ users: string[] }>;

/** A request to delete a user. */
export type IAuthUserDeleteRequest = Optional<{ name: string }>;

/** The response to `IAuthUserDeleteRequest`. */
export type IAuthUserDeleteResponse = WithHeader;

/** A request to change a user's password. */
export type IAuthUserChangePasswordRequest = Optional<{ name: string; password: string }>;

/** The response to `IAuthUserChangePasswordRequest`. */
export type IAuthUserChangePasswordResponse = WithHeader;

/** A request to grant a role to a user. */
export type IAuthUserGrantRoleRequest = Optional<{ user: string; role: string }>;

/** The response to `IAuthUserGrantRoleRequest`. */
export type IAuthUserGrantRoleResponse = WithHeader;

/** A request to revoke a role from a user. */
export type IAuthUserRevokeRoleRequest = Optional<{ name: string; role: string }>;

/** The response to `IAuthUserRevokeRoleRequest`. */
export type IAuthUserRevokeRoleResponse = WithHeader;

/** A request to create a role. */
export type IAuthRoleAddRequest = Optional<{ name: string }>;

/** The response to `IAuthRoleAddRequest`. */
export type IAuthRoleAddResponse = WithHeader;

/** A request to read a role's permissions. */
export type IAuthRoleGetRequest = Optional<{ role: string }>;

/** The response to `IAuthRoleGetRequest`. */
export type IAuthRoleGetResponse = WithHeader<{ perm: IPermission[] }>;

/** A request to list the roles. */
export type IAuthRoleListRequest = Empty;

/** The response to `IAuthRoleListRequest`. */
export type IAuthRoleListResponse = WithHeader<{ roles: string[] }>;

/** A request to delete a role. */
export type IAuthRoleDeleteRequest = Optional<{ role: string }>;

/** The response to `IAuthRoleDeleteRequest`. */
export type IAuthRoleDeleteResponse = WithHeader;

/** A request to grant a permission to a role. */
export type IAuthRoleGrantPermissionRequest = Optional<{ name: string; perm: IPermission }>;

/** The response to `IAuthRoleGrantPermissionRequest`. */
export type IAuthRoleGrantPermissionResponse = WithHeader;

/** A request to revoke a permission from a role. */
export type IAuthRoleRevokePermissionRequest = Optional<{ role: string; key: Buffer; range_end: Buffer }>;

/** The response to `IAuthRoleRevokePermissionRequest`. */
export type IAuthRoleRevokePermissionResponse = WithHeader;
