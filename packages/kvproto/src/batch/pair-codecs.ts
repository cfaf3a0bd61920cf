import { copyingDecoder } from '@tikv-client/wire';
import * as kvrpcpb from '../gen/kvrpcpb.js';
import { writeContext } from './context.js';
import type { HotCodec } from '../hot/hot-codec.js';
import type { ReverseWriter } from '../hot/reverse-writer.js';
import { writeRegionError } from './region-error.js';

/*
 * Codecs for reads of many pairs. The caller owns the keys and values of a response, so they are copied directly during
 * decoding, without creating a view for each.
 */

export const rawScanRequest: HotCodec<kvrpcpb.RawScanRequest> = {
  write(message, writer) {
    writer.bytesField(0x3a, message.endKey);
    writer.boolField(0x30, message.reverse);
    writer.stringField(0x2a, message.cf);
    writer.boolField(0x20, message.keyOnly);
    writer.uint32Field(0x18, message.limit);
    writer.bytesField(0x12, message.startKey);
    writeContext(message.context, writer);
  },
};

export const scanRequest: HotCodec<kvrpcpb.ScanRequest> = {
  write(message, writer) {
    writer.uint32Field(0x40, message.sampleStep);
    writer.bytesField(0x3a, message.endKey);
    writer.boolField(0x30, message.reverse);
    writer.boolField(0x28, message.keyOnly);
    writer.uint64Field(0x20, message.version);
    writer.uint32Field(0x18, message.limit);
    writer.bytesField(0x12, message.startKey);
    writeContext(message.context, writer);
  },
};

export const batchGetRequest: HotCodec<kvrpcpb.BatchGetRequest> = {
  write(message, writer) {
    writer.boolField(0x20, message.needCommitTs);
    writer.uint64Field(0x18, message.version);
    writer.manyBytes(0x12, message.keys);
    writeContext(message.context, writer);
  },
};

export const rawScanResponse: HotCodec<kvrpcpb.RawScanResponse> = {
  write(message, writer) {
    writePairs(message.kvs, writer);
    writeRegionError(message.regionError, writer);
  },
  decode: copyingDecoder(kvrpcpb.RawScanResponse),
};

export const rawBatchGetResponse: HotCodec<kvrpcpb.RawBatchGetResponse> = {
  write(message, writer) {
    writePairs(message.pairs, writer);
    writeRegionError(message.regionError, writer);
  },
  decode: copyingDecoder(kvrpcpb.RawBatchGetResponse),
};

export const scanResponse: HotCodec<kvrpcpb.ScanResponse> = {
  write(message, writer) {
    writeKeyError(0x1a, message.error, writer);
    writePairs(message.pairs, writer);
    writeRegionError(message.regionError, writer);
  },
  decode: copyingDecoder(kvrpcpb.ScanResponse),
};

export const batchGetResponse: HotCodec<kvrpcpb.BatchGetResponse> = {
  write(message, writer) {
    writeKeyError(0x2a, message.error, writer);
    if (message.execDetailsV2 !== undefined) {
      writer.bytes(0x22, kvrpcpb.ExecDetailsV2.encode(message.execDetailsV2).finish());
    }
    writePairs(message.pairs, writer);
    writeRegionError(message.regionError, writer);
  },
  decode: copyingDecoder(kvrpcpb.BatchGetResponse),
};

/** Writes the pairs as field 2, which is their number in every message that has them. */
export function writePairs(pairs: readonly kvrpcpb.KvPair[], writer: ReverseWriter): void {
  for (let index = pairs.length - 1; index >= 0; index--) {
    const pair = pairs[index]!;
    const mark = writer.size;
    writer.uint64Field(0x20, pair.commitTs);
    writer.bytesField(0x1a, pair.value);
    writer.bytesField(0x12, pair.key);
    writeKeyError(0x0a, pair.error, writer);
    writer.wrap(mark, 0x12);
  }
}

function writeKeyError(tag: number, error: kvrpcpb.KeyError | undefined, writer: ReverseWriter): void {
  if (error !== undefined) writer.bytes(tag, kvrpcpb.KeyError.encode(error).finish());
}
