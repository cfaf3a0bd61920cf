import type { Finding, Findings, Verdict } from './search.js';

const headings: readonly (readonly [Verdict, string])[] = [
  ['survived', 'Survived every covering test'],
  ['unfinished', 'Survived so far, with tests left when the run ended'],
  ['not covered', 'Not covered by any test'],
];

/** Formats the uncaught mutants and the totals. */
export function formatReport({ findings, unreliable, cost }: Findings): string {
  const having = (wanted: Verdict): Finding[] => findings.filter(({ verdict }) => verdict === wanted);
  const section = (heading: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [`${heading}:`, ...lines.map((line) => `  ${line}`), ''];
  const verdicts = ['caught', 'survived', 'not covered', 'unfinished', 'not tried'] as const;
  const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
  return [
    ...headings.flatMap(([verdict, heading]) => section(heading, having(verdict).flatMap(formatFinding))),
    ...section('Left out, because they fail without a mutant', unreliable),
    `${findings.length} mutants: ${verdicts.map((verdict) => `${having(verdict).length} ${verdict}`).join(', ')}`,
    `Coverage of ${cost.coverageFiles} test files took ${seconds(cost.coverageMs)}, and the mutants ${seconds(cost.trialMs)}`,
    '',
  ].join('\n');
}

function formatFinding({ mutant: { file, location, original, replacement }, passed }: Finding): string[] {
  const tests = passed === 0 ? '' : ` (tests passed: ${passed})`;
  const { line, column } = location.start;
  return [`${file}:${line + 1}:${column + 1}${tests}`, `  - ${oneLine(original)}`, `  + ${oneLine(replacement)}`];
}

function oneLine(code: string): string {
  const line = code.replaceAll(/\s+/g, ' ');
  return line.length > 200 ? `${line.slice(0, 199)}…` : line;
}
