import { describe, expect, test } from 'vitest';
import type { Attempt, RegisterInput, RegisterOp, RegisterOutput, Value } from '../src/index.js';
import { checkFinalState } from '../src/index.js';

/** One attempt on `k`: `[from, to]` with `to` 0 for an open one. */
function attempt(
  [invoked, to]: readonly [number, number],
  op: RegisterOp,
  input: RegisterInput = {},
  output: RegisterOutput = {},
  outcome: Attempt['outcome'] = 'ok',
): Attempt {
  const open = to === 0;
  const completed = open ? Infinity : to;
  const shared = { id: invoked, process: 1, op, key: 'k', input, invoked, invokedTime: invoked };
  return { ...shared, output, outcome: open ? 'info' : outcome, completed, completedTime: completed };
}

const put = (time: readonly [number, number], value: string, outcome?: Attempt['outcome']): Attempt =>
  attempt(time, 'put', { value }, {}, outcome);
const swap = (time: readonly [number, number], value: string, output: RegisterOutput): Attempt =>
  attempt(time, 'compareAndSwap', { expected: 'a', value }, output);

describe('the final state', () => {
  test.each<readonly [name: string, attempts: readonly Attempt[], right: readonly Value[], wrong: readonly Value[]]>([
    ['nobody wrote', [attempt([1, 2], 'get')], [null], ['a']],
    ['one write', [put([1, 2], 'a')], ['a'], [null, 'b']],
    ['one after the other', [put([1, 2], 'a'), put([3, 4], 'b')], ['b'], ['a', null]],
    ['one after the other, listed in another order', [put([3, 4], 'b'), put([1, 2], 'a')], ['b'], ['a', null]],
    ['two at once', [put([1, 4], 'a'), put([2, 3], 'b')], ['a', 'b'], [null]],
    ['an open write may come at any time', [put([1, 0], 'a'), put([2, 3], 'b')], ['a', 'b'], [null]],
    ['an open write may never come', [put([1, 0], 'a')], ['a', null], ['b']],
    ['a failed write', [put([1, 2], 'a', 'fail')], [null], ['a']],
    ['a failed write behind another', [put([1, 2], 'a'), put([3, 4], 'b', 'fail')], ['a'], ['b', null]],
    ['a deletion', [put([1, 2], 'a'), attempt([3, 4], 'delete')], [null], ['a']],
    ['a deletion that is overwritten', [attempt([1, 2], 'delete'), put([3, 4], 'a')], ['a'], [null]],
    ['a swap', [put([1, 2], 'a'), swap([3, 4], 'b', { swapped: true })], ['b'], ['a', null]],
    ['a swap that did not write', [put([1, 2], 'a'), swap([3, 4], 'b', { swapped: false })], ['a'], ['b', null]],
    ['a swap that does not report whether it wrote', [put([1, 2], 'a'), swap([3, 4], 'b', {})], ['a', 'b'], [null]],
    ['an open swap', [put([1, 2], 'a'), swap([3, 0], 'b', {})], ['a', 'b'], [null]],
  ])('%s', (_name, attempts, right, wrong) => {
    const keys = new Map([['k', attempts]]);
    for (const value of right)
      expect(
        checkFinalState(keys, () => value),
        `${value}`,
      ).toMatchObject({ ok: true, lost: [] });
    for (const found of wrong)
      expect(
        checkFinalState(keys, () => found),
        `${found}`,
      ).toMatchObject({ ok: false, lost: [{ key: 'k', found }] });
  });

  test('names the lost write of each wrong key, and counts keys and acknowledged writes', () => {
    const [first, second] = [put([1, 2], 'a'), put([3, 4], 'b')];
    const keys = new Map([
      ['good', [first, second, put([5, 0], 'c')]],
      ['bad', [second, first, put([5, 0], 'c')]],
      ['empty', []],
    ]);
    const verdict = checkFinalState(keys, (key) => (key === 'good' ? 'b' : key === 'bad' ? 'a' : null));
    expect(verdict).toEqual({
      ok: false,
      keys: 3,
      acknowledgedWrites: 4,
      lost: [{ key: 'bad', found: 'a', lost: second }],
    });
  });
});
