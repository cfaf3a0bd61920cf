import { etcdserverpb, kvMethods } from '@tikv-client/etcd-proto';
import type { mvccpb } from '@tikv-client/etcd-proto';
import type { EtcdEnd } from './etcd-end.js';

/** The target size of a page, in bytes. */
const pageBytes = 1024 * 1024;
const maxKeys = 5_000;

export interface KeyPage {
  readonly kvs: readonly mvccpb.KeyValue[];
  /** The inclusive start of the range that the page covers. */
  readonly from: Uint8Array;
  /** The exclusive end of that range. A single zero byte means unbounded. */
  readonly to: Uint8Array;
}

const noEnd = Uint8Array.of(0);

/** Reads a range in key order. The key limit adapts to the value sizes, so that pages have similar byte sizes. */
export async function* keyPages(
  end: EtcdEnd,
  revision: bigint,
  from: Uint8Array = Uint8Array.of(0),
  to: Uint8Array = noEnd,
): AsyncGenerator<KeyPage> {
  let limit = 100;
  let key = from;
  for (;;) {
    const request = { key, rangeEnd: to, revision, limit: BigInt(limit) };
    const { kvs, more } = await end.call(kvMethods.Range, request);
    const last = kvs.at(-1);
    if (!more || last === undefined) {
      yield { kvs, from: key, to };
      return;
    }
    const next = Buffer.concat([last.key, noEnd]);
    yield { kvs, from: key, to: next };
    key = next;
    const bytes = etcdserverpb.RangeResponse.encode(etcdserverpb.RangeResponse.fromPartial({ kvs })).finish().length;
    limit = Math.max(1, Math.min(maxKeys, limit * 4, Math.floor((kvs.length * pageBytes) / bytes)));
  }
}
