import type { ResultChange, RunComparison, TestChange } from '@tikv-client/sql-test';
import { several } from './headline.js';
import { onOneLine } from './way-to-failure.js';

/** Answers of one test that are told unless all are asked for: later ones often follow from the first. */
const mostAnswers = 3;

/** What changed between two runs, for a person; the verdict is the last line. */
export function formatComparison(comparison: RunComparison, { all = false }: { readonly all?: boolean } = {}): string {
  const { before, now, changes, gone, added, varying, tests, answers } = comparison;
  const lines = changes.flatMap((change) => [
    `CHANGED ${change.id}${change.title === change.id ? '' : ` ${change.title}`}`,
    ...changeLines(change, all),
  ]);
  if (gone.length > 0) lines.push(`only before: ${gone.join(', ')}`);
  if (added.length > 0) lines.push(`only now: ${added.join(', ')}`);
  if (varying.length > 0)
    lines.push(`answers that are new in each run are not compared; there are such in ${varying.toSorted().join(', ')}`);
  if (lines.length > 0) lines.push('');
  lines.push(
    `before: ${before}`,
    `now:    ${now}`,
    `${comparisonVerdict(comparison)} (${several(tests, 'test')}, ${several(answers, 'answer')} compared)`,
  );
  return lines.join('\n');
}

/** The verdict in one line. */
export function comparisonVerdict({ changed, changes, gone, added }: RunComparison): string {
  if (!changed) return 'NO DIFFERENCE';
  const verdicts = changes.filter((change) => change.verdicts !== undefined).length;
  const answers = changes.reduce((sum, change) => sum + change.answers.length, 0);
  const parts = [
    verdicts > 0 && several(verdicts, 'verdict'),
    answers > 0 && several(answers, 'answer'),
    gone.length > 0 && `${several(gone.length, 'test')} gone`,
    added.length > 0 && `${several(added.length, 'new test')}`,
  ];
  return `CHANGED: ${parts.filter((part) => part !== false).join(', ')}`;
}

/** What one test did otherwise. */
export function changeLines({ verdicts, answers }: TestChange, all: boolean): string[] {
  const told = all ? answers : answers.slice(0, mostAnswers);
  const left = answers.length - told.length;
  return [
    ...(verdicts === undefined ? [] : [`  before: ${firstLine(verdicts[0])}`, `  now:    ${firstLine(verdicts[1])}`]),
    ...told.flatMap(answerLines),
    ...(left === 0 ? [] : [`  and ${several(left, 'more answer')}: --verbose`]),
  ];
}

function answerLines({ session, statement, before, now, share }: ResultChange): string[] {
  const often = share === undefined ? '' : ` (in ${share.runs} of ${share.of} runs)`;
  return [`  ${session}: ${onOneLine(statement)}`, `     before: ${before}`, `     now:    ${now}${often}`];
}

function firstLine(text: string): string {
  return text.split('\n')[0] ?? '';
}
