import type { OrderGroup, OrdersResult, TestResult } from '@tikv-client/sql-test';
import { onOneLine } from './failure-trace.js';
import { plural } from './headline.js';

/** The widths at which the step and the two results wrap in a terminal. */
const maxWidths = [56, 28, 28] as const;
const labels = { differs: 'DIFFERENT', unconfirmed: 'INCONCLUSIVE', varies: 'VARIES' } as const;

/** An example of a group of orders, with both servers side by side. They disagree in the last row. */
export interface OrderTable {
  readonly caption: string;
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

export function orderTables({ servers = ['', ''], groups = [] }: OrdersResult): OrderTable[] {
  return groups.map(({ verdict, orders, step, example }) => ({
    caption: `${labels[verdict]} in ${plural(orders, 'order')}, first at ${onOneLine(step)}`,
    head: ['step', ...servers],
    rows: example.map((row) => [onOneLine(row.step), ...row.results]),
  }));
}

/** The schedule that replays a group, under a line that names its file. Empty if the group has none. */
export function scheduleLines({ schedule, file }: OrderGroup, { servers }: OrdersResult): string[] {
  if (schedule === undefined) return [];
  const lines = schedule.trimEnd().split('\n');
  return [`${file ?? 'This schedule'} expects the results of ${servers?.[0]}:`, ...lines.map((line) => `  ${line}`)];
}

/** What a test's search through orders found: each group, and then the summary. Empty for any other test. */
export function orderLines({ id, orders }: Pick<TestResult, 'id' | 'orders'>): string[] {
  if (orders === undefined) return [];
  const groups = orderTables(orders).flatMap((table, at) => [
    table.caption,
    ...tableLines(table),
    ...scheduleLines(orders.groups![at]!, orders),
    '',
  ]);
  return [...groups, `${id}: ${orders.summary}`];
}

function tableLines({ head, rows }: OrderTable): string[] {
  const all = [head, ...rows];
  const widths = maxWidths.map((max, column) =>
    Math.min(
      max,
      all.reduce((width, row) => Math.max(width, row[column]!.length), 1),
    ),
  );
  return all.flatMap((row, at) => {
    const cells = widths.map((width, column) => wrap(row[column]!, width));
    return Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, line) => {
      const text = cells.map((cell, column) => (cell[line] ?? '').padEnd(widths[column]!)).join(' | ');
      return `${at === rows.length ? '>' : ' '} ${text}`.trimEnd();
    });
  });
}

/** Breaks a text into lines, at a space if there is one. */
function wrap(text: string, width: number): string[] {
  const lines = text.match(new RegExp(`\\S.{0,${width - 1}}(?=\\s|$)|\\S{${width}}`, 'gs')) ?? [''];
  return lines.map((line) => line.trimEnd());
}
