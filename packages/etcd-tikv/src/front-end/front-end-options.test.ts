import { expect, onTestFinished, test, vi } from 'vitest';
import { resolveFrontEndOptions } from './front-end-options.js';
import type { EtcdFrontEndOptions } from './front-end-options.js';

const mib = 2 ** 20;
const resolve = (options: object): unknown =>
  resolveFrontEndOptions({ tikv: 'tikv://localhost:7', ...options } as EtcdFrontEndOptions);

test('the defaults are as documented', () => {
  expect(resolve({})).toMatchObject({
    tikv: { pd: ['localhost:7'], txn: { timeoutMs: 7000, commitBatchBytes: 2 * mib, maxTxnBytes: 1024 * mib } },
    mustExist: false,
    clientAddresses: ['127.0.0.1:0'],
    peerAddresses: ['127.0.0.1:0'],
    maxCommandBytes: 64 * mib,
    maxReadBytes: 256 * mib,
    services: { quotaBytes: -1 },
  });
});

test.each([
  { store: 'A-z_0.'.padEnd(128, 'x') },
  { maxCommandBytes: 1024, maxReadBytes: 1024 },
  { maxCommandBytes: 128 * mib, maxReadBytes: 2048 * mib },
  { services: { maxRequestBytes: 5 * mib, maxReadBytes: 4096, quotaBytes: 5 } },
  { retention: { mode: 'periodic', ms: 1 } },
  { retention: { mode: 'revision', count: 1 } },
  { clientAddresses: [] },
  { tikv: { pd: ['localhost:7'], txn: { maxKeyBytes: 4096 } } },
])('%j is accepted', (options) => {
  expect(resolve(options)).toMatchObject(options);
});

test.each([
  ['tikv', [undefined, 5]],
  ['store', [5, '', 'x'.repeat(129), '/a', 'a/']],
  ['mustExist', ['yes']],
  ['name', [5]],
  ['clientAddresses', ['localhost:7', ['localhost:7', 7]]],
  ['peerAddresses', [[]]],
  ['peerUrl', ['localhost']],
  ['retention', [null, { mode: 'hourly' }, { mode: 'periodic', count: 1 }, { mode: 'revision', count: 0 }]],
  ['maxCommandBytes', ['2048', 1023, 128 * mib + 1]],
  ['maxReadBytes', [1023, 2048 * mib + 1]],
  ['stor', ['a']],
])('an invalid %s is rejected by name', (name, values) => {
  for (const value of values) expect(() => resolve({ [name]: value })).toThrow(new RegExp(`^${name}[.:]`));
});

test('a retention field of the other mode causes a warning', () => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const retention = { mode: 'periodic', ms: 1000, count: 5 } as const;
  resolveFrontEndOptions({ tikv: { pd: 'localhost:1' }, retention });
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('retention has no option count'), {
    code: 'ETCD_UNKNOWN_OPTION',
  });
});
