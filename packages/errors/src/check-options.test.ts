import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { OptionWarnings, checkConfigNames, checkNames, checkOptions } from './check-options.js';

describe.each([[['a', 'b']], [new Set(['a', 'b'])], [{ a: true, b: undefined }]])('with the names %o', (names) => {
  test('an argument must be an object with known names', () => {
    checkOptions(undefined, names);
    checkOptions({ a: 1, b: 2 }, names);
    expect(() => checkNames(undefined, names, 'pair')).toThrow('pair must be an object with a, b, got undefined');
    expect(() => checkOptions(null, names)).toThrow('options must be an object with a, b, got null');
    expect(() => checkOptions({ toString: undefined }, names)).toThrow('omitted: the known options are a, b');
  });

  test('allowUndefined accepts an unknown option only if it has no value', () => {
    const error = 'raw.c: is not an option; use one of a, b';
    checkConfigNames({ b: 1, c: undefined }, names, { allowUndefined: true });
    expect(() => checkConfigNames({ c: 0 }, names, { prefix: 'raw.', allowUndefined: true })).toThrow(error);
    expect(() => checkConfigNames({ c: undefined }, names, { prefix: 'raw.' })).toThrow(error);
  });
});

test('warnings are not repeated, and are limited to 100', () => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const warnings = new OptionWarnings('The client', 'TIKV_UNKNOWN_OPTION');
  for (const options of [undefined, null, { a: 1 }, 'secret', 'secret', { b: 1 }])
    warnings.check('get', options, ['a']);
  expect(warn.mock.calls.map(([message]) => message)).toEqual([
    "The client's get takes its options as an object. The known options are a.",
    "The client's get has no option b. The known options are a.",
  ]);
  for (let i = 0; i < 200; i++) warnings.check('get', { [i]: 1 }, ['a']);
  expect(warn).toHaveBeenCalledTimes(100);
});
