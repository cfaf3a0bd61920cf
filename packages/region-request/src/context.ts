import { kvrpcpb } from '@tikv-client/kvproto';
import type { Region, Replica, Target } from '@tikv-client/region-cache';
import type { ContextFields } from './send-options.js';

/** The context fields that all requests of a client share. */
export interface ContextBase {
  readonly clusterId: bigint;
  readonly apiVersion: kvrpcpb.APIVersion;
  readonly keyspaceId?: number | undefined;
  /** The label under which stores count the requests in their metrics. */
  readonly requestSource?: string | undefined;
  /** The resource group whose quota and priority apply. */
  readonly resourceGroup?: string | undefined;
}

/** The context fields that differ between attempts. */
export interface AttemptContext {
  readonly maxExecutionDurationMs: number;
  readonly retry: boolean;
  readonly replicaRead: boolean;
  readonly staleRead: boolean;
  /** Maximum queueing time in the store, in milliseconds. 0 means no limit. */
  readonly busyThresholdMs: number;
  /**
   * Prefix of the request source. It names the replica type of this attempt and, on a retry, that of the first attempt.
   */
  readonly way: string;
  /** Fields supplied by the caller. */
  readonly fields: ContextFields | undefined;
}

/** The request source prefix of a request to the leader. */
export const leaderPrefix = 'leader_';

/** The request source prefix, such as `leader_` or `stale_follower_`, by which stores label their metrics. */
export function sourcePrefixOf(region: Region, { index, staleRead }: Target): string {
  return `${staleRead === true ? 'stale_' : ''}${index === region.leader ? leaderPrefix : 'follower_'}`;
}

const usualAttempt: Omit<AttemptContext, 'maxExecutionDurationMs'> = {
  retry: false,
  replicaRead: false,
  staleRead: false,
  busyThresholdMs: 0,
  way: leaderPrefix,
  fields: undefined,
};

/**
 * Builds `kvrpcpb.Context` objects. Ordinary first attempts on one replica share an object, which saves an allocation
 * on the hot path.
 */
export class Contexts {
  readonly #template: kvrpcpb.Context;
  /** The default attempt timeout, in milliseconds. */
  readonly usualMs: number;
  readonly #shared = new WeakMap<Replica, kvrpcpb.Context>();

  constructor(base: ContextBase, usualMs: number) {
    const { clusterId, apiVersion, keyspaceId, requestSource = '', resourceGroup = '' } = base;
    this.usualMs = usualMs;
    this.#template = kvrpcpb.Context.fromPartial({
      clusterId,
      apiVersion,
      requestSource,
      ...(resourceGroup === '' ? {} : { resourceControlContext: { resourceGroupName: resourceGroup } }),
      ...(keyspaceId === undefined ? {} : { keyspace: { $case: 'keyspaceId', keyspaceId } }),
    });
  }

  /** The shared context of an ordinary first attempt on the leader. */
  usual(region: Region, replica: Replica): kvrpcpb.Context {
    let context = this.#shared.get(replica);
    if (context === undefined) {
      context = this.of(region, replica, { ...usualAttempt, maxExecutionDurationMs: this.usualMs });
      this.#shared.set(replica, context);
    }
    return context;
  }

  of(region: Region, replica: Replica, attempt: AttemptContext): kvrpcpb.Context {
    const source = attempt.fields?.requestSource ?? this.#template.requestSource;
    return {
      ...this.#template,
      ...attempt.fields,
      regionId: region.id,
      regionEpoch: region.epoch,
      peer: replica.peer,
      maxExecutionDurationMs: BigInt(Math.ceil(attempt.maxExecutionDurationMs)),
      // The caller can mark the request as a retry too, if it has sent the same data in an earlier call.
      isRetryRequest: attempt.retry || attempt.fields?.isRetryRequest === true,
      replicaRead: attempt.replicaRead,
      staleRead: attempt.staleRead,
      busyThresholdMs: attempt.busyThresholdMs,
      requestSource: source === '' ? '' : `${attempt.way}${source}`,
    };
  }
}
