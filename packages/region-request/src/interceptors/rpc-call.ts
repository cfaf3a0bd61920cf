import type { Command } from '@tikv-client/kvproto';
import type { Region, Target } from '@tikv-client/region-cache';
import type { MessageBytes } from '@tikv-client/rpc';

/** Where one attempt goes. */
export interface RpcTarget {
  readonly storeId: bigint;
  readonly address: string;
  readonly regionId: bigint;
  /** How many the region has: what is written goes to all of them. */
  readonly replicas: number;
  /** The store at `address`, where that one passes the request on. */
  readonly via?: bigint | undefined;
  /** Whether the store at `address` is in another zone than the client; undefined: one of them does not say where it is. */
  readonly crossZone?: boolean | undefined;
}

/** How interceptors are told of `target`. `zone`: that of the client, empty if it names none. */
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

/** One attempt as interceptors see it: `next` resolves to the store's answer, region errors included. */
export interface RpcCall {
  readonly target: RpcTarget;
  readonly command: Command<unknown, unknown>;
  readonly request: unknown;
  /** 1 for the first attempt of a call. */
  readonly attempt: number;
  /** What the attempt takes: complete once `next` has settled. */
  readonly traffic?: Readonly<MessageBytes> | undefined;
  /** Issued for this attempt by the requester's `admission`. */
  readonly permit?: Permit | undefined;
}

/** The right to send one attempt: see `Admission`. */
export interface Permit {
  /** Resolves when the attempt may start, and rejects to fail the call. `undefined`: it may start immediately. */
  readonly granted: Promise<void> | undefined;
  /** Reports that the attempt will not be sent, before or after the permit was granted. Idempotent. */
  cancel(): void;
}
