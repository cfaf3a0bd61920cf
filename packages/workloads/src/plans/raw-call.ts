import type { Random } from '@tikv-client/runtime';

/** One raw key-value call, as data. */
export type RawCall =
  | { readonly kind: 'get'; readonly key: string }
  | { readonly kind: 'put'; readonly key: string; readonly value: string }
  | { readonly kind: 'delete'; readonly key: string }
  /** Its expected value is the one that the calling session last saw for the key. */
  | { readonly kind: 'compareAndSwap'; readonly key: string; readonly value: string }
  | { readonly kind: 'batchGet'; readonly keys: readonly string[] }
  | { readonly kind: 'batchPut'; readonly pairs: ReadonlyArray<{ readonly key: string; readonly value: string }> }
  | {
      readonly kind: 'scan';
      readonly start: string;
      readonly end: string;
      readonly limit: number;
      readonly reverse: boolean;
    };

/** The kinds of call to generate, each with its relative weight. */
export type RawCallMix = ReadonlyArray<readonly [kind: RawCall['kind'], share: number]>;

/** The default mix, with every kind of call. */
const allCalls: RawCallMix = [
  ['get', 35],
  ['put', 24],
  ['compareAndSwap', 14],
  ['delete', 8],
  ['scan', 9],
  ['batchGet', 5],
  ['batchPut', 5],
];

/** Generates a random call on some of `keys`. `newValue` must return a value that was never written before. */
export function randomRawCall(
  random: Random,
  keys: readonly string[],
  newValue: () => string,
  mix: RawCallMix = allCalls,
): RawCall {
  const kind = randomKind(random, mix);
  const randomKey = (): string => keys[random.below(keys.length)] ?? '';
  const key = randomKey();
  switch (kind) {
    case 'get':
    case 'delete':
      return { kind, key };
    case 'put':
    case 'compareAndSwap':
      return { kind, key, value: newValue() };
    case 'batchGet':
      return { kind, keys: randomKeys(random, randomKey) };
    case 'batchPut':
      return { kind, pairs: randomKeys(random, randomKey).map((one) => ({ key: one, value: newValue() })) };
    case 'scan': {
      const behind = `${keys.at(-1) ?? ''}\0`;
      const [start = '', end = ''] = [key, random.below(3) === 0 ? behind : randomKey()].sort();
      return {
        kind,
        start,
        end: end === start ? `${end}\0\0` : end,
        limit: 1 + random.below(10),
        reverse: random.below(3) === 0,
      };
    }
  }
}

function randomKind(random: Random, mix: RawCallMix): RawCall['kind'] {
  let rest = random.below(mix.reduce((sum, [, share]) => sum + share, 0));
  for (const [kind, share] of mix) {
    rest -= share;
    if (rest < 0) return kind;
  }
  return 'get';
}

/** Picks two to four distinct keys, or fewer if 20 tries do not find enough. */
function randomKeys(random: Random, randomKey: () => string): string[] {
  const picked = new Set<string>();
  const count = 2 + random.below(3);
  for (let tries = 0; picked.size < count && tries < 20; tries++) picked.add(randomKey());
  return [...picked];
}
