import type { Command } from '@tikv-client/kvproto';
import type { Region, Target } from '@tikv-client/region-cache';
import type { MessageBytes } from '@tikv-client/rpc';

/** The destination of one attempt. */
export interface RpcTarget {
  readonly storeId: bigint;
  readonly address: string;
  readonly regionId: bigint;
  /** Number of replicas of the region, each of which receives every write. */
  readonly replicas: number;
  /** Id of the store at `address`, if that store forwards the request. */
  readonly via?: bigint | undefined;
  /** Whether the store at `address` is outside the client's zone. `undefined` if either zone is unknown. */
  readonly crossZone?: boolean | undefined;
}

/** Describes `target` for interceptors. `zone` is the client's zone, or empty if the client has none. */
export function rpcTarget({ id, replicas }: Region, { replica, proxy }: Target, zone: string): RpcTarget {
  const { address, labels } = (proxy ?? replica).store;
  const there = zone === '' ? undefined : labels.find(({ key }) => key === 'zone')?.value;
  return {
    storeId: replica.store.id,
    address,
    regionId: id,
    replicas: replicas.length,
    via: proxy?.store.id,
    crossZone: there === undefined ? undefined : there !== zone,
  };
}

/** One attempt, as interceptors see it. `next` resolves to the store's response, which may be a region error. */
export interface RpcCall {
  readonly target: RpcTarget;
  readonly command: Command<unknown, unknown>;
  readonly request: unknown;
  /** 1 for the first attempt of a call. */
  readonly attempt: number;
  /** Encoded sizes of the request and response. They are complete once `next` has settled. */
  readonly traffic?: Readonly<MessageBytes> | undefined;
  /** Issued for this attempt by the requester's `admission`. */
  readonly permit?: Permit | undefined;
}

/** Permission to send one attempt. See `Admission`. */
export interface Permit {
  /** Resolves when the attempt may start, and rejects to fail the call. `undefined`: it may start immediately. */
  readonly granted: Promise<void> | undefined;
  /** Reports that the attempt will not be sent, before or after the permit was granted. Idempotent. */
  cancel(): void;
}
