import type { ResultChange, RunComparison, TestChange } from '@tikv-client/sql-test';
import { plural } from './headline.js';
import { onOneLine } from './failure-trace.js';

/** Changed results shown per test without --verbose. Later changes often follow from the first. */
const maxShownResults = 3;

/** Formats the changes between two runs. The last line is the verdict. */
export function formatComparison(comparison: RunComparison, { all = false }: { readonly all?: boolean } = {}): string {
  const { before, now, changes, gone, added, varying, tests, answers } = comparison;
  const lines = changes.flatMap((change) => [
    `CHANGED ${change.id}${change.title === change.id ? '' : ` ${change.title}`}`,
    ...changeLines(change, all),
  ]);
  if (gone.length > 0) lines.push(`only in the earlier run: ${gone.join(', ')}`);
  if (added.length > 0) lines.push(`only in the later run: ${added.join(', ')}`);
  if (varying.length > 0)
    lines.push(`results that differ in every run were not compared in: ${varying.toSorted().join(', ')}`);
  if (lines.length > 0) lines.push('');
  lines.push(
    `before: ${before}`,
    `now:    ${now}`,
    `${comparisonVerdict(comparison)} (${plural(tests, 'test')}, ${plural(answers, 'result')} compared)`,
  );
  return lines.join('\n');
}

/** The verdict in one line. */
export function comparisonVerdict({ changed, changes, gone, added }: RunComparison): string {
  if (!changed) return 'NO DIFFERENCE';
  const verdicts = changes.filter((change) => change.verdicts !== undefined).length;
  const answers = changes.reduce((sum, change) => sum + change.answers.length, 0);
  const parts = [
    verdicts > 0 && plural(verdicts, 'verdict'),
    answers > 0 && plural(answers, 'result'),
    gone.length > 0 && `${plural(gone.length, 'test')} missing`,
    added.length > 0 && `${plural(added.length, 'new test')}`,
  ];
  return `CHANGED: ${parts.filter((part) => part !== false).join(', ')}`;
}

/** The lines that describe the changes in one test. */
export function changeLines({ verdicts, answers }: TestChange, all: boolean): string[] {
  const shown = all ? answers : answers.slice(0, maxShownResults);
  const left = answers.length - shown.length;
  return [
    ...(verdicts === undefined ? [] : [`  before: ${firstLine(verdicts[0])}`, `  now:    ${firstLine(verdicts[1])}`]),
    ...shown.flatMap(answerLines),
    ...(left === 0 ? [] : [`  and ${plural(left, 'more result')} (see --verbose)`]),
  ];
}

function answerLines({ session, statement, before, now, share }: ResultChange): string[] {
  const often = share === undefined ? '' : ` (in ${share.runs} of ${share.of} runs)`;
  return [`  ${session}: ${onOneLine(statement)}`, `     before: ${before}`, `     now:    ${now}${often}`];
}

function firstLine(text: string): string {
  return text.split('\n')[0] ?? '';
}
