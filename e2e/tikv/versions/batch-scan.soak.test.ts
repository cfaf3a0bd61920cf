import { encodeBytes } from '@tikv-client/codec';
import type { TikvVersion } from '@tikv-client/embedded-tikv';
import { PdError } from 'tikv-client';
import { expect, test } from 'vitest';
import { onVersion } from './on-version.js';

const splitReportDelayMs = 20_000;

/** Two letters, the start and the end of a range. `-` is the empty key. */
const singles = ['--', '-a', '-b', 'a-', 'aa', 'ab', 'ac', 'ba', 'bc', 'b-', 'cd', 'c-', 'dd', 'df', 'f-'];
const rangeLists = [[], ...singles.flatMap((first) => [[first], ...singles.map((second) => [first, second])])];

const keyOf = (letter = '-'): Uint8Array => (letter === '-' ? new Uint8Array(0) : encodeBytes(Buffer.from(letter)));
const letterOf = (key: Uint8Array): string => (key.length === 0 ? '-' : String.fromCodePoint(key[0] ?? 0));

/**
 * Scans every list of ranges on a cluster whose regions start at `a`, `b` and `c`, while PD has a gap before each split
 * key. Returns the regions or the error of each scan, by `ranges limit containAllKeyRange`.
 */
async function scanAll(version: TikvVersion, splitKeys: readonly string[]): Promise<Record<string, string>> {
  const outcomes: Record<string, string> = {};
  await onVersion(
    version,
    async ({ client, setup }) => {
      const split = client.admin.splitRegions(splitKeys, { scatter: false, timeoutMs: 3 * splitReportDelayMs });
      await setup.sim.clock.sleep(1.5 * splitReportDelayMs);
      for (const list of rangeLists) {
        const ranges = list.map(([start, end]) => ({ startKey: keyOf(start), endKey: keyOf(end) }));
        for (const limit of [0, 1, 2]) {
          for (const containAllKeyRange of [false, true]) {
            outcomes[`${list.join()} ${limit} ${containAllKeyRange}`] = await client.pd
              .batchScanRegions(ranges, limit, { containAllKeyRange })
              .then(
                (regions) => regions.map(({ meta }) => letterOf(meta.startKey) + letterOf(meta.endKey)).join(),
                (error: unknown) => {
                  if (!(error instanceof PdError)) throw error;
                  return error.kind === 'unknown' ? error.text : error.kind;
                },
              );
          }
        }
      }
      await split;
    },
    {},
    { splitReportDelayMs },
  );
  return outcomes;
}

const gap = 'regionsNotContainAllKeyRange';

test.each([
  {
    splitKeys: ['e'],
    expected: { '-- 0 false': '-a,ab,bc,e-', '-- 0 true': gap, '-- 2 true': '-a,ab', '-a,b- 2 true': gap },
  },
  // PD's own check misses this gap.
  { splitKeys: ['A'], expected: { '-- 0 false': 'Aa,ab,bc,c-', '-- 0 true': gap, 'a- 0 true': 'ab,bc,c-' } },
])(
  'after a split at $splitKeys, the fallback for BatchScanRegions agrees with the RPC',
  async ({ splitKeys, expected }) => {
    const native = await scanAll('8.5', splitKeys);
    expect(native).toMatchObject({ ...expected, 'ac,bc 0 false': 'invalid key range, ranges overlapped' });
    expect(await scanAll('8.1', splitKeys)).toEqual(native);
  },
);
