import type { FaultKind } from '@tikv-client/transport';
import type { DeposalError } from '../deposal-error.js';
import type { DiskUsage } from '../disk-usage.js';
import type { Fault, InjectedFault } from '../fault-table.js';

/** The operations that faults perform on a cluster. `EmbeddedCluster` implements it. */
export interface FaultableCluster {
  regions(): readonly {
    readonly id: bigint;
    readonly startKey: Uint8Array;
    readonly leaderStoreId: bigint | undefined;
    readonly storeIds: readonly bigint[];
  }[];
  splitRegion(at: Uint8Array): Promise<unknown>;
  mergeRegions(sourceId: bigint, targetId: bigint): Promise<void>;
  transferLeader(regionId: bigint, storeId: bigint): boolean;
  deposeAfterCommit?(id: bigint, error: DeposalError | undefined): void;
  stopStore(id: bigint): Promise<void>;
  startStore(id: bigint): Promise<void>;
  slowStore(id: bigint, ms: number): void;
  setStoreBusy(id: bigint, busy: boolean): void;
  setStoreDisk(id: bigint, usage: DiskUsage): void;
  partitionStore(id: bigint): void;
  healStore(id: bigint): void;
  moveStoreAddress(id: bigint): Promise<unknown>;
  setPdLeaderless(leaderless: boolean): void;
  transferPdLeader(name?: string): void;
  stopPd(index: number): Promise<void>;
  startPd(index: number): Promise<void>;
  stepBackTso(ms: number): void;
  freezePdHeartbeats(frozen: boolean): void;
  addFault(fault: Fault): InjectedFault;
}

/** The targets from which a random fault chooses. */
export interface FaultLimits {
  readonly storeIds: readonly bigint[];
  /** Number of PD members. */
  readonly pds: number;
  /** The keys at which faults split regions, or whose regions they act on. They are encoded like region boundaries. */
  readonly keys: readonly Uint8Array[];
  /** Names of the RPCs that may be dropped, delayed or failed. */
  readonly methods: readonly string[];
}

/** Reads a fault's parameters from an admin request. A missing or mistyped field is rejected by name. */
export interface FaultFields {
  id(name: string): bigint;
  /** Reads a non-negative integer. */
  number(name: string): number;
  text(name: string): string;
  oneOf<T extends string>(name: string, allowed: readonly T[]): T;
  /** Reads a key in hex. */
  key(name: string): Uint8Array;
  optional<T>(name: string, read: (name: string) => T): T | undefined;
}

/** The definition of one kind of fault that can be injected into a cluster. */
export interface TikvFault<Name extends string, Details extends object> extends FaultKind<
  FaultableCluster,
  FaultLimits,
  Details
> {
  readonly name: Name;
  /** False for an instantaneous fault, which has nothing to undo. @default true */
  readonly lasts?: false;
  read(fields: FaultFields): Details;
}
