import { kvrpcpb } from '@tikv-client/kvproto';
import { SimulatedClock } from '@tikv-client/runtime';
import type { CallLimits } from '@tikv-client/runtime';
import { describe, expect, test } from 'vitest';
import { defaultTxnSettings } from '../request/txn-settings.js';
import { splitFirst } from './split-first.js';

type Components = Parameters<typeof splitFirst>[0];

const utf8 = (value: string): Uint8Array => Buffer.from(value);

/** Runs `splitFirst` on one write per letter of `keys`, in three regions with boundaries at `g` and `p`. */
async function splitKeys(
  keys: string,
  settings: { readonly splitFromKeys: number; readonly splitBytes?: number },
  split?: (keys: readonly Uint8Array[], limits: CallLimits) => Promise<void>,
  limits: CallLimits = { deadline: Infinity, signal: undefined },
): Promise<{ readonly asked: string[]; readonly warnings: string[]; readonly deadlines: number[] }> {
  const asked: string[] = [];
  const warnings: string[] = [];
  const deadlines: number[] = [];
  const locateKey = async (key: Uint8Array): Promise<{ endKey: Uint8Array }> => {
    const end = ['g', 'p'].find((one) => Buffer.compare(key, utf8(one)) < 0) ?? '';
    return Promise.resolve({ endKey: utf8(end) });
  };
  const components = {
    requester: { cache: { locateKey } },
    settings: { ...defaultTxnSettings, splitBytes: 4, ...settings },
    clock: new SimulatedClock(),
    logger: { warn: (message: string) => warnings.push(message) },
    splitRegions: async (at: readonly Uint8Array[], its: CallLimits) => {
      asked.push(...at.map((key) => Buffer.from(key).toString()));
      deadlines.push(its.deadline);
      await split?.(at, its);
    },
  } as unknown as Components;
  const mutations = Array.from(keys, (key) => kvrpcpb.Mutation.fromPartial({ key: utf8(key), value: utf8('v') }));
  await splitFirst(components, { mutations, bytes: 2 * keys.length }, limits);
  return { asked, warnings, deadlines };
}

describe('splitting regions before a large commit', () => {
  test.each([
    // Each write has two bytes and `splitBytes` is 4, so every second key is a split key.
    ['abcdef', 4, ['b', 'd', 'f']],
    ['abcdefg', 6, ['b', 'd', 'f']],
    ['abcdef', 7, []],
    ['abcdef', 0, []],
    // Six keys in all, but fewer than `splitFromKeys` in each region.
    ['abchij', 4, []],
    ['abhijkqr', 4, ['i', 'k']],
    ['qrst', 4, ['r', 't']],
    ['', 1, []],
  ])('the split keys for writes to %s, with splitFromKeys %i', async (keys, splitFromKeys, expected) => {
    const { asked, warnings } = await splitKeys(keys, { splitFromKeys });
    expect([asked, warnings]).toEqual([expected, []]);
  });

  test('does not split if all writes fit in one part', async () => {
    expect((await splitKeys('abcdef', { splitFromKeys: 1, splitBytes: 13 })).deadlines).toEqual([]);
  });

  test('waits at most ten seconds, and a quarter of the remaining time', async () => {
    const wanted = { splitFromKeys: 1 };
    expect((await splitKeys('ab', wanted)).deadlines).toEqual([10_000]);
    expect((await splitKeys('ab', wanted, undefined, { deadline: 500, signal: undefined })).deadlines).toEqual([125]);
  });

  test('a failed split does not fail the commit, unless the caller aborted', async () => {
    const wanted = { splitFromKeys: 1 };
    const fail = async (): Promise<void> => Promise.reject(new Error('no'));
    expect((await splitKeys('ab', wanted, fail)).warnings).toHaveLength(1);
    const signal = AbortSignal.abort(new Error('enough'));
    await expect(splitKeys('ab', wanted, fail, { deadline: Infinity, signal })).rejects.toThrow('enough');
  });
});
