import Table from 'cli-table3';
import { appendFileSync } from 'node:fs';
import type { Result } from './rounds.js';

/** A table as it is printed. The first cell of a row is its name. */
export interface TextTable {
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** The environment variable that names a file to which every printed table is appended, as a line of JSON. */
export const tablesVariable = 'BENCH_TABLES';

export function printTable(title: string, results: readonly Result[]): void {
  printRows(
    [title, 'ops/s', 'client µs/op', 'min–max', 'server µs/op', 'p50 µs', 'p99 µs', 'per frame'],
    results.map((result) => [
      result.name,
      figure(result.operationsPerSecond, 0),
      figure(result.clientMicros, 2),
      range(result.clientMicrosRange),
      figure(result.serverMicros, 2),
      figure(result.p50, 0),
      figure(result.p99, 0),
      figure(result.packed, 1),
    ]),
  );
}

export function printRows(head: readonly string[], rows: readonly (readonly string[])[]): void {
  const file = process.env[tablesVariable];
  if (file !== undefined) appendFileSync(file, `${JSON.stringify({ head, rows })}\n`);
  const table = new Table({ head: [...head], style: { head: [], border: [] } });
  table.push(...rows.map((row) => [...row]));
  process.stdout.write(`\n${table.toString()}\n`);
}

/** Formats a number, or a dash if it was not measured. */
export function figure(value: number | undefined, digits: number): string {
  return value !== undefined && Number.isFinite(value) && value > 0 ? value.toFixed(digits) : '-';
}

export function range(values: readonly [least: number, most: number]): string {
  return values.map((value) => value.toFixed(1)).join('–');
}

export function ratio(a: number, b: number): string {
  return `${(a / b).toFixed(2)} ×`;
}

export function say(line: string): void {
  process.stdout.write(`${line}\n`);
}
