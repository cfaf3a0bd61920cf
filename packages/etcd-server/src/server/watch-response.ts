import { watchMethods } from '@tikv-client/etcd-proto';
import type { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import type { Change } from '../store/mvcc/key-value-store.js';
import { varint } from './encode-fields.js';

type Head = Omit<rpc.WatchResponse, 'events' | 'fragment'>;

// A record in the store has the form of a `KeyValue`, so events are put together from stored bytes. `events` is the last field of a
// response: they can be appended to an encoded head.
const eventsTag = 0x5a;
const typeTag = 0x08;
const deleteType = 0x01;
const kvTag = 0x12;
const prevKvTag = 0x1a;
const modRevisionTag = 0x18;

/** One event as a field of a response. `previous`: the record the key had before. */
export function encodeEvent({ deleted, record, main }: Change, previous: Uint8Array | undefined): Uint8Array {
  const kv = deleted ? Buffer.concat([record, Uint8Array.of(modRevisionTag, ...varint(main))]) : record;
  const parts: Uint8Array[] = deleted ? [Uint8Array.of(typeTag, deleteType)] : [];
  parts.push(Uint8Array.of(kvTag, ...varint(kv.length)), kv);
  if (previous !== undefined) parts.push(Uint8Array.of(prevKvTag, ...varint(previous.length)), previous);
  const length = parts.reduce((sum, part) => sum + part.length, 0);
  return Buffer.concat([Uint8Array.of(eventsTag, ...varint(length)), ...parts]);
}

export function encodeWatchResponse(head: Head, events: readonly Uint8Array[]): Uint8Array {
  return Buffer.concat([encodeHead(head, false), ...events]);
}

/** As one response, or as several below `maxBytes` of which all but the last say that more of the same follows. */
export function encodeFragments(head: Head, events: readonly Uint8Array[], maxBytes: number): Uint8Array[] {
  const headBytes = encodeHead(head, true).length;
  const fragments: Uint8Array[][] = [[]];
  let bytes = headBytes;
  for (const event of events) {
    if (fragments.at(-1)!.length > 0 && bytes + event.length >= maxBytes) {
      fragments.push([]);
      bytes = headBytes;
    }
    fragments.at(-1)!.push(event);
    bytes += event.length;
  }
  return fragments.map((part, place) => Buffer.concat([encodeHead(head, place < fragments.length - 1), ...part]));
}

function encodeHead(head: Head, fragment: boolean): Uint8Array {
  return watchMethods.Watch.response.encode({ ...head, fragment, events: [] });
}
