import type { Random } from '@tikv-client/runtime';
import type { AttemptInterceptor } from './attempts/raw-messages.js';
import type { FeedTarget } from './feed-target.js';
import type { RawTarget } from './raw-target.js';
import type { KeyVersions, TxnTarget } from './txn-target.js';

/** The API through which a workload accesses a cluster: raw or transactional. */
export type KeyMode = 'raw' | 'txn';

/** A client opened for one workload. */
export interface OpenedClient {
  /** The raw API. */
  readonly raw: RawTarget;
  /** The transactional API. */
  readonly txn: TxnTarget;
  /** The change feed of the transactional keys. Absent if the store has none. */
  readonly feed?: FeedTarget | undefined;
  /** The prefix that raw keys have on the wire, where interceptors see them. */
  readonly rawWirePrefix: Uint8Array;
  /** Returns the number of backoffs so far, by kind. */
  backoffs(): Readonly<Record<string, number>>;
  /** Closes the client. */
  close(): Promise<void>;
}

/** A fault whose parameters have been chosen. */
export interface TargetFault {
  /** The fault's name. */
  readonly name: string;
  /** A description for progress output and reports. */
  readonly text: string;
  /** Whether the fault persists until it is healed. If false, it is instantaneous. */
  readonly lasts: boolean;
  /** Injects the fault and resolves to a function that heals it. Rejects if the system does not allow it. */
  perform(): Promise<() => void | Promise<void>>;
}

/** The faults that can be injected into a target. */
export interface TargetFaults {
  /** The names of the available faults. */
  readonly names: readonly string[];
  /**
   * Creates the named fault, choosing at random where it strikes (such as a store or region) and how severe it is.
   * `keys` are keys that the workload uses.
   */
  draw(name: string, random: Random, mode: KeyMode, keys: readonly Uint8Array[]): TargetFault;
}

/** A store or cluster that workloads run on. */
export interface Target {
  /** A description for reports. */
  readonly description: string;
  /** The key prefix that contains everything that a run touches. */
  readonly prefix: Uint8Array;
  /** Whether the clients that `connect` returns have `feed`. @default false */
  readonly hasChangeFeed?: boolean | undefined;
  /** Whether its transactions can be serializable. @default false */
  readonly hasSerializable?: boolean | undefined;
  /** The maximum number of keys that one transaction may write. Absent if no workload could reach the limit. */
  readonly mostKeys?: number | undefined;
  /** Opens a client. `atomic` is set for workloads that use compare-and-swap. */
  connect(options: {
    readonly interceptors: readonly AttemptInterceptor[];
    readonly atomic: boolean;
    readonly timeoutMs: number;
  }): Promise<OpenedClient>;
  /** Splits regions at these keys and scatters their leaders. Absent if the target does not support it. */
  split?(mode: KeyMode, splitKeys: readonly Uint8Array[]): Promise<void>;
  /** The faults that can be injected, if any. */
  readonly faults?: TargetFaults | undefined;
  /** Reads a transactional key's stored versions, bypassing the client. Absent if the store cannot be inspected. */
  truth?(key: Uint8Array): Promise<KeyVersions>;
  /** Releases the target. */
  close(): Promise<void>;
}
