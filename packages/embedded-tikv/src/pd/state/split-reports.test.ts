import { describe, expect, test } from 'vitest';
import { key, region, report } from '../../../test/regions.js';
import { RegionTree } from './region-tree.js';
import { SplitReports } from './split-reports.js';

/** Region 1 has just split at key 5, and both parts have reported. */
function afterSplit(delayMs: number) {
  let now = 0;
  const tree = new RegionTree();
  const reports = new SplitReports(tree, delayMs, () => now);
  tree.put(report(region({ id: 1n, version: 1n })));
  const right = region({ id: 1n, start: key(5), version: 2n });
  reports.put(report(right, { term: 1n }));
  reports.put(report(region({ id: 2n, end: key(5), version: 2n })));
  const treeAt = (time: number): RegionTree => {
    now = time;
    reports.applyDue();
    return tree;
  };
  return { reports, right, treeAt };
}

describe('SplitReports', () => {
  test('shows the old region, then a hole, then the new region', () => {
    const { treeAt } = afterSplit(10);
    expect([0, 9, 10, 19, 20].map((time) => treeAt(time).byKey(key(1))?.region.id)).toEqual([
      1n,
      1n,
      undefined,
      undefined,
      2n,
    ]);
  });

  test('a later report of a delayed region waits too, and one of an older leader is dropped', () => {
    const { reports, right, treeAt } = afterSplit(10);
    reports.put(report(right, { term: 3n }));
    reports.put(report(right, { term: 2n }));
    expect(treeAt(5).byId(1n)?.region.regionEpoch?.version).toBe(1n);
    expect(treeAt(10).byId(1n)?.term).toBe(3n);
  });

  test('does not delay a report that is not about a split', () => {
    const { reports, right, treeAt } = afterSplit(10);
    treeAt(20);
    reports.put(report(right, { term: 7n }));
    expect(treeAt(20).byId(1n)?.term).toBe(7n);
  });

  test('applies all reports immediately on applyAll(), or if the delay is 0', () => {
    const { reports, treeAt } = afterSplit(10);
    reports.applyAll();
    expect(treeAt(0).size).toBe(2);
    expect(afterSplit(0).treeAt(0).size).toBe(2);
  });
});
