import { describe, expect, test } from 'vitest';
import { PassedLocks } from './passed-locks.js';

describe('locks that a snapshot bypasses', () => {
  test('are added to the context fields of requests', () => {
    const base = { notFillCache: true };
    const locks = new PassedLocks(10, base);
    expect(locks.fields).toBe(base);
    locks.learn([1n, 2n], [3n]);
    expect(locks.fields).toEqual({ notFillCache: true, resolvedLocks: [1n, 2n], committedLocks: [3n] });
    expect(locks.size).toBe(3);
  });

  test('the fields object changes only when a transaction is added', () => {
    const locks = new PassedLocks(10, undefined);
    expect(locks.fields).toBeUndefined();
    locks.learn([1n]);
    const { fields } = locks;
    locks.learn([1n], []);
    expect(locks.fields).toBe(fields);
    locks.learn([], [1n]);
    expect(locks.fields).not.toBe(fields);
  });

  test('the oldest are evicted at the limit, and can be added again', () => {
    const locks = new PassedLocks(2, undefined);
    locks.learn([1n, 2n, 3n], [7n]);
    expect(locks.fields).toMatchObject({ resolvedLocks: [2n, 3n], committedLocks: [7n] });
    locks.learn([1n]);
    expect(locks.fields).toMatchObject({ resolvedLocks: [3n, 1n] });
  });
});
