import { describe, expect, test } from 'vitest';
import { slugOf } from './markdown.js';
import { packedManual } from './packed-manual.js';
import { repositoryOf } from './repository.js';
import { checkLinks } from './rules/links.js';
import { formatProblem, tidy } from './tidy.js';

test('a heading has the anchor that a git host gives it, which the site uses too', () => {
  expect(slugOf('1PC, `max_ts` and HTTP/2')).toBe('1pc-max_ts-and-http2');
});

describe('the link check', () => {
  const findings = (page: string) =>
    tidy(
      repositoryOf(
        new Map([
          ['docs/page.md', page],
          [
            'docs/other.md',
            '# Other\n\n## `get()` & [put](page.md), 2.0\n\n## Again\n\n## Again\n\n```sh\n# comment\n```\n',
          ],
          ['guide/README.md', '# Guide\n'],
          ['guide/data/keys.txt', ''],
        ]),
      ),
    ).map(formatProblem);

  test.each([
    '[a](other.md)',
    '[a](other.md#get--put-20)',
    '[a](other.md#again-1)',
    '[a](../guide#guide)',
    '[a](../guide/data/)',
    '# Here\n[a](#here)',
    '[a](https://example.com/missing.md)',
    '`calls[0](missing)`',
    '```ts\ncalls[0](missing);\n\ncalls[1](missing);\n```',
  ])('accepts %j', (page) => {
    expect(findings(page)).toEqual([]);
  });

  test.each([
    ['[a](missing.md)', ':1: broken link missing.md: docs/missing.md does not exist'],
    ['```\ncode\n```\n\ntext\n[`a[0]` and\nb](missing.md)', ':6: broken link missing.md'],
    ['[a](../gui)', 'gui does not exist'],
    ['[a](other.md#again-2)', 'has no such heading'],
    ['[a](other.md#comment)', 'has no such heading'],
    ['[a](#other)', 'has no such heading'],
  ])('reports %j', (page, message) => {
    expect(findings(page)).toEqual([expect.stringContaining(message)]);
  });
});

describe('the Markdown of a packed package', () => {
  const files = new Map([
    ['packages/a/README.md', '# A\n[raw](../../docs/tikv/raw.md#raw), [b](../b), [top](#a)'],
    ['packages/b/README.md', '# B'],
    ['docs/tikv/raw.md', '# Raw\n[a](../../packages/a), [txn](txn.md)'],
    ['docs/tikv/txn.md', '# Txn'],
  ]);

  test('includes the pages that the README links to, and has no dead link', () => {
    const packed = packedManual(files, 'packages/a');
    expect(Object.fromEntries(packed)).toEqual({
      'README.md': '# A\n[raw](dist/docs/tikv/raw.md#raw), b (`packages/b/README.md` in the repository), [top](#a)',
      'dist/docs/tikv/raw.md': '# Raw\n[a](../../../README.md), txn (`docs/tikv/txn.md` in the repository)',
    });
    expect(checkLinks({ files: packed })).toEqual([]);
  });

  test("keeps links to the package's own docs folder", () => {
    const withRules = new Map([['packages/a/README.md', '[rules](docs/rules.md)']]);
    expect(packedManual(withRules, 'packages/a').get('README.md')).toBe('[rules](docs/rules.md)');
  });

  test('links to the hosted repository when its URL is known', () => {
    expect(Object.fromEntries(packedManual(files, 'packages/a', 'https://example.com/r'))).toEqual({
      'README.md':
        '# A\n[raw](https://example.com/r/docs/tikv/raw.md#raw), [b](https://example.com/r/packages/b/README.md), [top](#a)',
    });
  });
});
