import { ConfigError } from '@tikv-client/errors';
import { expect, test } from 'vitest';
import { resolveClusterOptions } from './cluster-options.js';

test.each<[unknown, string, string]>([
  [{ members: '3' }, 'members', 'must be an integer from 1 to 9, got "3"'],
  [{ services: { maxTxnOp: 3 } }, 'services.maxTxnOp', 'is not an option; use one of electionTimeoutMs, maxTxnOps, '],
  [{ services: { maxTxnOps: '3' } }, 'services.maxTxnOps', 'must be a number from 0, got "3"'],
  [{ services: { bcryptCost: 99 } }, 'services.bcryptCost', 'must be a number from 4 to 31, got 99'],
  [{ services: { certificateUsers: 'no' } }, 'services.certificateUsers', 'must be true or false, got no'],
  [{ services: 3 }, 'services', 'must be an object, got 3'],
  [{ electionMs: 100 }, 'electionMs', 'must be at least 5 times heartbeatMs (100), got 100'],
  [{ heartbeatMs: '50' }, 'heartbeatMs', 'must be an integer of at least 1, got "50"'],
  [{ logger: {} }, 'logger', 'is not an option: pass it in the second argument'],
  [{ keyApi: 'yes' }, 'keyApi', 'must be true or false, got yes'],
  [null, 'options', 'must be an object, got null'],
])('%j is rejected with an error that names the option', (options, field, problem) => {
  const resolve = () => resolveClusterOptions(options as object);
  expect(resolve).toThrow(ConfigError);
  expect(resolve).toThrow(`${field}: ${problem}`);
});
