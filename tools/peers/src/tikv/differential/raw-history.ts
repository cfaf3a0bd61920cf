import { Choices, maxUint64, step } from './history.js';
import type { History, Scope, Step } from './history.js';

const requestCount = 30;

/** Random raw requests on a few keys. */
export function rawHistory(seed: number): History {
  return { name: `raw/${seed}`, mode: 'raw', steps: (scope) => rawSteps(seed, scope) };
}

function rawSteps(seed: number, scope: Scope): Step[] {
  const choose = new Choices(seed, scope, [8192, 8193]);
  const hasTtl = scope.api !== 'v1';
  const forCas = choose.chance(0.5);
  const values = [choose.value(), choose.value(), choose.value()];
  const key = (): Uint8Array => choose.pick(choose.keys);
  const value = (): Uint8Array => choose.pick(values);
  const cf = (): string => (choose.chance(0.9) ? '' : choose.pick(['default', 'unknown']));
  // No key expires during a run. A client that is wrong about the cluster sends a TTL to a store without TTL.
  const ttl = (): bigint => (choose.chance(hasTtl ? 0.5 : 0.05) ? choose.pick([100_000n, maxUint64]) : 0n);
  const put = (): Step => step('RawPut', { key: key(), value: value(), cf: cf(), ttl: ttl(), forCas });
  const scan = (): Step => step('RawScan', { ...choose.scan(), cf: cf() });
  const makers: (() => Step)[] = [
    put,
    put,
    scan,
    scan,
    () => step('RawGet', { key: key(), cf: cf() }),
    () => step('RawBatchGet', { keys: choose.anyKeys(), cf: cf() }),
    () => step('RawDelete', { key: key(), cf: cf(), forCas }),
    () => step('RawBatchDelete', { keys: choose.some(choose.keys), cf: cf(), forCas }),
    () => step('RawDeleteRange', { ...choose.range(), cf: cf() }),
    () => step('RawChecksum', { ranges: [choose.range()] }),
    () => {
      const pairs = choose.some(choose.keys).map((one) => ({ key: one, value: value() }));
      const ttls = choose.pick([[], [ttl()], pairs.map(ttl)]);
      return step('RawBatchPut', { pairs, ttls, ttl: ttls[0], cf: cf(), forCas });
    },
    () => {
      const previous = choose.chance(0.3) ? { previousNotExist: true } : { previousValue: value() };
      return step('RawCompareAndSwap', { key: key(), value: value(), ...previous, cf: cf(), ttl: ttl() });
    },
    // The client asks for a TTL only after this invalid request has shown that the store has TTL.
    () => step('RawBatchPut', { ttls: [1n, 1n] }),
    ...(hasTtl ? [() => step('RawGetKeyTTL', { key: key(), cf: cf() })] : []),
  ];
  return Array.from({ length: requestCount }, () => choose.pick(makers)());
}
