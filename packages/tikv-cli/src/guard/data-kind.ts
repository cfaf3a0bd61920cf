// Under API v1 nothing in TiKV keeps raw and transactional keys apart, and mixing them corrupts both. Raw scans of the column
// families show which kind a cluster holds: every committed transaction leaves a record in `write`, and raw keys are in `default`.
import { decodeBytes, encodeBytes } from '@tikv-client/codec';
import type { CallOptions, RawRange, TikvClient, TxnPair } from 'tikv-client';
import { CommandError } from '../command-error.js';
import type { Range } from '../format/range.js';

const timestampBytes = 8;
/**
 * How many keys of `default` each command samples. A watch samples the most, because an overlooked raw key can crash a
 * store.
 */
const sampleKeys = { write: 16, dump: 256, watch: 4096 };

/** Whether a key of the `default` column family holds a transaction's long value: a memcomparable key, then a timestamp. */
function isVersionedKey(key: Uint8Array): boolean {
  try {
    return decodeBytes(key).next === key.length - timestampBytes;
  } catch {
    return false;
  }
}

/**
 * Whether the cluster holds no keys of the `expected` kind but some of the other kind. It looks for the `expected` kind
 * first, because that kind is usually present, and proving that a kind is absent takes a scan of all regions.
 */
async function holdsOnlyOtherKind(client: TikvClient, expected: 'raw' | 'txn', call: CallOptions): Promise<boolean> {
  const hasRaw = async (): Promise<boolean> => hasRawKeys(client, {}, sampleKeys.write, call);
  const hasTxn = async (): Promise<boolean> => hasTxnKeys(client, call);
  return expected === 'raw' ? !(await hasRaw()) && hasTxn() : !(await hasTxn()) && hasRaw();
}

/** Rejects a write that would be the first to mix the two kinds of keys. */
export async function checkKindForWrite(client: TikvClient, kind: 'raw' | 'txn', call: CallOptions): Promise<void> {
  if (client.apiVersion !== 'v1' || !(await holdsOnlyOtherKind(client, kind, call))) return;
  const [found, advice] =
    kind === 'raw'
      ? ['transactional', 'Write raw keys to another cluster, such as one with API v2']
      : ['raw', 'Write only raw keys to it, or use another cluster'];
  throw new CommandError(
    'unsafe',
    `this API v1 cluster holds ${found} keys, and mixing raw and transactional keys corrupts both. ${advice}, or add --force to write anyway`,
  );
}

/** Rejects a watch of regions that hold raw keys. A store decodes raw writes there as transactional ones, and can crash. */
export async function checkKindForWatch(client: TikvClient, range: Range, call: CallOptions): Promise<void> {
  if (client.apiVersion !== 'v1') return;
  if (!(await holdsOnlyOtherKind(client, 'txn', call))) {
    const regions = await client.admin.regions(range, call);
    const stored = { start: storedBound(regions[0]?.startKey), end: storedBound(regions.at(-1)?.endKey) };
    if (!(await hasRawKeys(client, stored, sampleKeys.watch, call))) return;
  }
  throw new CommandError(
    'unsafe',
    'this API v1 cluster holds raw keys, and watching a region that takes raw writes can crash its store. Raw keys can be watched only under API v2',
  );
}

/** Whether a range holds keys of a kind. Transactional keys are looked for at `timestamp`, by default now. */
export async function holdsKind(
  client: TikvClient,
  kind: 'raw' | 'txn',
  { start, end }: Range,
  call: CallOptions,
  timestamp?: bigint,
): Promise<boolean> {
  const options = { ...call, keyOnly: true, limit: 1 };
  if (kind === 'raw') {
    // Under API v1, any number of long transactional values can precede the first raw key.
    const limit = client.apiVersion === 'v1' ? sampleKeys.dump : 1;
    const sample = client.raw.scanIterator({ start, end }, { ...options, limit });
    for await (const _pair of withoutTxnValues(client, sample, call)) return true;
    return false;
  }
  // The regions of a cluster of raw keys can have boundaries that a transactional scan rejects.
  if (client.apiVersion === 'v1ttl' || (client.apiVersion === 'v1' && !(await hasTxnKeys(client, call)))) return false;
  return (await (await client.snapshot({ ...call, timestamp })).scan({ start, end }, options)).length > 0;
}

/**
 * Drops the long values of transactions from a raw scan. Under API v1 such a scan returns them among the raw keys, and deleting one
 * makes its transactional key unreadable.
 */
export async function* withoutTxnValues(
  client: TikvClient,
  pairs: AsyncIterable<TxnPair>,
  call: CallOptions,
): AsyncGenerator<TxnPair, void> {
  let isMixed: boolean | undefined;
  for await (const pair of pairs) {
    const isSuspect = client.apiVersion === 'v1' && isVersionedKey(pair.key);
    if (!isSuspect || !(isMixed ??= await hasTxnKeys(client, call))) yield pair;
  }
}

async function hasTxnKeys(client: TikvClient, call: CallOptions): Promise<boolean> {
  return (await client.raw.scan({}, { ...call, columnFamily: 'write', keyOnly: true, limit: 1 })).length > 0;
}

async function hasRawKeys(client: TikvClient, range: RawRange, limit: number, call: CallOptions): Promise<boolean> {
  for await (const { key } of client.raw.scanIterator(range, { ...call, keyOnly: true, limit })) {
    if (!isVersionedKey(key)) return true;
  }
  return false;
}

function storedBound(key: Uint8Array | undefined): Uint8Array | undefined {
  return key === undefined || key.length === 0 ? undefined : encodeBytes(key);
}
