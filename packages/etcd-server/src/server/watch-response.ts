import type { Awaitable } from '@tikv-client/engine';
import type { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { BinaryReader } from '@tikv-client/wire';
import type { Change } from '../store/mvcc/key-value-store.js';
import { recordsIn } from '../store/work-in-turns.js';
import type { TurnBudget } from '../store/work-in-turns.js';
import { numberBytes, writeNumber } from './encode-fields.js';
import { maxHeaderBytes, writeBigNumber, writeHeader } from './encode-header.js';

// A stored record is an encoded `KeyValue`, so events are assembled from stored bytes. `events` is the last field of a
// response, so the same encoded events can follow each watcher's own leading fields (the head of its response).
const watchIdTag = 0x10;
const fragmentTag = 0x38;
const eventsTag = 0x5a;
const typeTag = 0x08;
const deleteType = 1;
const kvTag = 0x12;
const prevKvTag = 0x1a;
const modRevisionTag = 0x18;

/** The maximum size of a response's header, watch ID and fragment flag. */
const maxHeadBytes = maxHeaderBytes + 11 + 2;

/** The record that each key had before its change. */
export type PreviousRecords = readonly (Uint8Array | undefined)[];

/** Encodes changes as the `events` field of a response. It yields to the event loop whenever `budget` is spent. */
export function encodeEvents(
  changes: readonly Change[],
  previous: PreviousRecords,
  budget: TurnBudget,
): Awaitable<Uint8Array> {
  let length = 0;
  for (let at = 0; at < changes.length; at += 1) length += fieldBytes(eventBytes(changes[at]!, previous[at]));
  const out = Buffer.allocUnsafe(length);
  let end = 0;
  const writeFrom = (first: number): Awaitable<Uint8Array> => {
    for (let at = first; at < changes.length; at += 1) {
      const start = end;
      end = writeEvent(out, start, changes[at]!, previous[at]);
      const turn = budget.spend(recordsIn(end - start));
      if (turn !== undefined) return turn.then(() => writeFrom(at + 1));
    }
    return out;
  };
  return writeFrom(0);
}

/** Allocates a response and writes its head. The caller must fill its last `length` bytes with encoded events. */
export function allocateResponse(
  header: rpc.ResponseHeader,
  watchId: bigint,
  fragment: boolean,
  length: number,
): Uint8Array {
  const out = Buffer.allocUnsafe(maxHeadBytes + length);
  let end = writeBigNumber(out, writeHeader(header, out), watchIdTag, watchId);
  if (fragment) end = writeNumber(out, end, fragmentTag, 1);
  return out.subarray(0, end + length);
}

/** The events of one response. */
export interface ResponsePart {
  readonly events: Uint8Array;
  /** Whether the client must join it with the next response. */
  readonly fragment: boolean;
}

/** Splits encoded events into fragments whose responses stay below `maxBytes`. A single event may be larger. */
export function splitIntoFragments(events: Uint8Array, maxBytes: number): Iterable<ResponsePart> {
  return split(events, maxBytes, true, () => true);
}

/** Splits the encoded events of `changes` into responses below `maxBytes`. A single revision may be larger. */
export function splitAtRevisions(
  events: Uint8Array,
  changes: readonly Change[],
  maxBytes: number,
): Iterable<ResponsePart> {
  if (changes[0]!.main === changes.at(-1)!.main) return [{ events, fragment: false }];
  return split(events, maxBytes, false, (at) => changes[at]!.main !== changes[at + 1]?.main);
}

function* split(
  events: Uint8Array,
  maxBytes: number,
  fragment: boolean,
  mayEndAfter: (at: number) => boolean,
): Generator<ResponsePart> {
  const reader = new BinaryReader(events);
  let [start, end] = [0, 0];
  for (let at = 0; reader.pos < reader.len; at += 1) {
    reader.skip(reader.uint32());
    if (!mayEndAfter(at)) continue;
    if (end > start && maxHeadBytes + reader.pos - start >= maxBytes) {
      yield { events: events.subarray(start, end), fragment };
      start = end;
    }
    end = reader.pos;
  }
  yield { events: events.subarray(start), fragment: false };
}

function writeEvent(out: Uint8Array, start: number, change: Change, previous: Uint8Array | undefined): number {
  const { deleted, main, record } = change;
  let at = writeNumber(out, start, eventsTag, eventBytes(change, previous));
  if (deleted) at = writeNumber(out, at, typeTag, deleteType);
  at = writeNumber(out, at, kvTag, kvBytes(change));
  out.set(record, at);
  at += record.length;
  if (deleted) at = writeNumber(out, at, modRevisionTag, main);
  if (previous === undefined) return at;
  at = writeNumber(out, at, prevKvTag, previous.length);
  out.set(previous, at);
  return at + previous.length;
}

function eventBytes(change: Change, previous: Uint8Array | undefined): number {
  const typeBytes = change.deleted ? numberBytes(deleteType) : 0;
  return typeBytes + fieldBytes(kvBytes(change)) + (previous === undefined ? 0 : fieldBytes(previous.length));
}

/** A tombstone has only its key, and the event adds the revision. */
function kvBytes({ deleted, main, record }: Change): number {
  return record.length + (deleted ? numberBytes(main) : 0);
}

function fieldBytes(length: number): number {
  return numberBytes(length) + length;
}
