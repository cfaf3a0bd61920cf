import { BinaryReader, BinaryWriter, noBytes } from '@tikv-client/wire';
import type { ConfChangeTransition, ConfChangeType, EntryType, MessageType } from './enums.js';
import { encodeMessage } from './encode-message.js';
import { check, shapes } from './shapes.js';
import type { Shape } from './shapes.js';
import { emptyConfState } from './messages.js';
import type {
  ConfChange,
  ConfChangeSingle,
  ConfChangeV2,
  ConfState,
  Entry,
  HardState,
  Message,
  Snapshot,
  SnapshotMetadata,
} from './messages.js';

/**
 * Hand-written codecs for etcd's raft.proto. That file is proto2, in which a set field is written even if it is zero.
 * Entries and configuration changes must encode exactly as in etcd, because their sizes decide what fits in a message.
 */

/** A protobuf codec for one type, compatible with etcd's `raftpb`. */
export interface RaftCodec<T> {
  /** Encodes a value. Throws `RaftArgumentError` if a field is missing or has the wrong type. */
  encode(this: void, value: T): Uint8Array;
  /** Decodes a value whose byte fields are views of the input. Throws `WireError` for malformed input. */
  decode(this: void, input: Uint8Array): T;
}

type Write<T> = (value: T, writer: BinaryWriter) => void;
type Read<T> = (reader: BinaryReader, length?: number) => T;

function codec<T>(name: string, shape: Shape, write: Write<T>, read: Read<T>): RaftCodec<T> {
  return {
    encode(value) {
      check(shape, value, name);
      const writer = new BinaryWriter();
      write(value, writer);
      return writer.finish();
    },
    decode: (input) => read(new BinaryReader(input)),
  };
}

function nested<T>(tag: number, value: T, write: Write<T>, writer: BinaryWriter): void {
  writer.uint32(tag).fork();
  write(value, writer);
  writer.join();
}

/** Calls `field` for each tag, and skips the fields for which it returns false. */
function readFields(reader: BinaryReader, length: number | undefined, field: (tag: number) => boolean): void {
  const end = reader.open(length);
  while (reader.pos < end) {
    const tag = reader.uint32();
    if (!field(tag)) reader.skip(tag);
  }
  reader.close(end);
}

function writeEntry(entry: Entry, writer: BinaryWriter): void {
  if (entry.type !== 0 || entry.typeIsWritten === true) writer.uint32(0x08).uint32(entry.type);
  writer.uint32(0x10).uint64(entry.term).uint32(0x18).uint64(entry.index);
  if (entry.data.length > 0) writer.uint32(0x22).bytes(entry.data);
}

function readEntry(reader: BinaryReader, length?: number): Entry {
  let type = 0;
  let typeIsWritten = false;
  let term = 0n;
  let index = 0n;
  let data = noBytes;
  const end = reader.open(length);
  while (reader.pos < end) {
    const tag = reader.uint32();
    if (tag === 0x08) {
      type = reader.int32();
      typeIsWritten = type === 0;
    } else if (tag === 0x10) term = reader.uint64();
    else if (tag === 0x18) index = reader.uint64();
    else if (tag === 0x22) data = reader.bytes();
    else reader.skip(tag);
  }
  reader.close(end);
  const entry: Entry = { type: type as EntryType, term, index, data };
  return typeIsWritten ? { ...entry, typeIsWritten } : entry;
}

function writeHardState(state: HardState, writer: BinaryWriter): void {
  writer.uint32(0x08).uint64(state.term).uint32(0x10).uint64(state.vote).uint32(0x18).uint64(state.commit);
}

function readHardState(reader: BinaryReader, length?: number): HardState {
  const state = { term: 0n, vote: 0n, commit: 0n };
  readFields(reader, length, (tag) => {
    if (tag === 0x08) state.term = reader.uint64();
    else if (tag === 0x10) state.vote = reader.uint64();
    else if (tag === 0x18) state.commit = reader.uint64();
    else return false;
    return true;
  });
  return state;
}

const idLists = [
  ['voters', 1],
  ['learners', 2],
  ['votersOutgoing', 3],
  ['learnersNext', 4],
] as const;

function writeConfState(state: ConfState, writer: BinaryWriter): void {
  for (const [name, field] of idLists) for (const id of state[name]) writer.uint32(field << 3).uint64(id);
  writer.uint32(0x28).bool(state.autoLeave);
}

function readConfState(reader: BinaryReader, length?: number): ConfState {
  const state = { voters: [], learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false } as {
    -readonly [K in keyof ConfState]: ConfState[K] extends boolean ? boolean : bigint[];
  };
  readFields(reader, length, (tag) => {
    if (tag === 0x28) {
      state.autoLeave = reader.bool();
      return true;
    }
    const list = idLists[(tag >>> 3) - 1]?.[0];
    if (list === undefined) return false;
    if ((tag & 7) === 0) state[list].push(reader.uint64());
    else if ((tag & 7) === 2) {
      const end = reader.delimited();
      while (reader.pos < end) state[list].push(reader.uint64());
    } else return false;
    return true;
  });
  return state;
}

function writeMetadata(metadata: SnapshotMetadata, writer: BinaryWriter): void {
  nested(0x0a, metadata.confState, writeConfState, writer);
  writer.uint32(0x10).uint64(metadata.index).uint32(0x18).uint64(metadata.term);
}

function readMetadata(reader: BinaryReader, length?: number): SnapshotMetadata {
  const metadata = { confState: emptyConfState, index: 0n, term: 0n };
  readFields(reader, length, (tag) => {
    if (tag === 0x0a) metadata.confState = readConfState(reader, reader.uint32());
    else if (tag === 0x10) metadata.index = reader.uint64();
    else if (tag === 0x18) metadata.term = reader.uint64();
    else return false;
    return true;
  });
  return metadata;
}

function writeSnapshot(snapshot: Snapshot, writer: BinaryWriter): void {
  if (snapshot.data.length > 0) writer.uint32(0x0a).bytes(snapshot.data);
  nested(0x12, snapshot.metadata, writeMetadata, writer);
}

function readSnapshot(reader: BinaryReader, length?: number): Snapshot {
  const snapshot = { data: noBytes, metadata: { confState: emptyConfState, index: 0n, term: 0n } as SnapshotMetadata };
  readFields(reader, length, (tag) => {
    if (tag === 0x0a) snapshot.data = reader.bytes();
    else if (tag === 0x12) snapshot.metadata = readMetadata(reader, reader.uint32());
    else return false;
    return true;
  });
  return snapshot;
}

function readMessage(reader: BinaryReader, length?: number): Message {
  const entries: Entry[] = [];
  const responses: Message[] = [];
  const message: { -readonly [K in keyof Message]: Message[K] } = {
    type: 0,
    to: 0n,
    from: 0n,
    term: 0n,
    logTerm: 0n,
    index: 0n,
    entries,
    commit: 0n,
    vote: 0n,
    snapshot: undefined,
    reject: false,
    rejectHint: 0n,
    context: noBytes,
    responses,
  };
  const end = reader.open(length);
  while (reader.pos < end) {
    const tag = reader.uint32();
    if (tag === 0x08) message.type = reader.int32() as MessageType;
    else if (tag === 0x10) message.to = reader.uint64();
    else if (tag === 0x18) message.from = reader.uint64();
    else if (tag === 0x20) message.term = reader.uint64();
    else if (tag === 0x28) message.logTerm = reader.uint64();
    else if (tag === 0x30) message.index = reader.uint64();
    else if (tag === 0x3a) entries.push(readEntry(reader, reader.uint32()));
    else if (tag === 0x40) message.commit = reader.uint64();
    else if (tag === 0x4a) message.snapshot = readSnapshot(reader, reader.uint32());
    else if (tag === 0x50) message.reject = reader.bool();
    else if (tag === 0x58) message.rejectHint = reader.uint64();
    else if (tag === 0x62) message.context = reader.bytes();
    else if (tag === 0x68) message.vote = reader.uint64();
    else if (tag === 0x72) responses.push(readMessage(reader, reader.uint32()));
    else reader.skip(tag);
  }
  reader.close(end);
  return message;
}

function writeConfChange(change: ConfChange, writer: BinaryWriter): void {
  if (change.id !== undefined) writer.uint32(0x08).uint64(change.id);
  writer.uint32(0x10).uint32(change.type).uint32(0x18).uint64(change.nodeId);
  if (change.context !== undefined) writer.uint32(0x22).bytes(change.context);
}

function readConfChange(reader: BinaryReader, length?: number): ConfChange {
  const change: { -readonly [K in keyof ConfChange]: ConfChange[K] } = { type: 0, nodeId: 0n };
  readFields(reader, length, (tag) => {
    if (tag === 0x08) change.id = reader.uint64();
    else if (tag === 0x10) change.type = reader.int32() as ConfChangeType;
    else if (tag === 0x18) change.nodeId = reader.uint64();
    else if (tag === 0x22) change.context = reader.bytes();
    else return false;
    return true;
  });
  return change;
}

function writeSingle(change: ConfChangeSingle, writer: BinaryWriter): void {
  writer.uint32(0x08).uint32(change.type).uint32(0x10).uint64(change.nodeId);
}

function readSingle(reader: BinaryReader, length?: number): ConfChangeSingle {
  const change = { type: 0 as ConfChangeType, nodeId: 0n };
  readFields(reader, length, (tag) => {
    if (tag === 0x08) change.type = reader.int32() as ConfChangeType;
    else if (tag === 0x10) change.nodeId = reader.uint64();
    else return false;
    return true;
  });
  return change;
}

function writeConfChangeV2(change: ConfChangeV2, writer: BinaryWriter): void {
  if (change.transition !== undefined) writer.uint32(0x08).uint32(change.transition);
  for (const one of change.changes) nested(0x12, one, writeSingle, writer);
  if (change.context !== undefined) writer.uint32(0x1a).bytes(change.context);
}

function readConfChangeV2(reader: BinaryReader, length?: number): ConfChangeV2 {
  const changes: ConfChangeSingle[] = [];
  const change: { -readonly [K in keyof ConfChangeV2]: ConfChangeV2[K] } = { changes };
  readFields(reader, length, (tag) => {
    if (tag === 0x08) change.transition = reader.int32() as ConfChangeTransition;
    else if (tag === 0x12) changes.push(readSingle(reader, reader.uint32()));
    else if (tag === 0x1a) change.context = reader.bytes();
    else return false;
    return true;
  });
  return change;
}

/** The protobuf codec of `Entry`. */
export const entryCodec = codec('entry', shapes.entry, writeEntry, readEntry);
/** The protobuf codec of `HardState`. */
export const hardStateCodec = codec('hardState', shapes.hardState, writeHardState, readHardState);
/** The protobuf codec of `ConfState`. */
export const confStateCodec = codec('confState', shapes.confState, writeConfState, readConfState);
/** The protobuf codec of `Snapshot`. */
export const snapshotCodec = codec('snapshot', shapes.snapshot, writeSnapshot, readSnapshot);
const encodePart = (part: Message | Snapshot): Uint8Array =>
  'metadata' in part ? snapshotCodec.encode(part) : encodeMessage(part, encodePart);
/** The protobuf codec of `Message`. */
export const messageCodec: RaftCodec<Message> = {
  encode(message) {
    check(shapes.message, message, 'message');
    return encodePart(message);
  },
  decode: (input) => readMessage(new BinaryReader(input)),
};
/** The protobuf codec of `ConfChange`. */
export const confChangeCodec = codec('change', shapes.confChangeV1, writeConfChange, readConfChange);
/** The protobuf codec of `ConfChangeV2`. */
export const confChangeV2Codec = codec('change', shapes.confChangeV2, writeConfChangeV2, readConfChangeV2);
