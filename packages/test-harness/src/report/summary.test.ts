import { describe, expect, test } from 'vitest';
import { sampleResult, sampleWorkload } from '../../test/sample-result.js';
import { headlineOf } from './headline.js';
import { formatSummary } from './summary.js';

const broken = [{ name: 'order', result: 'violated' as const, detail: 'd', findings: ['key "k"\nline two'] }];

describe('summary', () => {
  test('sums over the workloads, and ends with the verdict', () => {
    const text = formatSummary(
      sampleResult({
        workloads: [
          sampleWorkload(),
          sampleWorkload({ name: 'B', title: 'read mostly', operations: 1_234_567 }),
          sampleWorkload({ mode: 'txn', name: 'bank', title: 'transfers', stall: { atMs: 400, ms: 1900 } }),
        ],
      }),
    );
    expect(text).toMatch(/workload +calls +calls\/s +p50 ms +p99 ms +stall ms +retries +failed +invariants/);
    expect(text).toMatch(/raw A: update heavy +300 +150 +1\.5 +9\.3 +320 +10 +2 +1 of 1/);
    expect(text).toMatch(/raw B: read mostly +1,234,567/);
    expect(text).toContain('retries: 18 × leader moved, 9 × region changed, 3 × store unreachable');
    expect(text).toContain('failed calls: 6 × outcome unknown');
    expect(text).toContain('faults: 3 × store 2 stops, 3 × the leader of a region moves (rejected)');
    expect(text.split('\n').slice(-5)).toEqual([
      'OK: all invariants held',
      '3 of 3 invariants held · 1,235,167 calls, 6 failed · 3 faults',
      'Some calls are expected to fail under faults. The checks cover the failed calls too.',
      'worst stall: 1.9 s without a successful call, in txn bank after 0.40 s: store 2 stops',
      'rerun: tikv-harness demo --seed 1',
    ]);
    for (const line of text.split('\n')) expect(line.length).toBeLessThanOrEqual(110);
  });

  test('failed calls are explained only beside OK, and blamed on faults only if there were any', () => {
    const noteOf = (fields: Parameters<typeof sampleWorkload>[0], ok = true) =>
      headlineOf(sampleResult({ ok, workloads: [sampleWorkload(fields)] })).note;
    expect(noteOf({ faults: [] })).toMatch(/^A failed call is not a violation\./);
    expect(noteOf({ failedCalls: 0 })).toBeUndefined();
    expect(noteOf({ invariants: broken }, false)).toBeUndefined();
  });

  test('causes with the same words are summed, and an unknown cause keeps its name', () => {
    const attempts = {
      attempts: 9,
      retries: 6,
      regionErrors: { notLeader: 1, staleCommand: 3, diskFull: 2 },
      failures: {},
    };
    expect(formatSummary(sampleResult({ workloads: [sampleWorkload({ attempts })] }))).toContain(
      'retries: 4 × leader moved, 2 × diskFull',
    );
  });

  test('a violation is shown with its findings', () => {
    const result = sampleResult({ ok: false, workloads: [sampleWorkload({ invariants: broken })] });
    const text = formatSummary(result);
    expect(text).toContain('VIOLATED  raw A: order: d\n      key "k"\n      line two');
    expect(text).toContain('FAILED: 1 invariant violated');
    const unseen = sampleWorkload({ invariants: [{ ...broken[0]!, result: 'unknown' }] });
    expect(headlineOf({ ...result, workloads: [unseen] }).verdict).toBe(
      'INCONCLUSIVE: 1 invariant could not be checked',
    );
  });

  test('an invariant is shown by its title, if it has one', () => {
    const invariants = [{ ...broken[0]!, title: 'writes are ordered' }];
    expect(formatSummary(sampleResult({ ok: false, workloads: [sampleWorkload({ invariants })] }))).toContain(
      'VIOLATED  raw A: writes are ordered: d',
    );
  });

  test('a failure and an interruption are named', () => {
    const text = formatSummary(
      sampleResult({ ok: false, interrupted: true, failure: 'PdError: nobody answers', workloads: [] }),
    );
    expect(text).toContain('stopped: PdError: nobody answers');
    expect(text).toContain('interrupted: this is a partial summary');
    expect(headlineOf(sampleResult({ interrupted: true })).verdict).toContain(
      'INTERRUPTED: no invariant violated in 1 workload',
    );
  });
});
