import { describe, expect, test } from 'vitest';
import { decodeRecord, encodeRecord, isRoundDue } from './election.js';

describe('the election record', () => {
  test.each([
    ['collecting', 'other', 120_000],
    ['collecting', 'me', 0],
    ['done', 'me', 600_000],
    ['done', 'other', 600_000],
    ['failed', 'other', 60_000],
    ['failed', 'me', 180_000],
    ['abandoned', 'other', 0],
  ] as const)('after a round that is %s and belongs to %s, the next is due in %i ms', (state, owner, waitMs) => {
    const record = decodeRecord(encodeRecord({ owner, state, atMs: 1000 }));
    expect(isRoundDue(record, 'me', 1000 + waitMs, 600_000)).toBe(true);
    if (waitMs > 0) expect(isRoundDue(record, 'me', 999 + waitMs, 600_000)).toBe(false);
  });

  test.each([undefined, '{', 'null', '{"version":1,"owner":"a","state":"other","atMs":1}'])(
    'that is absent or invalid (%s) does not delay the next round',
    (text) => {
      expect(isRoundDue(decodeRecord(text), 'me', 0, 600_000)).toBe(true);
    },
  );

  test('of a newer format is rejected, and the error names the version', () => {
    expect(() => decodeRecord('{"version":2}')).toThrow('election format 2');
  });
});
