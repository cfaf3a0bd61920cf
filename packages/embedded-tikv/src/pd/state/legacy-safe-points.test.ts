import { expect, test } from 'vitest';
import { forever } from './gc-states.js';
import { LegacySafePoints } from './legacy-safe-points.js';
import { MetaKv } from './meta-kv.js';

const create = (): LegacySafePoints => new LegacySafePoints(new MetaKv(), 7n);

test('gc_worker starts at 0, keeps its safe point even if another service has a lower one, and cannot expire or be removed', () => {
  const points = create();
  expect(points.update('backup', 5n, 10n, 100n)).toEqual({ serviceId: 'gc_worker', expiredAt: forever, safePoint: 0n });
  expect(points.update('gc_worker', 9n, forever, 100n)).toEqual({
    serviceId: 'backup',
    expiredAt: 110n,
    safePoint: 5n,
  });
  // The backup has expired, and its renewal is below the new minimum.
  expect(points.update('backup', 5n, 10n, 111n).safePoint).toBe(9n);
  expect(points.list()).toMatchObject([{ serviceId: 'gc_worker' }]);
  expect(() => points.update('gc_worker', 9n, 10n, 111n)).toThrow('must be infinity');
  expect(() => points.update('gc_worker', 9n, 0n, 111n)).toThrow('cannot remove');
});

test("service ids are joined into a path: '.' does not hold GC back, and '..' overwrites the GC safe point", () => {
  const points = create();
  points.update('.', 5n, 10n, 100n);
  expect(points.advance(9n, 100n)).toBe(9n);
  points.checkGcSafePoint();
  points.update('..', 9n, 10n, 100n);
  expect(() => points.checkGcSafePoint()).toThrow('ErrStrconvParseUint');
});
