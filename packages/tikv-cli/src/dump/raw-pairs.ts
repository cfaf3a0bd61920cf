// Stores report and accept a raw key's remaining TTL. A dump holds the absolute expiry, so that a restore does not
// prolong or revive a key. PD's clock converts between the two, regardless of the clocks of the dumping and restoring
// hosts.
import { extractPhysical } from '@tikv-client/codec';
import type { TikvClient } from 'tikv-client';
import type { Context } from '../context/context.js';
import type { Range } from '../format/range.js';
import { withoutTxnValues } from '../guard/data-kind.js';
import { inBlocks } from './blocks.js';
import type { DumpPair } from './dump-format.js';

const maxSeconds = 2n ** 64n - 1n;
/** Stores count whole seconds, so a restored key can vanish this much before the expiry that its dump gives. */
export const expiryToleranceSeconds = 2n;

/** PD's time in whole seconds since the Unix epoch. */
export async function nowSeconds(client: TikvClient, { call }: Context): Promise<bigint> {
  return BigInt(Math.floor(extractPhysical(await client.pd.getTimestamp(call)) / 1000));
}

/**
 * Scans raw keys with their expiry. TiKV's scans omit the TTL, so on a cluster that supports TTL this takes one extra
 * request per key, and two for a key without a TTL.
 */
export async function* scanRaw(context: Context, { start, end }: Range): AsyncGenerator<DumpPair, void> {
  const { call, clock } = context;
  const client = await context.connect();
  const pairs = withoutTxnValues(client, client.raw.scanIterator({ start, end }, call), call);
  if (client.apiVersion === 'v1') return yield* pairs;
  for await (const block of inBlocks(pairs)) {
    const replies = await Promise.all(
      block.map(async (pair) => ({ pair, ttl: await client.raw.getKeyTtl(pair.key, call), at: clock.monotonic() })),
    );
    // Read PD's time after all replies, and subtract the time since each reply arrived. A delay can then make an expiry
    // late, but never early.
    const requestedAt = clock.monotonic();
    const now = await nowSeconds(client, context);
    for (const { pair, ttl, at } of replies) {
      // The key has expired or was deleted since the scan.
      if (ttl === undefined) continue;
      const expiry = now - BigInt(Math.floor((requestedAt - at) / 1000)) + ttl;
      yield ttl === 0n ? pair : { ...pair, expiresAtSeconds: expiry < maxSeconds ? expiry : maxSeconds };
    }
  }
}
