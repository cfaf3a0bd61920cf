// Generated from debugpb.proto by "npm run codegen". Do not edit.

import { BinaryReader, BinaryWriter, type DeepPartial, type MessageFns, noBytes } from "@tikv-client/wire";

/** The administrative service of a store. It works on that store's data, bypassing regions and their logs. */

export const DB = { INVALID: 0, KV: 1, RAFT: 2 } as const;

export type DB = typeof DB[keyof typeof DB];

export const BottommostLevelCompaction = { Skip: 0, Force: 1, IfHaveCompactionFilter: 2 } as const;

export type BottommostLevelCompaction = typeof BottommostLevelCompaction[keyof typeof BottommostLevelCompaction];

export interface CompactRequest {
  db: DB;
  cf: string;
  fromKey: Uint8Array;
  toKey: Uint8Array;
  threads: number;
  bottommostLevelCompaction: BottommostLevelCompaction;
}

export interface CompactResponse {
}

export interface GetMetricsRequest {
  all: boolean;
}

export interface GetMetricsResponse {
  prometheus: string;
  rocksdbKv: string;
  rocksdbRaft: string;
  jemalloc: string;
  storeId: bigint;
}

export interface Property {
  name: string;
  value: string;
}

export interface GetRegionPropertiesRequest {
  regionId: bigint;
}

export interface GetRegionPropertiesResponse {
  props: Property[];
}

function createBaseCompactRequest(): CompactRequest {
  return {
    db: 0,
    cf: "",
    fromKey: noBytes,
    toKey: noBytes,
    threads: 0,
    bottommostLevelCompaction: 0,
  };
}

export const CompactRequest: MessageFns<CompactRequest> = {
  encode(message: CompactRequest, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    if (message.db !== 0) {
      writer.uint32(8).int32(message.db);
    }
    if (message.cf !== "") {
      writer.uint32(18).string(message.cf);
    }
    if (message.fromKey.length !== 0) {
      writer.uint32(26).bytes(message.fromKey);
    }
    if (message.toKey.length !== 0) {
      writer.uint32(34).bytes(message.toKey);
    }
    if (message.threads !== 0) {
      writer.uint32(40).uint32(message.threads);
    }
    if (message.bottommostLevelCompaction !== 0) {
      writer.uint32(48).int32(message.bottommostLevelCompaction);
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): CompactRequest {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseCompactRequest();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
        case 1: {
          if (tag !== 8) {
            break;
          }

          message.db = reader.int32() as never;
          continue;
        }
        case 2: {
          if (tag !== 18) {
            break;
          }

          message.cf = reader.string();
          continue;
        }
        case 3: {
          if (tag !== 26) {
            break;
          }

          message.fromKey = reader.bytes();
          continue;
        }
        case 4: {
          if (tag !== 34) {
            break;
          }

          message.toKey = reader.bytes();
          continue;
        }
        case 5: {
          if (tag !== 40) {
            break;
          }

          message.threads = reader.uint32();
          continue;
        }
        case 6: {
          if (tag !== 48) {
            break;
          }

          message.bottommostLevelCompaction = reader.int32() as never;
          continue;
        }
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(object: DeepPartial<CompactRequest>): CompactRequest {
    const message = createBaseCompactRequest();
    message.db = object.db ?? 0;
    message.cf = object.cf ?? "";
    message.fromKey = object.fromKey ?? noBytes;
    message.toKey = object.toKey ?? noBytes;
    message.threads = object.threads ?? 0;
    message.bottommostLevelCompaction = object.bottommostLevelCompaction ?? 0;
    return message;
  },
};

function createBaseCompactResponse(): CompactResponse {
  return {};
}

export const CompactResponse: MessageFns<CompactResponse> = {
  encode(_: CompactResponse, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): CompactResponse {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseCompactResponse();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(_: DeepPartial<CompactResponse>): CompactResponse {
    const message = createBaseCompactResponse();
    return message;
  },
};

function createBaseGetMetricsRequest(): GetMetricsRequest {
  return { all: false };
}

export const GetMetricsRequest: MessageFns<GetMetricsRequest> = {
  encode(message: GetMetricsRequest, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    if (message.all !== false) {
      writer.uint32(8).bool(message.all);
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): GetMetricsRequest {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseGetMetricsRequest();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
        case 1: {
          if (tag !== 8) {
            break;
          }

          message.all = reader.bool();
          continue;
        }
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(object: DeepPartial<GetMetricsRequest>): GetMetricsRequest {
    const message = createBaseGetMetricsRequest();
    message.all = object.all ?? false;
    return message;
  },
};

function createBaseGetMetricsResponse(): GetMetricsResponse {
  return { prometheus: "", rocksdbKv: "", rocksdbRaft: "", jemalloc: "", storeId: 0n };
}

export const GetMetricsResponse: MessageFns<GetMetricsResponse> = {
  encode(message: GetMetricsResponse, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    if (message.prometheus !== "") {
      writer.uint32(10).string(message.prometheus);
    }
    if (message.rocksdbKv !== "") {
      writer.uint32(18).string(message.rocksdbKv);
    }
    if (message.rocksdbRaft !== "") {
      writer.uint32(26).string(message.rocksdbRaft);
    }
    if (message.jemalloc !== "") {
      writer.uint32(34).string(message.jemalloc);
    }
    if (message.storeId !== 0n) {
      writer.uint32(40).uint64(message.storeId);
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): GetMetricsResponse {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseGetMetricsResponse();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
        case 1: {
          if (tag !== 10) {
            break;
          }

          message.prometheus = reader.string();
          continue;
        }
        case 2: {
          if (tag !== 18) {
            break;
          }

          message.rocksdbKv = reader.string();
          continue;
        }
        case 3: {
          if (tag !== 26) {
            break;
          }

          message.rocksdbRaft = reader.string();
          continue;
        }
        case 4: {
          if (tag !== 34) {
            break;
          }

          message.jemalloc = reader.string();
          continue;
        }
        case 5: {
          if (tag !== 40) {
            break;
          }

          message.storeId = reader.uint64();
          continue;
        }
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(object: DeepPartial<GetMetricsResponse>): GetMetricsResponse {
    const message = createBaseGetMetricsResponse();
    message.prometheus = object.prometheus ?? "";
    message.rocksdbKv = object.rocksdbKv ?? "";
    message.rocksdbRaft = object.rocksdbRaft ?? "";
    message.jemalloc = object.jemalloc ?? "";
    message.storeId = (object.storeId !== undefined && object.storeId !== null) ? BigInt(object.storeId) : 0n;
    return message;
  },
};

function createBaseProperty(): Property {
  return { name: "", value: "" };
}

export const Property: MessageFns<Property> = {
  encode(message: Property, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    if (message.name !== "") {
      writer.uint32(10).string(message.name);
    }
    if (message.value !== "") {
      writer.uint32(18).string(message.value);
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): Property {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseProperty();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
        case 1: {
          if (tag !== 10) {
            break;
          }

          message.name = reader.string();
          continue;
        }
        case 2: {
          if (tag !== 18) {
            break;
          }

          message.value = reader.string();
          continue;
        }
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(object: DeepPartial<Property>): Property {
    const message = createBaseProperty();
    message.name = object.name ?? "";
    message.value = object.value ?? "";
    return message;
  },
};

function createBaseGetRegionPropertiesRequest(): GetRegionPropertiesRequest {
  return { regionId: 0n };
}

export const GetRegionPropertiesRequest: MessageFns<GetRegionPropertiesRequest> = {
  encode(message: GetRegionPropertiesRequest, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    if (message.regionId !== 0n) {
      writer.uint32(8).uint64(message.regionId);
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): GetRegionPropertiesRequest {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseGetRegionPropertiesRequest();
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

  fromPartial(object: DeepPartial<GetRegionPropertiesRequest>): GetRegionPropertiesRequest {
    const message = createBaseGetRegionPropertiesRequest();
    message.regionId = (object.regionId !== undefined && object.regionId !== null) ? BigInt(object.regionId) : 0n;
    return message;
  },
};

function createBaseGetRegionPropertiesResponse(): GetRegionPropertiesResponse {
  return { props: [] };
}

export const GetRegionPropertiesResponse: MessageFns<GetRegionPropertiesResponse> = {
  encode(message: GetRegionPropertiesResponse, writer: BinaryWriter = new BinaryWriter()): BinaryWriter {
    for (const v of message.props) {
      Property.encode(v!, writer.uint32(10).fork()).join();
    }
    return writer;
  },

  decode(input: BinaryReader | Uint8Array, length?: number): GetRegionPropertiesResponse {
    const reader = input instanceof BinaryReader ? input : new BinaryReader(input);
    const end = reader.open(length);
    const message = createBaseGetRegionPropertiesResponse();
    while (reader.pos < end) {
      const tag = reader.uint32();
      switch (tag >>> 3) {
        case 1: {
          if (tag !== 10) {
            break;
          }

          message.props.push(Property.decode(reader, reader.uint32()));
          continue;
        }
      }
      reader.skip(tag);
    }
    reader.close(end);
    return message;
  },

  fromPartial(object: DeepPartial<GetRegionPropertiesResponse>): GetRegionPropertiesResponse {
    const message = createBaseGetRegionPropertiesResponse();
    message.props = object.props?.map((e) => Property.fromPartial(e)) || [];
    return message;
  },
};
