import { hermitage } from '@tikv-client/sql-schedule';
import { isolationLevels } from '@tikv-client/sql-schedule/internal';
import type { AnomalyFound } from '@tikv-client/sql-test/internal';

const meanings = [
  ['seen', 'it happened'],
  ['versions', 'everybody read what fits together'],
  ['waits', 'somebody had to wait until it was over'],
  ['damaged', 'the table holds what no order of the writes leaves'],
] as const;

/** A row for each anomaly, a column for each level; a `!` marks what was not expected of this server. Empty where nothing was found. */
export function formatIsolationMatrix(found: readonly AnomalyFound[]): string {
  const levels = Object.keys(isolationLevels).filter((level) => found.some(({ profile }) => profile.level === level));
  if (levels.length === 0) return '';
  const rows = Object.entries(hermitage).flatMap(([anomaly, { title }]) => {
    const own = found.filter((one) => one.anomaly === anomaly);
    if (own.length === 0) return [];
    // Of several rounds the last one.
    const cells = levels.map((level) => cellOf(own.findLast(({ profile }) => profile.level === level)));
    return [[anomaly, ...cells, title]];
  });
  const table = [['', ...levels, ''], ...rows];
  const widths = table[0]!.map((_, column) => Math.max(...table.map((row) => row[column]!.length)));
  const lines = table.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column]!))
      .join('  ')
      .trimEnd(),
  );
  const names = new Map(found.map(({ profile }) => [profile.level, profile.name]));
  const verdicts = new Set(found.map(({ verdict }) => String(verdict)));
  const legend = meanings.flatMap(([word, meaning]) => (verdicts.has(word) ? [`${word}: ${meaning}`] : []));
  if (found.some(({ verdict }) => typeof verdict === 'number'))
    legend.push('a number: a transaction was refused with this error');
  return [
    ...lines,
    '',
    ...levels.map((level) => `${level}: ${names.get(level as keyof typeof isolationLevels)}`),
    legend.join('; '),
    '',
  ].join('\n');
}

function cellOf(one: AnomalyFound | undefined): string {
  if (one === undefined) return '-';
  return `${one.verdict}${one.verdict === one.expected ? '' : ` ! ${one.expected}`}`;
}
