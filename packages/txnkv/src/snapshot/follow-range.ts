import type { ChangeDecoder, FeedScan, FollowOptions } from '@tikv-client/change-feed';
import { PrefixView } from '@tikv-client/codec';
import type { PairSource, TupleKey, TupleLayout, TuplePrefix, ValueCodec, ViewCodec } from '@tikv-client/codec';
import { ConfigError, InvalidArgumentError, checkNames, isRecord } from '@tikv-client/errors';
import type { Bytes } from '../arguments/bytes.js';
import { toBytes } from '../arguments/bytes.js';
import type { KeyBounds } from '../arguments/key-bounds.js';
import { toRange } from '../arguments/range.js';
import type { ReadComponents } from './components.js';
import { openSnapshot } from './open-snapshot.js';

/** A typed range for `follow`: the two arguments of `snapshot.prefix`. Keys are relative to the prefix. */
export interface FollowedPrefix<V, K extends string | TupleKey = string> {
  readonly prefix: Bytes | TuplePrefix;
  readonly codec: ValueCodec<V> | TupleLayout<K & TupleKey, V>;
}

/** The key range and the decoder of a typed prefix view. It never reads, so it has no data source. */
class ViewLayout extends PrefixView<unknown, object, string | TupleKey> {
  readonly decoder: ChangeDecoder<string | TupleKey, unknown> = {
    key: (stored) => this.decodeKey(stored),
    value: (bytes, key) => this.decodeValue(key, bytes),
  };

  constructor(prefix: Uint8Array | TuplePrefix, codec: ViewCodec<unknown>) {
    super({} as PairSource<object>, prefix, codec, InvalidArgumentError.of);
  }
}

/** Implements `TxnClient.follow` for a `TxnRange` or a `FollowedPrefix`. */
export async function followRange(
  components: ReadComponents,
  range: unknown,
  options: FollowOptions<never>,
): Promise<never> {
  const { feeds, feedLocks } = components;
  if (feeds === undefined)
    throw new ConfigError('feeds', 'is needed for follow; use createTikvClient or openTxnClient');
  const request = toRequest(range);
  const scan: FeedScan = async function* (timestamp, start = request.start, signal) {
    const snapshot = await openSnapshot(components, { timestamp, notFillCache: true, signal });
    try {
      yield* snapshot.scanIterator({ start, end: request.end }, { signal });
    } finally {
      snapshot.release();
    }
  };
  return feeds.follow({ ...request, locks: feedLocks, scan }, options as FollowOptions<unknown>);
}

function toRequest(range: unknown): KeyBounds & { readonly decoder?: ChangeDecoder<unknown, unknown> } {
  if (!isRecord(range) || !('codec' in range)) return toRange(range);
  checkNames(range, ['prefix', 'codec'], 'range', () => 'a codec needs only prefix');
  const { prefix, codec }: Record<string, unknown> = range;
  const root = Array.isArray(prefix) ? (prefix as TuplePrefix) : toBytes(prefix, 'range.prefix');
  const layout = new ViewLayout(root, codec as ViewCodec<unknown>);
  return { ...layout.range, decoder: layout.decoder };
}
