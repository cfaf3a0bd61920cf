import { TransactionRecorder } from '@tikv-client/checkers';
import { expect, test } from 'vitest';
import { checkAppends } from './list-append.js';

test('an anomaly is described with the steps and times of its transactions', () => {
  let now = 1000;
  const recorder = new TransactionRecorder({ time: () => (now += 10) });
  const [ann, bob] = ['ann', 'bob'].map((name) => recorder.begin(name, [], { id: `${name}-1` }));
  const took = (id: string) => ({
    steps: [
      { op: 'list' as const, key: 'k', elements: [] },
      { op: 'append' as const, key: 'k', element: id },
    ],
  });
  ann?.ok(took('a'));
  bob?.ok(took('b'));
  const { invariants } = checkAppends(recorder.transactions());
  expect(invariants[0]?.findings[0]?.split('\n').slice(1)).toEqual([
    '  ann-1 of ann, 0 ms to 20 ms: read k as [], appended a to k',
    '  bob-1 of bob, 10 ms to 30 ms: read k as [], appended b to k',
  ]);
});
