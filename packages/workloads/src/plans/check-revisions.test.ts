import { expect, test } from 'vitest';
import { checkRevisions } from './check-revisions.js';
import type { Change, RevisionedCall, RevisionedResponse } from './check-revisions.js';

const call = (kind: RevisionedCall['kind'], value: string, at: number, answer: RevisionedResponse): RevisionedCall => ({
  kind,
  key: 'k',
  value,
  expected: null,
  began: at,
  ended: at + 0.5,
  answer,
});
const calls = [
  call('put', 'a', 1, { revision: 2 }),
  call('delete', '', 2, { revision: 3, changed: true }),
  call('put', 'b', 3, { revision: 4 }),
];
const [first, deletion, last]: Change[] = [
  { revision: 2, key: 'k', value: 'a' },
  { revision: 3, key: 'k', value: null },
  { revision: 4, key: 'k', value: 'b' },
];

test('an acknowledged deletion must be among the changes', () => {
  expect(checkRevisions([first!, deletion!, last!], calls)).toMatchObject({ result: 'held' });
  expect(checkRevisions([first!, last!], calls)).toMatchObject({
    result: 'violated',
    findings: ['delete k at revision 3 was acknowledged, but the key still exists'],
  });
});

test('two writes cannot share a revision, whether or not they received a response', () => {
  const other = { ...call('put', 'c', 1, { revision: 2 }), key: 'l' };
  const truth: Change[] = [first!, { revision: 2, key: 'l', value: 'c' }];
  const shared = 'revision 2 after 2';
  expect(checkRevisions(truth, [calls[0]!, other])).toMatchObject({
    result: 'violated',
    findings: [shared, 'put k and put l were both acknowledged at revision 2'],
  });
  const unanswered = { ...other, ended: Infinity, answer: undefined };
  expect(checkRevisions(truth, [calls[0]!, unanswered])).toMatchObject({ result: 'violated', findings: [shared] });
});

test('one deletion is not acknowledged twice', () => {
  const again = call('delete', '', 2, { revision: 3, changed: true });
  expect(checkRevisions([first!, deletion!, last!], [...calls, again])).toMatchObject({
    result: 'violated',
    findings: ['delete k and delete k were both acknowledged at revision 3'],
  });
});
