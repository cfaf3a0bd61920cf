import { expect, test } from 'vitest';
import type { DumpPair } from './dump-format.js';
import { RemainingPairs } from './remaining-pairs.js';

/** Parses pairs such as `a1 b27`: a key, a value and optionally an expiry, with one character each. */
const pairsOf = (text: string): DumpPair[] =>
  (text.match(/\w+/g) ?? []).map(([key, value, expiry]) => ({
    key: Buffer.from(key!),
    value: Buffer.from(value!),
    ...(expiry !== undefined && { expiresAtSeconds: BigInt(expiry) }),
  }));

/** Returns the keys of the dump `a1 c27 e3` that the target lacks, or the key in conflict. */
async function compare(target: string, allowGaps: boolean): Promise<string> {
  async function* existing(): AsyncGenerator<DumpPair> {
    yield* pairsOf(target);
  }
  const remaining = new RemainingPairs(existing(), (key) => new Error(`conflict at ${String(key)}`));
  try {
    const missing = await remaining.of(pairsOf('a1 c27 e3'), { allowGaps });
    await remaining.assertNoMore();
    return missing.map(({ key }) => String(key)).join('');
  } catch (error) {
    return (error as Error).message;
  }
}

test.each([
  ['', 'ace', 'ace'],
  ['a1', 'ce', 'ce'],
  ['a1 c28 e3', '', ''],
  ['a1 e3', 'conflict at e', 'c'],
  ['a9', 'conflict at a', 'conflict at a'],
  ['a17', 'conflict at a', 'conflict at a'],
  ['a1 c2', 'conflict at c', 'conflict at c'],
  ['a1 b27', 'conflict at b', 'conflict at b'],
  ['a1 c27 e3 f4', 'conflict at f', 'conflict at f'],
])('a target with "%s" gives "%s", and "%s" if gaps are allowed', async (target, strict, withGaps) => {
  expect([await compare(target, false), await compare(target, true)]).toEqual([strict, withGaps]);
});
