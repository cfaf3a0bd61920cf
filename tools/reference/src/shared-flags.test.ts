import { expect, test } from 'vitest';
import { SharedFlags } from './shared-flags.js';

test('a flag is described again only if its words differ', () => {
  const shared = new SharedFlags();
  const first = 'Flags:\n  -u, --url <url>  The cluster\n  --raw            Read raw keys\n';
  expect(shared.shorten('get', first)).toBe(first);
  const second = 'Flags:\n  -u, --url <url>  The\n      cluster\n  --raw  Write raw keys\n\nExamples:\n  put a\n';
  expect(shared.shorten('put', second)).toBe(
    'Flags:\n  --raw  Write raw keys\n  As for get: --url\n\nExamples:\n  put a\n',
  );
});
