import type { Empty, Int64, Optional, WithHeader } from './kv-messages.js';

/** A request to grant a lease, with a TTL in seconds. */
export type ILeaseGrantRequest = Optional<{ TTL: Int64; ID: Int64 }>;

/** The response to `ILeaseGrantRequest`. */
export type ILeaseGrantResponse = WithHeader<{ ID: string; TTL: string; error: string }>;

/** A request to revoke a lease and delete its keys. */
export type ILeaseRevokeRequest = Optional<{ ID: Int64 }>;

/** The response to `ILeaseRevokeRequest`. */
export type ILeaseRevokeResponse = WithHeader;

/** A request to renew a lease. */
export type ILeaseKeepAliveRequest = Optional<{ ID: Int64 }>;

/** The response to `ILeaseKeepAliveRequest`. */
export type ILeaseKeepAliveResponse = WithHeader<{ ID: string; TTL: string }>;

/** A request to read the remaining TTL of a lease. */
export type ILeaseTimeToLiveRequest = Optional<{ ID: Int64; keys: boolean }>;

/** The response to `ILeaseTimeToLiveRequest`. */
export type ILeaseTimeToLiveResponse = WithHeader<{ ID: string; TTL: string; grantedTTL: string; keys: Buffer[] }>;

/** A lease in a list. */
export type ILeaseStatus = { ID: string };

/** A request to list all leases. */
export type ILeaseLeasesRequest = Empty;

/** The response to `ILeaseLeasesRequest`. */
export type ILeaseLeasesResponse = WithHeader<{ leases: ILeaseStatus[] }>;

/** The remaining TTL of a lease, as members record it. */
export type ILeaseCheckpoint = Optional<{ ID: Int64; remaining_TTL: Int64 }>;

/** A request to record remaining TTLs, which only members send. */
export type ILeaseCheckpointRequest = Optional<{ checkpoints: ILeaseCheckpoint[] }>;

/** The response to `ILeaseCheckpointRequest`. */
export type ILeaseCheckpointResponse = WithHeader;
