import type { OrderGroup, OrdersResult, TestResult } from '@tikv-client/sql-test';
import { shorten } from '@tikv-client/sql-test/internal';
import { formatAcceptedDifferences } from '../config/accepted-differences.js';
import { onOneLine } from './failure-trace.js';
import { plural } from './headline.js';

/** The widths at which the step and the two results wrap in a terminal. */
const maxWidths = [56, 28, 28] as const;
const labels = {
  wrong: 'WRONG',
  differs: 'DIFFERENT',
  unconfirmed: 'INCONCLUSIVE',
  varies: 'VARIES',
  crash: 'CRASH',
  hang: 'HANG',
} as const;

/** An example of a group of orders, with two results side by side. They disagree in the last row. */
export interface OrderTable {
  readonly caption: string;
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

export function orderTables({ servers = ['result', 'expected'], groups = [], leftOut }: OrdersResult): OrderTable[] {
  const unit = leftOut === undefined ? 'order' : 'schedule';
  return groups.map(({ verdict, orders, step, example, signature }) => ({
    caption:
      signature !== undefined
        ? `${labels[verdict]} in ${plural(orders, 'schedule')}, ${signature}`
        : `${labels[verdict]} in ${plural(orders, unit)}, first at ${onOneLine(step)}`,
    head: ['step', ...servers],
    rows: example.map((row) => [onOneLine(row.step), ...row.results]),
  }));
}

/** The schedule that replays a group, under a line that names its file. */
export function scheduleLines({ verdict, schedule, file }: OrderGroup, { servers }: OrdersResult): string[] {
  if (schedule === undefined)
    return verdict === 'differs' ? [`No schedule is saved, because none passed a replay on ${servers?.[0]}.`] : [];
  const lines = schedule.trimEnd().split('\n');
  const content =
    verdict === 'differs'
      ? `expects the results of ${servers?.[0]}`
      : verdict === 'wrong'
        ? 'fails in its last line'
        : `has the lines up to the ${verdict}`;
  return [`${file ?? 'This schedule'} ${content}:`, ...lines.map((line) => `  ${line}`)];
}

/** The start of a report on generated schedules: one line for each group, and then what the schedules left out. */
export function indexLines(orders: OrdersResult): string[] {
  const { groups = [], leftOut } = orders;
  if (leftOut === undefined) return [];
  const entries = orderTables(orders).flatMap(({ caption }, at) => {
    const group = groups[at]!;
    const variants = (group.variants ?? []).map((one) => `     also ${one.signature ?? 'in flight'}${fileOf(one)}`);
    return [`${at + 1}. ${shorten(caption, 200)}${fileOf(group)}`, ...variants];
  });
  return [...section('Findings:', entries), ...section('Left out:', leftOut)];
}

/** What a test's search through orders found: each group, and then the summary. Empty for any other test. */
export function orderLines({ id, orders }: Pick<TestResult, 'id' | 'orders'>): string[] {
  if (orders === undefined) return [];
  const { groups = [], preparation = [] } = orders;
  const found = orderTables(orders).flatMap((table, at) => {
    const group = groups[at]!;
    // A run of generated schedules has many groups, so each shows only its schedule.
    const isBrief = (group.signature !== undefined || orders.servers === undefined) && group.schedule !== undefined;
    return [table.caption, ...(isBrief ? [] : tableLines(table)), ...scheduleLines(group, orders), ''];
  });
  const signatures = groups
    .flatMap((group) => [group, ...(group.variants ?? [])])
    .flatMap(({ verdict, signature }) => (verdict === 'differs' || verdict === 'wrong' ? (signature ?? []) : []));
  return [
    ...indexLines(orders),
    ...section(
      `Preparation of ${id}, which ran first in every order:`,
      preparation.map((line) => shorten(onOneLine(line), 200)),
    ),
    ...found,
    ...section(
      `To accept these ${orders.servers === undefined ? 'findings' : 'differences'}, list them in a .toml file and pass it as --accepted:`,
      signatures.length === 0 ? [] : formatAcceptedDifferences(signatures),
    ),
    `${id}: ${orders.summary}`,
  ];
}

function fileOf({ file }: OrderGroup): string {
  return file === undefined ? '' : ` (${file})`;
}

function section(title: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`), ''];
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
