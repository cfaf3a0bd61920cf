import { ClusterMismatchError, ServerError } from '@tikv-client/errors';
import type { cdcpb } from '@tikv-client/kvproto';
import type { FeedRetryReason } from '../api/feed-deps.js';

/** The classification of an error event: an error that fails the feed, or a reason to register the region again. */
export function errorVerdict(error: cdcpb.Error, address: string): Error | FeedRetryReason {
  if (error.clusterIdMismatch !== undefined) {
    const { request: expected, current: actual } = error.clusterIdMismatch;
    return new ClusterMismatchError({ expected, actual, endpoint: address });
  }
  if (error.compatibility !== undefined) {
    const message =
      `the store at ${address} rejects the feed as incompatible (required version ` +
      `${error.compatibility.requiredVersion}); check that the client's apiVersion is the cluster's`;
    return new ServerError({ command: 'EventFeed', address, message });
  }
  if (error.notLeader !== undefined) return 'notLeader';
  if (error.epochNotMatch !== undefined) return 'epochNotMatch';
  if (error.serverIsBusy !== undefined) return 'serverIsBusy';
  if (error.congested !== undefined) return 'congested';
  if (error.duplicateRequest !== undefined) return 'duplicateRequest';
  // Stores also report `regionNotFound` for every error that has no dedicated field.
  return 'regionNotFound';
}

/** How long to wait after this many failures in a row, in milliseconds. `jitter` is from 0 to 1. */
export function retryDelayMs(reason: FeedRetryReason, failures: number, jitter: number): number {
  const isOverloaded = reason === 'serverIsBusy' || reason === 'congested';
  const [baseMs, capMs] = isOverloaded ? [1000, 10_000] : [10, 2000];
  return (Math.min(capMs, baseMs * 2 ** (failures - 1)) * (1 + jitter)) / 2;
}
