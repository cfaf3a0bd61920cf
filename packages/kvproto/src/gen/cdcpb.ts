// Generated from cdcpb.proto by "npm run codegen". Do not edit.

import { BinaryReader, BinaryWriter, type DeepPartial, type MessageFns, noBytes } from "@tikv-client/wire";
import { EpochNotMatch, NotLeader, RegionNotFound, ServerIsBusy } from "./errorpb.js";
import { ExtraOp } from "./kvrpcpb.js";
import { RegionEpoch } from "./metapb.js";

/** Change data capture: the rows and resolved timestamps that a store streams for its regions. */

export interface Header {
  clusterId: bigint;
  ticdcVersion: string;
}

export interface DuplicateRequest {
  regionId: bigint;
}

export interface Compatibility {
  requiredVersion: string;
}

export interface ClusterIDMismatch {
  current: bigint;
  request: bigint;
}

export interface Congested {
  regionId: bigint;
}

export interface Error {
  notLeader: NotLeader | undefined;
  regionNotFound: RegionNotFound | undefined;
  epochNotMatch: EpochNotMatch | undefined;
  duplicateRequest: DuplicateRequest | undefined;
  compatibility: Compatibility | undefined;
  clusterIdMismatch: ClusterIDMismatch | undefined;
  serverIsBusy: ServerIsBusy | undefined;
  congested: Congested | undefined;
}

export interface TxnStatus {
  startTs: bigint;
  minCommitTs: bigint;
  commitTs: bigint;
  isRolledBack: boolean;
}

export interface Event {
  regionId: bigint;
  index: bigint;
  requestId: bigint;
  event: { $case: "entries"; entries: Event_Entries } | { $case: "error"; error: Error } | {
    $case: "resolvedTs";
    resolvedTs: bigint;
  } | undefined;
}

export const Event_LogType = { UNKNOWN: 0, PREWRITE: 1, COMMIT: 2, ROLLBACK: 3, COMMITTED: 4, INITIALIZED: 5 } as const;

export type Event_LogType = typeof Event_LogType[keyof typeof Event_LogType];

export interface Event_Row {
  startTs: bigint;
  commitTs: bigint;
  type: Event_LogType;
  opType: Event_Row_OpType;
  key: Uint8Array;
  value: Uint8Array;
  oldValue: Uint8Array;
  expireTsUnixSecs: bigint;
  txnSource: bigint;
  generation: bigint;
}

export const Event_Row_OpType = { UNKNOWN: 0, PUT: 1, DELETE: 2 } as const;

export type Event_Row_OpType = typeof Event_Row_OpType[keyof typeof Event_Row_OpType];

export interface Event_Entries {
  entries: Event_Row[];
}

export interface ResolvedTs {
  regions: bigint[];
  ts: bigint;
  requestId: bigint;
}

export interface ChangeDataEvent {
  events: Event[];
  resolvedTs: ResolvedTs | undefined;
}

export interface ChangeDataRequest {
  header: Header | undefined;
  regionId: bigint;
  regionEpoch: RegionEpoch | undefined;
  checkpointTs: bigint;
  startKey: Uint8Array;
  endKey: Uint8Array;
  requestId: bigint;
  extraOp: ExtraOp;
  request:
    | { $case: "register"; register: ChangeDataRequest_Register }
    | { $case: "notifyTxnStatus"; notifyTxnStatus: ChangeDataRequest_NotifyTxnStatus }
    | { $case: "deregister"; deregister: ChangeDataRequest_Deregister }
    | undefined;
  kvApi: ChangeDataRequest_KvAPI;
  filterLoop: boolean;
}

export const ChangeDataRequest_KvAPI = { TiDB: 0, RawKV: 1, TxnKV: 2 } as const;

export type ChangeDataRequest_KvAPI = typeof ChangeDataRequest_KvAPI[keyof typeof ChangeDataRequest_KvAPI];

export interface ChangeDataRequest_Register {
}

export interface ChangeDataRequest_NotifyTxnStatus {
  txnStatus: TxnStatus[];
}

export interface ChangeDataRequest_Deregister {
}

function createBaseHeader(): Header {
  return { clusterId: 0n, ticdcVersion: "" };
}

export const Header: MessageFns<Header> = {
  encode(message: Header, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    if (message.clusterId !== 0n) {
      writer.uint32(8).uint64(message.clusterId);
    }
    if (message.ticdcVersion !== "") {
      writer.uint32(18).string(message.ticdcVersion);
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): Header {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseHeader();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
        case 1: {
          if (tag !== 8) {
            break;
          }

          message.clusterId = reader.uint64();
          continue;
        }
        case 2: {
          if (tag !== 18) {
            break;
          }

          message.ticdcVersion = reader.string();
          continue;
        }
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(object: DeepPartial<Header>): Header {
    const message = createBaseHeader();
    message.clusterId = (object.clusterId !== undefined && object.clusterId !== null) ? BigInt(object.clusterId) : 0n;
    message.ticdcVersion = object.ticdcVersion ?? "";
    return message;
  },
};

function createBaseDuplicateRequest(): DuplicateRequest {
  return { regionId: 0n };
}

export const DuplicateRequest: MessageFns<DuplicateRequest> = {
  encode(message: DuplicateRequest, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    if (message.regionId !== 0n) {
      writer.uint32(8).uint64(message.regionId);
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): DuplicateRequest {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseDuplicateRequest();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
        case 1: {
          if (tag !== 8) {
            break;
          }

          message.regionId = reader.uint64();
          continue;
        }
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(object: DeepPartial<DuplicateRequest>): DuplicateRequest {
    const message = createBaseDuplicateRequest();
    message.regionId = (object.regionId !== undefined && object.regionId !== null) ? BigInt(object.regionId) : 0n;
    return message;
  },
};

function createBaseCompatibility(): Compatibility {
  return { requiredVersion: "" };
}

export const Compatibility: MessageFns<Compatibility> = {
  encode(message: Compatibility, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    if (message.requiredVersion !== "") {
      writer.uint32(10).string(message.requiredVersion);
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): Compatibility {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseCompatibility();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
        case 1: {
          if (tag !== 10) {
            break;
          }

          message.requiredVersion = reader.string();
          continue;
        }
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(object: DeepPartial<Compatibility>): Compatibility {
    const message = createBaseCompatibility();
    message.requiredVersion = object.requiredVersion ?? "";
    return message;
  },
};

function createBaseClusterIDMismatch(): ClusterIDMismatch {
  return { current: 0n, request: 0n };
}

export const ClusterIDMismatch: MessageFns<ClusterIDMismatch> = {
  encode(message: ClusterIDMismatch, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    if (message.current !== 0n) {
      writer.uint32(8).uint64(message.current);
    }
    if (message.request !== 0n) {
      writer.uint32(16).uint64(message.request);
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): ClusterIDMismatch {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseClusterIDMismatch();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
        case 1: {
          if (tag !== 8) {
            break;
          }

          message.current = reader.uint64();
          continue;
        }
        case 2: {
          if (tag !== 16) {
            break;
          }

          message.request = reader.uint64();
          continue;
        }
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(object: DeepPartial<ClusterIDMismatch>): ClusterIDMismatch {
    const message = createBaseClusterIDMismatch();
    message.current = (object.current !== undefined && object.current !== null) ? BigInt(object.current) : 0n;
    message.request = (object.request !== undefined && object.request !== null) ? BigInt(object.request) : 0n;
    return message;
  },
};

function createBaseCongested(): Congested {
  return { regionId: 0n };
}

export const Congested: MessageFns<Congested> = {
  encode(message: Congested, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    if (message.regionId !== 0n) {
      writer.uint32(8).uint64(message.regionId);
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): Congested {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseCongested();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
        case 1: {
          if (tag !== 8) {
            break;
          }

          message.regionId = reader.uint64();
          continue;
        }
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(object: DeepPartial<Congested>): Congested {
    const message = createBaseCongested();
    message.regionId = (object.regionId !== undefined && object.regionId !== null) ? BigInt(object.regionId) : 0n;
    return message;
  },
};

function createBaseError(): Error {
  return {
    notLeader: undefined,
    regionNotFound: undefined,
    epochNotMatch: undefined,
    duplicateRequest: undefined,
    compatibility: undefined,
    clusterIdMismatch: undefined,
    serverIsBusy: undefined,
    congested: undefined,
  };
}

export const Error: MessageFns<Error> = {
  encode(message: Error, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    if (message.notLeader !== undefined) {
      NotLeader.encode(message.notLeader, writer.uint32(10).fork()).join();
    }
    if (message.regionNotFound !== undefined) {
      RegionNotFound.encode(message.regionNotFound, writer.uint32(18).fork()).join();
    }
    if (message.epochNotMatch !== undefined) {
      EpochNotMatch.encode(message.epochNotMatch, writer.uint32(26).fork()).join();
    }
    if (message.duplicateRequest !== undefined) {
      DuplicateRequest.encode(message.duplicateRequest, writer.uint32(34).fork()).join();
    }
    if (message.compatibility !== undefined) {
      Compatibility.encode(message.compatibility, writer.uint32(42).fork()).join();
    }
    if (message.clusterIdMismatch !== undefined) {
      ClusterIDMismatch.encode(message.clusterIdMismatch, writer.uint32(50).fork()).join();
    }
    if (message.serverIsBusy !== undefined) {
      ServerIsBusy.encode(message.serverIsBusy, writer.uint32(58).fork()).join();
    }
    if (message.congested !== undefined) {
      Congested.encode(message.congested, writer.uint32(66).fork()).join();
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): Error {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseError();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
        case 1: {
          if (tag !== 10) {
            break;
          }

          message.notLeader = NotLeader.decode(reader, reader.uint32());
          continue;
        }
        case 2: {
          if (tag !== 18) {
            break;
          }

          message.regionNotFound = RegionNotFound.decode(reader, reader.uint32());
          continue;
        }
        case 3: {
          if (tag !== 26) {
            break;
          }

          message.epochNotMatch = EpochNotMatch.decode(reader, reader.uint32());
          continue;
        }
        case 4: {
          if (tag !== 34) {
            break;
          }

          message.duplicateRequest = DuplicateRequest.decode(reader, reader.uint32());
          continue;
        }
        case 5: {
          if (tag !== 42) {
            break;
          }

          message.compatibility = Compatibility.decode(reader, reader.uint32());
          continue;
        }
        case 6: {
          if (tag !== 50) {
            break;
          }

          message.clusterIdMismatch = ClusterIDMismatch.decode(reader, reader.uint32());
          continue;
        }
        case 7: {
          if (tag !== 58) {
            break;
          }

          message.serverIsBusy = ServerIsBusy.decode(reader, reader.uint32());
          continue;
        }
        case 8: {
          if (tag !== 66) {
            break;
          }

          message.congested = Congested.decode(reader, reader.uint32());
          continue;
        }
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(object: DeepPartial<Error>): Error {
    const message = createBaseError();
    message.notLeader = (object.notLeader !== undefined && object.notLeader !== null)
      ? NotLeader.fromPartial(object.notLeader)
      : undefined;
    message.regionNotFound = (object.regionNotFound !== undefined && object.regionNotFound !== null)
      ? RegionNotFound.fromPartial(object.regionNotFound)
      : undefined;
    message.epochNotMatch = (object.epochNotMatch !== undefined && object.epochNotMatch !== null)
      ? EpochNotMatch.fromPartial(object.epochNotMatch)
      : undefined;
    message.duplicateRequest = (object.duplicateRequest !== undefined && object.duplicateRequest !== null)
      ? DuplicateRequest.fromPartial(object.duplicateRequest)
      : undefined;
    message.compatibility = (object.compatibility !== undefined && object.compatibility !== null)
      ? Compatibility.fromPartial(object.compatibility)
      : undefined;
    message.clusterIdMismatch = (object.clusterIdMismatch !== undefined && object.clusterIdMismatch !== null)
      ? ClusterIDMismatch.fromPartial(object.clusterIdMismatch)
      : undefined;
    message.serverIsBusy = (object.serverIsBusy !== undefined && object.serverIsBusy !== null)
      ? ServerIsBusy.fromPartial(object.serverIsBusy)
      : undefined;
    message.congested = (object.congested !== undefined && object.congested !== null)
      ? Congested.fromPartial(object.congested)
      : undefined;
    return message;
  },
};

function createBaseTxnStatus(): TxnStatus {
  return { startTs: 0n, minCommitTs: 0n, commitTs: 0n, isRolledBack: false };
}

export const TxnStatus: MessageFns<TxnStatus> = {
  encode(message: TxnStatus, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    if (message.startTs !== 0n) {
      writer.uint32(8).uint64(message.startTs);
    }
    if (message.minCommitTs !== 0n) {
      writer.uint32(16).uint64(message.minCommitTs);
    }
    if (message.commitTs !== 0n) {
      writer.uint32(24).uint64(message.commitTs);
    }
    if (message.isRolledBack !== false) {
      writer.uint32(32).bool(message.isRolledBack);
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): TxnStatus {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseTxnStatus();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
        case 1: {
          if (tag !== 8) {
            break;
          }

          message.startTs = reader.uint64();
          continue;
        }
        case 2: {
          if (tag !== 16) {
            break;
          }

          message.minCommitTs = reader.uint64();
          continue;
        }
        case 3: {
          if (tag !== 24) {
            break;
          }

          message.commitTs = reader.uint64();
          continue;
        }
        case 4: {
          if (tag !== 32) {
            break;
          }

          message.isRolledBack = reader.bool();
          continue;
        }
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(object: DeepPartial<TxnStatus>): TxnStatus {
    const message = createBaseTxnStatus();
    message.startTs = (object.startTs !== undefined && object.startTs !== null) ? BigInt(object.startTs) : 0n;
    message.minCommitTs = (object.minCommitTs !== undefined && object.minCommitTs !== null)
      ? BigInt(object.minCommitTs)
      : 0n;
    message.commitTs = (object.commitTs !== undefined && object.commitTs !== null) ? BigInt(object.commitTs) : 0n;
    message.isRolledBack = object.isRolledBack ?? false;
    return message;
  },
};

function createBaseEvent(): Event {
  return { regionId: 0n, index: 0n, requestId: 0n, event: undefined };
}

export const Event: MessageFns<Event> = {
  encode(message: Event, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    if (message.regionId !== 0n) {
      writer.uint32(8).uint64(message.regionId);
    }
    if (message.index !== 0n) {
      writer.uint32(16).uint64(message.index);
    }
    if (message.requestId !== 0n) {
      writer.uint32(56).uint64(message.requestId);
    }
    switch (message.event?.$case) {
      case "entries":
        Event_Entries.encode(message.event.entries, writer.uint32(26).fork()).join();
        break;
      case "error":
        Error.encode(message.event.error, writer.uint32(42).fork()).join();
        break;
      case "resolvedTs":
        writer.uint32(48).uint64(message.event.resolvedTs);
        break;
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): Event {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseEvent();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
        case 1: {
          if (tag !== 8) {
            break;
          }

          message.regionId = reader.uint64();
          continue;
        }
        case 2: {
          if (tag !== 16) {
            break;
          }

          message.index = reader.uint64();
          continue;
        }
        case 7: {
          if (tag !== 56) {
            break;
          }

          message.requestId = reader.uint64();
          continue;
        }
        case 3: {
          if (tag !== 26) {
            break;
          }

          message.event = { $case: "entries", entries: Event_Entries.decode(reader, reader.uint32()) };
          continue;
        }
        case 5: {
          if (tag !== 42) {
            break;
          }

          message.event = { $case: "error", error: Error.decode(reader, reader.uint32()) };
          continue;
        }
        case 6: {
          if (tag !== 48) {
            break;
          }

          message.event = { $case: "resolvedTs", resolvedTs: reader.uint64() };
          continue;
        }
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(object: DeepPartial<Event>): Event {
    const message = createBaseEvent();
    message.regionId = (object.regionId !== undefined && object.regionId !== null) ? BigInt(object.regionId) : 0n;
    message.index = (object.index !== undefined && object.index !== null) ? BigInt(object.index) : 0n;
    message.requestId = (object.requestId !== undefined && object.requestId !== null) ? BigInt(object.requestId) : 0n;
    switch (object.event?.$case) {
      case "entries": {
        if (object.event?.entries !== undefined && object.event?.entries !== null) {
          message.event = { $case: "entries", entries: Event_Entries.fromPartial(object.event.entries) };
        }
        break;
      }
      case "error": {
        if (object.event?.error !== undefined && object.event?.error !== null) {
          message.event = { $case: "error", error: Error.fromPartial(object.event.error) };
        }
        break;
      }
      case "resolvedTs": {
        if (object.event?.resolvedTs !== undefined && object.event?.resolvedTs !== null) {
          message.event = { $case: "resolvedTs", resolvedTs: BigInt(object.event.resolvedTs) };
        }
        break;
      }
    }
    return message;
  },
};

function createBaseEvent_Row(): Event_Row {
  return {
    startTs: 0n,
    commitTs: 0n,
    type: 0,
    opType: 0,
    key: noBytes,
    value: noBytes,
    oldValue: noBytes,
    expireTsUnixSecs: 0n,
    txnSource: 0n,
    generation: 0n,
  };
}

export const Event_Row: MessageFns<Event_Row> = {
  encode(message: Event_Row, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    if (message.startTs !== 0n) {
      writer.uint32(8).uint64(message.startTs);
    }
    if (message.commitTs !== 0n) {
      writer.uint32(16).uint64(message.commitTs);
    }
    if (message.type !== 0) {
      writer.uint32(24).int32(message.type);
    }
    if (message.opType !== 0) {
      writer.uint32(32).int32(message.opType);
    }
    if (message.key.length !== 0) {
      writer.uint32(42).bytes(message.key);
    }
    if (message.value.length !== 0) {
      writer.uint32(50).bytes(message.value);
    }
    if (message.oldValue.length !== 0) {
      writer.uint32(58).bytes(message.oldValue);
    }
    if (message.expireTsUnixSecs !== 0n) {
      writer.uint32(64).uint64(message.expireTsUnixSecs);
    }
    if (message.txnSource !== 0n) {
      writer.uint32(72).uint64(message.txnSource);
    }
    if (message.generation !== 0n) {
      writer.uint32(80).uint64(message.generation);
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): Event_Row {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseEvent_Row();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
        case 1: {
          if (tag !== 8) {
            break;
          }

          message.startTs = reader.uint64();
          continue;
        }
        case 2: {
          if (tag !== 16) {
            break;
          }

          message.commitTs = reader.uint64();
          continue;
        }
        case 3: {
          if (tag !== 24) {
            break;
          }

          message.type = reader.int32() as never;
          continue;
        }
        case 4: {
          if (tag !== 32) {
            break;
          }

          message.opType = reader.int32() as never;
          continue;
        }
        case 5: {
          if (tag !== 42) {
            break;
          }

          message.key = reader.bytes();
          continue;
        }
        case 6: {
          if (tag !== 50) {
            break;
          }

          message.value = reader.bytes();
          continue;
        }
        case 7: {
          if (tag !== 58) {
            break;
          }

          message.oldValue = reader.bytes();
          continue;
        }
        case 8: {
          if (tag !== 64) {
            break;
          }

          message.expireTsUnixSecs = reader.uint64();
          continue;
        }
        case 9: {
          if (tag !== 72) {
            break;
          }

          message.txnSource = reader.uint64();
          continue;
        }
        case 10: {
          if (tag !== 80) {
            break;
          }

          message.generation = reader.uint64();
          continue;
        }
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(object: DeepPartial<Event_Row>): Event_Row {
    const message = createBaseEvent_Row();
    message.startTs = (object.startTs !== undefined && object.startTs !== null) ? BigInt(object.startTs) : 0n;
    message.commitTs = (object.commitTs !== undefined && object.commitTs !== null) ? BigInt(object.commitTs) : 0n;
    message.type = object.type ?? 0;
    message.opType = object.opType ?? 0;
    message.key = object.key ?? noBytes;
    message.value = object.value ?? noBytes;
    message.oldValue = object.oldValue ?? noBytes;
    message.expireTsUnixSecs = (object.expireTsUnixSecs !== undefined && object.expireTsUnixSecs !== null)
      ? BigInt(object.expireTsUnixSecs)
      : 0n;
    message.txnSource = (object.txnSource !== undefined && object.txnSource !== null) ? BigInt(object.txnSource) : 0n;
    message.generation = (object.generation !== undefined && object.generation !== null)
      ? BigInt(object.generation)
      : 0n;
    return message;
  },
};

function createBaseEvent_Entries(): Event_Entries {
  return { entries: [] };
}

export const Event_Entries: MessageFns<Event_Entries> = {
  encode(message: Event_Entries, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    for (const v of message.entries) {
      Event_Row.encode(v!, writer.uint32(10).fork()).join();
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): Event_Entries {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseEvent_Entries();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
        case 1: {
          if (tag !== 10) {
            break;
          }

          message.entries.push(Event_Row.decode(reader, reader.uint32()));
          continue;
        }
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(object: DeepPartial<Event_Entries>): Event_Entries {
    const message = createBaseEvent_Entries();
    message.entries = object.entries?.map((e) => Event_Row.fromPartial(e)) || [];
    return message;
  },
};

function createBaseResolvedTs(): ResolvedTs {
  return { regions: [], ts: 0n, requestId: 0n };
}

export const ResolvedTs: MessageFns<ResolvedTs> = {
  encode(message: ResolvedTs, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    if (message.regions.length !== 0) {
      writer.uint32(10).fork();
      for (const v of message.regions) {
        writer.uint64(v);
      }
      writer.join();
    }
    if (message.ts !== 0n) {
      writer.uint32(16).uint64(message.ts);
    }
    if (message.requestId !== 0n) {
      writer.uint32(24).uint64(message.requestId);
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): ResolvedTs {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseResolvedTs();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
        case 1: {
          if (tag === 8) {
            message.regions.push(reader.uint64());

            continue;
          }

          if (tag === 10) {
            const end2 = reader.open(reader.uint32());
            while (reader.pos < end2) {
              message.regions.push(reader.uint64());
            }
            reader.close(end2);

            continue;
          }

          break;
        }
        case 2: {
          if (tag !== 16) {
            break;
          }

          message.ts = reader.uint64();
          continue;
        }
        case 3: {
          if (tag !== 24) {
            break;
          }

          message.requestId = reader.uint64();
          continue;
        }
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(object: DeepPartial<ResolvedTs>): ResolvedTs {
    const message = createBaseResolvedTs();
    message.regions = object.regions?.map((e) => BigInt(e)) || [];
    message.ts = (object.ts !== undefined && object.ts !== null) ? BigInt(object.ts) : 0n;
    message.requestId = (object.requestId !== undefined && object.requestId !== null) ? BigInt(object.requestId) : 0n;
    return message;
  },
};

function createBaseChangeDataEvent(): ChangeDataEvent {
  return { events: [], resolvedTs: undefined };
}

export const ChangeDataEvent: MessageFns<ChangeDataEvent> = {
  encode(message: ChangeDataEvent, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    for (const v of message.events) {
      Event.encode(v!, writer.uint32(10).fork()).join();
    }
    if (message.resolvedTs !== undefined) {
      ResolvedTs.encode(message.resolvedTs, writer.uint32(18).fork()).join();
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): ChangeDataEvent {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseChangeDataEvent();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
        case 1: {
          if (tag !== 10) {
            break;
          }

          message.events.push(Event.decode(reader, reader.uint32()));
          continue;
        }
        case 2: {
          if (tag !== 18) {
            break;
          }

          message.resolvedTs = ResolvedTs.decode(reader, reader.uint32());
          continue;
        }
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(object: DeepPartial<ChangeDataEvent>): ChangeDataEvent {
    const message = createBaseChangeDataEvent();
    message.events = object.events?.map((e) => Event.fromPartial(e)) || [];
    message.resolvedTs = (object.resolvedTs !== undefined && object.resolvedTs !== null)
      ? ResolvedTs.fromPartial(object.resolvedTs)
      : undefined;
    return message;
  },
};

function createBaseChangeDataRequest(): ChangeDataRequest {
  return {
    header: undefined,
    regionId: 0n,
    regionEpoch: undefined,
    checkpointTs: 0n,
    startKey: noBytes,
    endKey: noBytes,
    requestId: 0n,
    extraOp: 0,
    request: undefined,
    kvApi: 0,
    filterLoop: false,
  };
}

export const ChangeDataRequest: MessageFns<ChangeDataRequest> = {
  encode(message: ChangeDataRequest, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    if (message.header !== undefined) {
      Header.encode(message.header, writer.uint32(10).fork()).join();
    }
    if (message.regionId !== 0n) {
      writer.uint32(16).uint64(message.regionId);
    }
    if (message.regionEpoch !== undefined) {
      RegionEpoch.encode(message.regionEpoch, writer.uint32(26).fork()).join();
    }
    if (message.checkpointTs !== 0n) {
      writer.uint32(32).uint64(message.checkpointTs);
    }
    if (message.startKey.length !== 0) {
      writer.uint32(42).bytes(message.startKey);
    }
    if (message.endKey.length !== 0) {
      writer.uint32(50).bytes(message.endKey);
    }
    if (message.requestId !== 0n) {
      writer.uint32(56).uint64(message.requestId);
    }
    if (message.extraOp !== 0) {
      writer.uint32(64).int32(message.extraOp);
    }
    switch (message.request?.$case) {
      case "register":
        ChangeDataRequest_Register.encode(message.request.register, writer.uint32(74).fork()).join();
        break;
      case "notifyTxnStatus":
        ChangeDataRequest_NotifyTxnStatus.encode(message.request.notifyTxnStatus, writer.uint32(82).fork()).join();
        break;
      case "deregister":
        ChangeDataRequest_Deregister.encode(message.request.deregister, writer.uint32(106).fork()).join();
        break;
    }
    if (message.kvApi !== 0) {
      writer.uint32(88).int32(message.kvApi);
    }
    if (message.filterLoop !== false) {
      writer.uint32(96).bool(message.filterLoop);
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): ChangeDataRequest {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseChangeDataRequest();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
        case 1: {
          if (tag !== 10) {
            break;
          }

          message.header = Header.decode(reader, reader.uint32());
          continue;
        }
        case 2: {
          if (tag !== 16) {
            break;
          }

          message.regionId = reader.uint64();
          continue;
        }
        case 3: {
          if (tag !== 26) {
            break;
          }

          message.regionEpoch = RegionEpoch.decode(reader, reader.uint32());
          continue;
        }
        case 4: {
          if (tag !== 32) {
            break;
          }

          message.checkpointTs = reader.uint64();
          continue;
        }
        case 5: {
          if (tag !== 42) {
            break;
          }

          message.startKey = reader.bytes();
          continue;
        }
        case 6: {
          if (tag !== 50) {
            break;
          }

          message.endKey = reader.bytes();
          continue;
        }
        case 7: {
          if (tag !== 56) {
            break;
          }

          message.requestId = reader.uint64();
          continue;
        }
        case 8: {
          if (tag !== 64) {
            break;
          }

          message.extraOp = reader.int32() as never;
          continue;
        }
        case 9: {
          if (tag !== 74) {
            break;
          }

          message.request = {
            $case: "register",
            register: ChangeDataRequest_Register.decode(reader, reader.uint32()),
          };
          continue;
        }
        case 10: {
          if (tag !== 82) {
            break;
          }

          message.request = {
            $case: "notifyTxnStatus",
            notifyTxnStatus: ChangeDataRequest_NotifyTxnStatus.decode(reader, reader.uint32()),
          };
          continue;
        }
        case 13: {
          if (tag !== 106) {
            break;
          }

          message.request = {
            $case: "deregister",
            deregister: ChangeDataRequest_Deregister.decode(reader, reader.uint32()),
          };
          continue;
        }
        case 11: {
          if (tag !== 88) {
            break;
          }

          message.kvApi = reader.int32() as never;
          continue;
        }
        case 12: {
          if (tag !== 96) {
            break;
          }

          message.filterLoop = reader.bool();
          continue;
        }
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(object: DeepPartial<ChangeDataRequest>): ChangeDataRequest {
    const message = createBaseChangeDataRequest();
    message.header = (object.header !== undefined && object.header !== null)
      ? Header.fromPartial(object.header)
      : undefined;
    message.regionId = (object.regionId !== undefined && object.regionId !== null) ? BigInt(object.regionId) : 0n;
    message.regionEpoch = (object.regionEpoch !== undefined && object.regionEpoch !== null)
      ? RegionEpoch.fromPartial(object.regionEpoch)
      : undefined;
    message.checkpointTs = (object.checkpointTs !== undefined && object.checkpointTs !== null)
      ? BigInt(object.checkpointTs)
      : 0n;
    message.startKey = object.startKey ?? noBytes;
    message.endKey = object.endKey ?? noBytes;
    message.requestId = (object.requestId !== undefined && object.requestId !== null) ? BigInt(object.requestId) : 0n;
    message.extraOp = object.extraOp ?? 0;
    switch (object.request?.$case) {
      case "register": {
        if (object.request?.register !== undefined && object.request?.register !== null) {
          message.request = {
            $case: "register",
            register: ChangeDataRequest_Register.fromPartial(object.request.register),
          };
        }
        break;
      }
      case "notifyTxnStatus": {
        if (object.request?.notifyTxnStatus !== undefined && object.request?.notifyTxnStatus !== null) {
          message.request = {
            $case: "notifyTxnStatus",
            notifyTxnStatus: ChangeDataRequest_NotifyTxnStatus.fromPartial(object.request.notifyTxnStatus),
          };
        }
        break;
      }
      case "deregister": {
        if (object.request?.deregister !== undefined && object.request?.deregister !== null) {
          message.request = {
            $case: "deregister",
            deregister: ChangeDataRequest_Deregister.fromPartial(object.request.deregister),
          };
        }
        break;
      }
    }
    message.kvApi = object.kvApi ?? 0;
    message.filterLoop = object.filterLoop ?? false;
    return message;
  },
};

function createBaseChangeDataRequest_Register(): ChangeDataRequest_Register {
  return {};
}

export const ChangeDataRequest_Register: MessageFns<ChangeDataRequest_Register> = {
  encode(_: ChangeDataRequest_Register, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): ChangeDataRequest_Register {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseChangeDataRequest_Register();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(_: DeepPartial<ChangeDataRequest_Register>): ChangeDataRequest_Register {
    const message = createBaseChangeDataRequest_Register();
    return message;
  },
};

function createBaseChangeDataRequest_NotifyTxnStatus(): ChangeDataRequest_NotifyTxnStatus {
  return { txnStatus: [] };
}

export const ChangeDataRequest_NotifyTxnStatus: MessageFns<ChangeDataRequest_NotifyTxnStatus> = {
  encode(message: ChangeDataRequest_NotifyTxnStatus, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    for (const v of message.txnStatus) {
      TxnStatus.encode(v!, writer.uint32(10).fork()).join();
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): ChangeDataRequest_NotifyTxnStatus {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseChangeDataRequest_NotifyTxnStatus();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
        case 1: {
          if (tag !== 10) {
            break;
          }

          message.txnStatus.push(TxnStatus.decode(reader, reader.uint32()));
          continue;
        }
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(object: DeepPartial<ChangeDataRequest_NotifyTxnStatus>): ChangeDataRequest_NotifyTxnStatus {
    const message = createBaseChangeDataRequest_NotifyTxnStatus();
    message.txnStatus = object.txnStatus?.map((e) => TxnStatus.fromPartial(e)) || [];
    return message;
  },
};

function createBaseChangeDataRequest_Deregister(): ChangeDataRequest_Deregister {
  return {};
}

export const ChangeDataRequest_Deregister: MessageFns<ChangeDataRequest_Deregister> = {
  encode(_: ChangeDataRequest_Deregister, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): ChangeDataRequest_Deregister {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseChangeDataRequest_Deregister();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(_: DeepPartial<ChangeDataRequest_Deregister>): ChangeDataRequest_Deregister {
    const message = createBaseChangeDataRequest_Deregister();
    return message;
  },
};
