import { labelOf } from '@tikv-client/workloads/internal';
import type { WorkloadProgress } from '../run/measure-workload.js';
import type { WorkloadResult } from '../run/result.js';

/** The status line of a running workload: `raw A update heavy  3.2/8.0 s  12345 ops  4100/s  p99 12.3 ms  failed 0`. */
export function progressLine(
  { label, title, phase, note = 'loading', statistics, limits, faults }: WorkloadProgress,
  now: number,
): string {
  const part = name(label, title);
  if (phase !== 'run' || statistics === undefined)
    return `${part}  ${phase === 'load' ? note : 'reading back and checking'}`;
  const elapsed = Math.max(0, now - statistics.startedAt) / 1000;
  const time =
    limits.durationMs === undefined
      ? `${elapsed.toFixed(1)} s`
      : `${elapsed.toFixed(1)}/${(limits.durationMs / 1000).toFixed(1)} s`;
  const done =
    limits.operations === undefined
      ? `${statistics.operations} ops`
      : `${statistics.operations}/${limits.operations} ops`;
  const rate = elapsed > 0 ? Math.round(statistics.operations / elapsed) : 0;
  const failed = [...statistics.errors.values()].reduce((sum, count) => sum + count, 0);
  const last = faults.at(-1);
  const parts = [
    part,
    time,
    done,
    `${rate}/s`,
    `p99 ${statistics.latency.summary().p99Ms.toFixed(1)} ms`,
    `failed ${failed}`,
  ];
  if (last !== undefined) parts.push(`fault ${faults.length}: ${last.what}`);
  return parts.join('  ');
}

/** The line that is printed when a workload finishes. */
export function workloadLine(row: WorkloadResult): string {
  const has = (wanted: string): boolean => row.invariants.some(({ result }) => result === wanted);
  const verdict = has('violated') ? 'FAILED' : has('unknown') ? 'INCONCLUSIVE' : 'ok';
  const rate = `${row.operations} ops  ${row.operationsPerSecond.toFixed(0)}/s  p50 ${row.latency.p50Ms.toFixed(2)} ms  p99 ${row.latency.p99Ms.toFixed(1)} ms`;
  return `${name(labelOf(row), row.title)}  ${rate}  longest stall ${row.stall.ms.toFixed(0)} ms  ${verdict}`;
}

function name(label: string, title: string): string {
  return `${label.padEnd(13)} ${title.padEnd(20)}`;
}
