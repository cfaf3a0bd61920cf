import { expect, test } from 'vitest';
import { runProcedures } from './foreign-files.js';

test('no procedure removes, moves or changes a file of the operator', async () => {
  expect(await runProcedures('memory', false)).toEqual([]);
});
