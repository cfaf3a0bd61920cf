import { largestAnswerBytes } from '@tikv-client/rpc';
import { describe, expect, test } from 'vitest';
import { ValueRequestPlan } from './value-request-plan.js';

const mebibyte = 1024 * 1024;

describe('a read whose response exceeds the receive limit', () => {
  test('requests fewer values if it had many', () => {
    const asked = new ValueRequestPlan(500, false);
    asked.plan(100 * 1024);
    expect(asked).toMatchObject({ count: 40, answer: 'large' });
    const valueBytes = asked.refused(100 * 1024);
    expect(valueBytes).toBe(Math.ceil(largestAnswerBytes / 40));
    asked.plan(Number(valueBytes));
    expect(asked.count).toBe(4);
  });

  test('tries the other connection once if it had one value', () => {
    const asked = new ValueRequestPlan(1, false);
    asked.plan(8 * mebibyte);
    expect(asked.answer).toBe('large');
    expect(asked.refused(8 * mebibyte)).toBe('elsewhere');
    asked.plan(8 * mebibyte);
    expect(asked.answer).toBe('small');
    expect(asked.refused(8 * mebibyte)).toBe('never');
  });

  test('leaves the shared connection, however small the estimate was', () => {
    const asked = new ValueRequestPlan(3, true);
    asked.plan(10);
    expect(asked).toMatchObject({ count: 3, answer: 'small' });
    expect(asked.refused(10)).toBe('elsewhere');
    asked.plan(10);
    expect(asked).toMatchObject({ count: 3, answer: 'large' });
  });
});
