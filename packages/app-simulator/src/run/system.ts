import type { Random } from '@tikv-client/runtime';
import type { World } from '@tikv-client/simulator';
import type { Access, FaultKind } from '../plan/fault.js';
import type { Outcome } from '../story/story.js';
import type { SetupContext } from './options.js';

/** The parts of a simulation that differ between TiKV and etcd. */
export interface System<Client> {
  readonly faults: readonly FaultKind[];
  /** The timeout of a client's calls. */
  readonly timeoutMs: number;
  readonly protocol: Protocol;
  start(world: World): Promise<Cluster<Client>>;
}

export interface Cluster<Client> {
  readonly endpoints: readonly string[];
  connect(deps: SetupContext<Client>['deps']): Promise<Client>;
  /** Injects a fault where `request` is served. Resolves with a description, or `undefined` if nothing changed. */
  disturb(kind: 'split' | 'leader-change', request: AppRequest, random: Random): Promise<string | undefined>;
}

/** Finds the application's requests in gRPC messages. It skips the client's housekeeping, such as heartbeats. */
export interface Protocol {
  requests(path: string, message: Uint8Array): readonly AppRequest[];
  responses(path: string, message: Uint8Array): readonly { readonly id?: unknown; readonly body: Uint8Array }[];
}

/** A request that a call of the application caused. */
export interface AppRequest {
  /** The ID that its response has. Without IDs, the responses of a stream come in order. */
  readonly id?: unknown;
  readonly access: Access;
  readonly text: string;
  /** Whether a client also sends such requests after the call has returned. */
  readonly mayBeBackground?: boolean;
  /** Whether it may be a page of an iterator. */
  readonly isScan?: boolean;
  /** The TTL of the lease that it requests. */
  readonly leaseMs?: number;
  /** Returns its keys, encoded like region boundaries. */
  regionKeys?(): Uint8Array[];
  outcome(response: Uint8Array): Outcome;
}
