import { expect, test } from 'vitest';
import { saveSourceOf } from './save-source.js';
import { snapshotFlags } from './snapshot-flags.js';

const sourceOf = (...args: string[]) => saveSourceOf(snapshotFlags(['file', ...args]));

test.for(['endpoints', 'user', 'cacert', 'cert', 'key'])('--%s selects the running member', (flag) => {
  const warning = `--data-dir is ignored, because --${flag} is set`;
  expect(sourceOf('--data-dir=a', `--${flag}=x`)).toEqual({ kind: 'endpoint', warning });
  expect(sourceOf('--data-dir=', `--${flag}=x`)).toEqual({ kind: 'endpoint' });
});

test.for(['--data-dir=', '--wal-dir=a'])('%s alone selects the default endpoint, with a warning', (flag) => {
  expect(sourceOf(flag)).toEqual({ kind: 'endpoint', warning: expect.stringContaining('running member at') });
});

test('an unambiguous command has no warning', () => {
  expect([sourceOf(), sourceOf('--data-dir=a', '--wal-dir=b')]).toEqual([{ kind: 'endpoint' }, { kind: 'directory' }]);
});
