import { hermitage } from '@tikv-client/sql-schedule';
import { isolationLevels } from '@tikv-client/sql-schedule/internal';
import type { AnomalyFound } from '@tikv-client/sql-test/internal';

const meanings = [
  ['seen', 'the anomaly occurred'],
  ['versions', 'prevented by reading consistent versions'],
  ['waits', 'prevented by a lock wait'],
  ['damaged', 'the final rows match no serial order of the writes'],
] as const;

/**
 * Formats a row for each anomaly and a column for each level. `!` marks a result that is unexpected for this server.
 */
export function formatIsolationMatrix(found: readonly AnomalyFound[]): string {
  const levels = Object.keys(isolationLevels).filter((level) => found.some(({ profile }) => profile.level === level));
  if (levels.length === 0) return '';
  const rows = Object.entries(hermitage).flatMap(([anomaly, { title }]) => {
    const own = found.filter((one) => one.anomaly === anomaly);
    if (own.length === 0) return [];
    // With --repeat, the last round is shown.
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
    legend.push('a number: prevented by failing a transaction with this error code');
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
