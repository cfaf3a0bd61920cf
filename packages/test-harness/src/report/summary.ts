import { labelOf } from '@tikv-client/workloads/internal';
import Table from 'cli-table3';
import type { DemoResult, WorkloadResult } from '../run/result.js';
import { listFailures, listFaults, listRetries } from './causes.js';
import { counted, headlineOf } from './headline.js';

const plainBorders = {
  top: '',
  'top-mid': '',
  'top-left': '',
  'top-right': '',
  bottom: '',
  'bottom-mid': '',
  'bottom-left': '',
  'bottom-right': '',
  left: '',
  'left-mid': '',
  right: '',
  'right-mid': '',
  mid: '─',
  'mid-mid': '─',
  middle: '  ',
};

/**
 * Formats the table of workloads, the failed invariants and the verdict. The verdict is at the end, where a terminal
 * shows it.
 */
export function formatSummary(result: DemoResult): string {
  const { workloads } = result;
  const lines = [`${result.target}, ${result.seconds.toFixed(1)} s`, ''];
  if (workloads.length > 0) lines.push(tableOf(workloads), '');
  lines.push(...failedInvariants(workloads));
  const faults = listFaults(workloads);
  if (faults !== '') lines.push(`faults: ${faults}`);
  const retries = listRetries(workloads);
  if (retries !== '') lines.push(`retries: ${retries}`);
  const errors = listFailures(workloads);
  if (errors !== '') lines.push(`failed calls: ${errors}`);
  if (lines.at(-1) !== '') lines.push('');
  if (result.failure !== undefined) lines.push(`stopped: ${result.failure}`);
  if (result.cleanupFailure !== undefined) lines.push(`warning: ${result.cleanupFailure}`);
  if (result.interrupted) lines.push('interrupted: this is a partial summary');
  const { verdict, figures, note, stall } = headlineOf(result);
  lines.push(verdict, figures.map(([value, of]) => `${value} ${of}`).join(' · '));
  if (note !== undefined) lines.push(note);
  if (stall !== undefined) lines.push(`worst stall: ${stall}`);
  lines.push(`rerun: ${result.replay}`);
  return lines.join('\n');
}

function tableOf(workloads: readonly WorkloadResult[]): string {
  const head = ['workload', 'calls', 'calls/s', 'p50 ms', 'p99 ms', 'stall ms', 'retries', 'failed', 'invariants'];
  const table = new Table({
    head,
    colAligns: head.map((_, at) => (at === 0 ? 'left' : 'right')),
    style: { head: [], border: [], compact: true, 'padding-left': 0, 'padding-right': 0 },
    chars: plainBorders,
  });
  for (const row of workloads) {
    const held = row.invariants.filter(({ result }) => result === 'held').length;
    table.push([
      `${labelOf(row)}: ${row.title}`,
      counted(row.operations),
      counted(Math.round(row.operationsPerSecond)),
      row.latency.p50Ms.toFixed(1),
      row.latency.p99Ms.toFixed(1),
      row.stall.ms.toFixed(0),
      counted(row.attempts.retries),
      counted(row.failedCalls),
      `${held} of ${row.invariants.length}`,
    ]);
  }
  return table.toString();
}

function failedInvariants(workloads: readonly WorkloadResult[]): string[] {
  const lines: string[] = [];
  for (const row of workloads) {
    for (const { name, title = name, result, detail, findings } of row.invariants) {
      if (result === 'held') continue;
      lines.push(`${result.toUpperCase()}  ${labelOf(row)}: ${title}: ${detail}`);
      for (const finding of findings) lines.push(...finding.split('\n').map((line) => `      ${line}`));
    }
  }
  return lines.length === 0 ? [] : [...lines, ''];
}
