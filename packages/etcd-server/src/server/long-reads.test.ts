import { expect, test } from 'vitest';
import { LongReads } from './long-reads.js';

test('reads run one at a time, in arrival order', async () => {
  const reads = new LongReads();
  const began: string[] = [];
  const leave = new Map<string, () => void>();
  const enter = async (name: string): Promise<void> => {
    leave.set(name, await reads.enter());
    began.push(name);
  };
  const all = Promise.all(['a', 'b', 'c'].map(enter));
  for (const expected of [['a'], ['a', 'b'], ['a', 'b', 'c']]) {
    for (let step = 0; step < 10; step += 1) await Promise.resolve();
    expect(began).toEqual(expected);
    leave.get(expected.at(-1)!)!();
  }
  await all;
});
