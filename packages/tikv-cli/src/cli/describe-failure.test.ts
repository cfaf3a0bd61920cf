import { getSystemErrorMap } from 'node:util';
import { expect, test } from 'vitest';
import { CommandError } from '../command-error.js';
import { describeFailure } from './describe-failure.js';

const [errno, [code, reason]] = [...getSystemErrorMap()].find(([, [name]]) => name === 'ENOENT')!;

test.each([
  [{ errno, path: 'data.dump', syscall: 'open' }, `data.dump: ${reason}`],
  [{ errno, syscall: 'write' }, `cannot write: ${reason}`],
  [{ errno: -123_456, syscall: 'write' }, 'original'],
  [{}, 'original'],
])('a system error with %o is described as "%s"', (fields, message) => {
  const error = Object.assign(new Error('original'), { code, ...fields });
  expect(describeFailure(error, false)).toEqual({ kind: 'failed', message, code });
});

test('an interruption hides every failure but an undetermined write', () => {
  const errors = [undefined, new CommandError('unsafe', ''), new CommandError('undetermined', '')];
  expect(errors.map((error) => describeFailure(error, false).kind)).toEqual(['failed', 'unsafe', 'undetermined']);
  expect(errors.map((error) => describeFailure(error, true).kind)).toEqual([
    'interrupted',
    'interrupted',
    'undetermined',
  ]);
});
