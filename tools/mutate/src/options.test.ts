import { expect, test } from 'vitest';
import { parseOptions } from './options.js';

test('flags override the defaults', () => {
  expect(parseOptions([], 7)).toEqual({ since: undefined, paths: [], tests: [], seed: 7, sample: 100, minutes: 30 });
  const args = '--since HEAD~2 a --seed 0 --sample 5 --minutes 2 --tests e2e b'.split(' ');
  expect(parseOptions(args, 7)).toEqual({
    since: 'HEAD~2',
    paths: ['a', 'b'],
    tests: ['e2e'],
    seed: 0,
    sample: 5,
    minutes: 2,
  });
});

test.each(['--sample=0', '--seed=', '--seed=1.5', '--minutes=10001', '--sinse=HEAD'])('%s is rejected', (arg) => {
  expect(() => parseOptions([arg], 7)).toThrow(arg.split('=')[0]);
});
