import { expect, test } from 'vitest';
import { Story } from './story.js';

test('repeated reads are merged, and repeated writes are not', () => {
  const story = new Story();
  for (const [atMs, kind] of (['read', 'read', 'write', 'write'] as const).entries()) {
    story.add({ atMs, actor: 'p0', kind, text: kind, outcome: { text: 'ok', ok: true } });
  }
  expect(story.format()).toEqual([
    '   0.000 s  p0  read -> ok (2 times)',
    '   0.002 s  p0  write -> ok',
    '   0.003 s  p0  write -> ok',
  ]);
});

test('a long story is bounded, and keeps its faults', () => {
  const story = new Story();
  for (let at = 0; at < 30_000; at += 1)
    story.add({ atMs: at, actor: 'p0', kind: at === 7 ? 'fault' : 'read', text: `#${at}` });
  expect(story.format().length).toBeLessThan(10_000);
  expect(story.format(10)).toHaveLength(11);
  expect(story.format(10).join()).toMatch(/FAULT: #7,.*#29999,/);
});
