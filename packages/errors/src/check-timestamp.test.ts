import { describe, expect, test } from 'vitest';
import { InvalidArgumentError, checkTimestamp } from './index.js';

describe('checkTimestamp', () => {
  test.each([1n, 100n, 10n ** 12n - 1n, 10n ** 13n, 1_795_256_809_956n << 18n, 2n ** 64n - 1n])(
    'accepts %i',
    (value) => {
      expect(checkTimestamp('startTs', value)).toBe(value);
    },
  );

  test('accepts 0 where it means no timestamp', () => {
    expect(checkTimestamp('safePoint', 0n, 0n)).toBe(0n);
  });

  test.each([0n, -1n, 2n ** 64n, 1_795_256_809_956, '1', undefined])('rejects %s', (value) => {
    expect(() => checkTimestamp('startTs', value)).toThrow(InvalidArgumentError);
  });

  test.each([10n ** 12n, 10n ** 13n - 1n])('rejects %i, which is Unix milliseconds', (value) => {
    expect(() => checkTimestamp('maxTs', value)).toThrow(expect.objectContaining({ field: 'maxTs' }) as Error);
  });

  test('the error shows the date that was passed as a timestamp', () => {
    expect(() => checkTimestamp('startTs', 1_795_256_809_956n)).toThrow(
      'startTs must be a timestamp, which is milliseconds << 18, got the milliseconds of 2026-11-21T10:26:49.956Z',
    );
  });
});
