import type { Verdict } from '../runner/peer-result.js';

/** The result of `etcdctl check perf` on one server. */
export interface CheckPerfOutcome {
  readonly passed: boolean;
  /** The throughput, the slowest request, the standard deviation of the latency, and any other problem. */
  readonly figures: string;
}

/** Parses etcdctl's complete output. `exitCode` is 0 if the check passed. */
export function readCheckPerf(output: string, exitCode: number): CheckPerfOutcome {
  const lines = output.split(/[\r\n]+/).map((line) => line.trim());
  const find = (pattern: RegExp): string | undefined =>
    lines.map((line) => pattern.exec(line)?.[1]).find((found) => found !== undefined);
  const writes = find(/^(?:PASS|FAIL): Throughput \D*(\d+) writes\/s/);
  const slowest = find(/Slowest request took \D*([\d.]+)s$/);
  const deviation = find(/Stddev \D*([\d.]+)s$/);
  if (writes === undefined || slowest === undefined || deviation === undefined)
    return { passed: false, figures: `no figures: ${output.trim().slice(-300)}` };
  const errors = lines.filter((line) => /^FAIL: (?!Throughput|too many)/.test(line));
  const figures = [`${writes} writes/s`, `slowest ${milliseconds(slowest)}`, `deviation ${milliseconds(deviation)}`];
  return { passed: exitCode === 0, figures: [...figures, ...errors].join(', ') };
}

/** Our server must pass wherever etcd does. A failure on a machine or disk that is too slow for etcd proves nothing. */
export function compareCheckPerf(
  id: string,
  ours: CheckPerfOutcome,
  theirs: CheckPerfOutcome,
): { readonly verdict: Verdict; readonly note: string } {
  const note = `${id}: etcd-raft ${describeCheckPerf(ours)}; etcd ${describeCheckPerf(theirs)}`;
  if (ours.passed) return { note, verdict: { id, outcome: 'passed' } };
  if (theirs.passed) return { note, verdict: { id, outcome: 'failed', detail: 'etcd passes here' } };
  return { note, verdict: { id, outcome: 'skipped', reason: 'etcd does not pass here either' } };
}

export function describeCheckPerf({ passed, figures }: CheckPerfOutcome): string {
  return `${passed ? 'passed' : 'failed'} (${figures})`;
}

function milliseconds(seconds: string): string {
  return `${(Number(seconds) * 1000).toFixed(1)} ms`;
}
