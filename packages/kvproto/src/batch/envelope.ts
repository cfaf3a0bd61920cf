import { BinaryReader, WireError } from '@tikv-client/wire';
import type { AnyCommand } from '../command.js';
import { HealthFeedback } from '../gen/kvrpcpb.js';
import { ReverseWriter } from '../hot/reverse-writer.js';

/** The uint64 id of a request on its stream: a number below 2^53, and otherwise a bigint. */
export type BatchId = number | bigint;

/** One request of a batch. */
export interface BatchRequestEntry {
  readonly id: BatchId;
  readonly command: AnyCommand;
  readonly request: object;
  /** A byte counter. Encoding the batch adds the size of this request to `sent`. */
  readonly traffic?: { sent: number } | undefined;
}

/** One response in a batch. `id` is the id of its request. */
export interface BatchResponseEntry {
  readonly id: BatchId;
  readonly command: AnyCommand;
  readonly response: object;
}

/** The load and health information that a store sends along with a batch of responses. */
export interface BatchResponseTrailer {
  /** The CPU usage of the store's gRPC threads, in percent. 0 if the store does not report it. */
  readonly transportLayerLoad: bigint;
  readonly healthFeedback: HealthFeedback | undefined;
}

/**
 * A callback for each message in a batch. It receives the id, the message's field number in the oneof (0 if none was
 * set), and the message's bytes as a view into the batch. `commandByBatchTag(tag)` returns the command that decodes
 * them, now or later.
 */
export type BatchVisitor = (id: BatchId, tag: number, body: Uint8Array) => void;

const requestIds = 0x12;
const part = 0x0a;
const partHint = 96;

/**
 * Encodes a `tikvpb.BatchCommandsRequest` into one buffer.
 * @throws WireError if an id is not a uint64, or a command cannot be batched
 */
export function encodeBatchRequest(entries: readonly BatchRequestEntry[]): Uint8Array {
  const writer = new ReverseWriter(partHint * entries.length + 64);
  writeIds(entries, writer);
  const sizes: number[] = [];
  for (let index = entries.length - 1; index >= 0; index--) {
    const { command, request } = entries[index]!;
    sizes.push(writePart(command, command.hotRequest, request, command.request, writer));
  }
  // Count traffic only after all requests are encoded. If one fails, the frame is not sent.
  for (const { traffic } of entries) {
    const size = sizes.pop()!;
    if (traffic !== undefined) traffic.sent += size;
  }
  return writer.finish();
}

/** Encodes a `tikvpb.BatchCommandsResponse` into one buffer. Throws as `encodeBatchRequest` does. */
export function encodeBatchResponse(
  entries: readonly BatchResponseEntry[],
  trailer: Partial<BatchResponseTrailer> = {},
): Uint8Array {
  const writer = new ReverseWriter(partHint * entries.length + 64);
  if (trailer.healthFeedback !== undefined) writer.bytes(0x22, HealthFeedback.encode(trailer.healthFeedback).finish());
  writer.uint64Field(0x18, trailer.transportLayerLoad ?? 0n);
  writeIds(entries, writer);
  for (let index = entries.length - 1; index >= 0; index--) {
    const { command, response } = entries[index]!;
    writePart(command, command.hotResponse, response, command.response, writer);
  }
  return writer.finish();
}

/**
 * Calls `visit` for each request in a `tikvpb.BatchCommandsRequest`.
 * @throws WireError on malformed input, possibly after some requests were visited
 */
export function decodeBatchRequest(input: Uint8Array, visit: BatchVisitor): void {
  decodeEnvelope(input, visit);
}

/**
 * Calls `visit` for each response in a `tikvpb.BatchCommandsResponse`, and returns the batch's other fields.
 * @throws WireError on malformed input, possibly after some responses were visited
 */
export function decodeBatchResponse(input: Uint8Array, visit: BatchVisitor): BatchResponseTrailer {
  return decodeEnvelope(input, visit);
}

function writeIds(entries: readonly { readonly id: BatchId }[], writer: ReverseWriter): void {
  if (entries.length === 0) return;
  const mark = writer.size;
  for (let index = entries.length - 1; index >= 0; index--) writer.compactUint64(entries[index]!.id);
  writer.wrap(mark, requestIds);
}

/** Returns the size of the encoded message. */
function writePart(
  command: AnyCommand,
  hot: AnyCommand['hotRequest'],
  message: object,
  codec: AnyCommand['request'],
  writer: ReverseWriter,
): number {
  if (command.batch === undefined) throw new WireError('range', `${command.name} has no number in BatchCommands`);
  const mark = writer.size;
  if (hot === undefined) writer.raw(codec.encode(message));
  else hot.write(message, writer);
  const size = writer.size - mark;
  writer.wrap(mark, command.batch * 8 + 2);
  writer.wrap(mark, part);
  return size;
}

function decodeEnvelope(input: Uint8Array, visit: BatchVisitor): BatchResponseTrailer {
  const reader = new BinaryReader(input);
  // The nth message belongs to the nth id, but either list may come first on the wire.
  const starts: number[] = [];
  const ids: BatchId[] = [];
  let transportLayerLoad = 0n;
  let healthFeedback: HealthFeedback | undefined;
  while (reader.pos < reader.len) {
    const tag = reader.uint32();
    switch (tag) {
      case part: {
        starts.push(reader.pos);
        reader.pos = reader.delimited();
        break;
      }
      case requestIds: {
        const end = reader.delimited();
        while (reader.pos < end) ids.push(reader.compactUint64());
        if (reader.pos !== end)
          throw new WireError('malformed', 'an id extends past the end of the id list', reader.pos);
        break;
      }
      case 0x10:
        ids.push(reader.compactUint64());
        break;
      case 0x18:
        transportLayerLoad = reader.uint64();
        break;
      case 0x22:
        healthFeedback = HealthFeedback.decode(reader, reader.uint32());
        break;
      default:
        reader.skip(tag);
    }
  }
  if (ids.length !== starts.length) {
    throw new WireError('malformed', `${starts.length} parts of a batch with ${ids.length} ids`);
  }
  for (let index = 0; index < starts.length; index++) {
    reader.pos = starts[index]!;
    visitPart(reader, ids[index]!, visit);
  }
  return { transportLayerLoad, healthFeedback };
}

function visitPart(reader: BinaryReader, id: BatchId, visit: BatchVisitor): void {
  const end = reader.delimited();
  let number = 0;
  let from = 0;
  let to = 0;
  while (reader.pos < end) {
    const tag = reader.uint32();
    if ((tag & 7) === 2 && tag > 7) {
      // The last member of a oneof wins.
      to = reader.delimited();
      number = tag >>> 3;
      from = reader.pos;
      reader.pos = to;
    } else reader.skip(tag);
  }
  if (reader.pos !== end) throw new WireError('malformed', 'a command extends past the end of its part', reader.pos);
  visit(id, number, reader.view(from, to));
}
