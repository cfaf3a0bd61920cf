import * as kvrpcpb from '../gen/kvrpcpb.js';
import type { HotCodec } from '../hot/hot-codec.js';
import type { ReverseWriter } from '../hot/reverse-writer.js';
import { writeContext } from './context.js';
import { writeRegionError } from './region-error.js';

/* Codecs for prewrite and commit, the RPCs with which transactions write. */

export const prewriteRequest: HotCodec<kvrpcpb.PrewriteRequest> = {
  write(message, writer) {
    const { forUpdateTsConstraints, pessimisticActions, txnFileChunks } = message;
    if (txnFileChunks.length > 0) {
      const mark = writer.size;
      for (let index = txnFileChunks.length - 1; index >= 0; index--) writer.compactUint64(txnFileChunks[index]!);
      writer.wrap(mark, 0x322);
    }
    for (let index = forUpdateTsConstraints.length - 1; index >= 0; index--) {
      const constraint = forUpdateTsConstraints[index]!;
      const mark = writer.size;
      writer.uint64Field(0x10, constraint.expectedForUpdateTs);
      writer.uint32Field(0x08, constraint.index);
      writer.wrap(mark, 0x82);
    }
    writer.int32Field(0x78, message.assertionLevel);
    writer.uint64Field(0x70, message.maxCommitTs);
    writer.boolField(0x68, message.tryOnePc);
    writer.manyBytes(0x62, message.secondaries);
    writer.boolField(0x58, message.useAsyncCommit);
    writer.uint64Field(0x50, message.minCommitTs);
    writer.uint64Field(0x48, message.forUpdateTs);
    writer.uint64Field(0x40, message.txnSize);
    if (pessimisticActions.length > 0) {
      const mark = writer.size;
      for (let index = pessimisticActions.length - 1; index >= 0; index--)
        writer.packedInt32(pessimisticActions[index]!);
      writer.wrap(mark, 0x3a);
    }
    writer.boolField(0x30, message.skipConstraintCheck);
    writer.uint64Field(0x28, message.lockTtl);
    writer.uint64Field(0x20, message.startVersion);
    writer.bytesField(0x1a, message.primaryLock);
    writeMutations(message.mutations, writer);
    writeContext(message.context, writer);
  },
};

export const prewriteResponse: HotCodec<kvrpcpb.PrewriteResponse> = {
  write(message, writer) {
    const { errors, execDetailsV2 } = message;
    if (execDetailsV2 !== undefined) writer.bytes(0x2a, kvrpcpb.ExecDetailsV2.encode(execDetailsV2).finish());
    writer.uint64Field(0x20, message.onePcCommitTs);
    writer.uint64Field(0x18, message.minCommitTs);
    for (let index = errors.length - 1; index >= 0; index--) {
      writer.bytes(0x12, kvrpcpb.KeyError.encode(errors[index]!).finish());
    }
    writeRegionError(message.regionError, writer);
  },
};

export const commitRequest: HotCodec<kvrpcpb.CommitRequest> = {
  write(message, writer) {
    writer.boolField(0x320, message.isTxnFile);
    writer.boolField(0x40, message.useAsyncCommit);
    writer.bytesField(0x3a, message.primaryKey);
    writer.int32Field(0x30, message.commitRole);
    writer.uint64Field(0x20, message.commitVersion);
    writer.manyBytes(0x1a, message.keys);
    writer.uint64Field(0x10, message.startVersion);
    writeContext(message.context, writer);
  },
};

export const commitResponse: HotCodec<kvrpcpb.CommitResponse> = {
  write(message, writer) {
    const { error, execDetailsV2 } = message;
    if (execDetailsV2 !== undefined) writer.bytes(0x22, kvrpcpb.ExecDetailsV2.encode(execDetailsV2).finish());
    writer.uint64Field(0x18, message.commitVersion);
    if (error !== undefined) writer.bytes(0x12, kvrpcpb.KeyError.encode(error).finish());
    writeRegionError(message.regionError, writer);
  },
};

function writeMutations(mutations: readonly kvrpcpb.Mutation[], writer: ReverseWriter): void {
  for (let index = mutations.length - 1; index >= 0; index--) {
    const mutation = mutations[index]!;
    const mark = writer.size;
    writer.int32Field(0x20, mutation.assertion);
    writer.bytesField(0x1a, mutation.value);
    writer.bytesField(0x12, mutation.key);
    writer.int32Field(0x08, mutation.op);
    writer.wrap(mark, 0x12);
  }
}
