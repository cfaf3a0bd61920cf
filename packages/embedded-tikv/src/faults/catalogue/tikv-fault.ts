import type { FaultKind } from '@tikv-client/transport';
import type { DeposalError } from '../deposal-error.js';
import type { DiskUsage } from '../disk-usage.js';
import type { Fault, InjectedFault } from '../fault-table.js';

/** What faults do to a cluster; an `EmbeddedCluster` fits. */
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

/** What there is to strike. */
export interface FaultLimits {
  readonly storeIds: readonly bigint[];
  /** PD members. */
  readonly pds: number;
  /** As region borders have them: where regions split, and near which leaders move. */
  readonly keys: readonly Uint8Array[];
  /** Names of the RPCs that get lost, come late or fail. */
  readonly methods: readonly string[];
}

/** Details as a request of another program names them. A field that is missing or of the wrong kind is refused by name. */
export interface FaultFields {
  id(name: string): bigint;
  /** A whole number of at least 0. */
  number(name: string): number;
  text(name: string): string;
  oneOf<T extends string>(name: string, allowed: readonly T[]): T;
  /** Hex digits. */
  key(name: string): Uint8Array;
  optional<T>(name: string, read: (name: string) => T): T | undefined;
}

/** One row of the catalogue. */
export interface TikvFault<Name extends string, Details extends object> extends FaultKind<
  FaultableCluster,
  FaultLimits,
  Details
> {
  readonly name: Name;
  /** False: it is over at once, and there is nothing to take back. @default true */
  readonly lasts?: false;
  read(fields: FaultFields): Details;
}
