import { describeOutcome } from '@tikv-client/sql-schedule/internal';
import { SqlError } from '@tikv-client/sql-session';
import type { SqlProduct, StepOutcome } from '@tikv-client/sql-session';
import type { ComparedServer } from '../../differential/comparison.js';
import type { WatchedSide } from '../../differential/outage.js';
import type { OrderGroup } from '../../suite/result.js';
import { describeError } from '../probe-levels.js';
import { headOf } from '../sequential-runner.js';
import type { Reuse, SequentialRunner } from '../sequential-runner.js';
import type { CaseKind, Finding } from './case-kind.js';
import type { Case } from './case.js';
import { expectationOf, rules } from './checks.js';
import type { Executed } from './checks.js';
import { signatureOf } from './grouping.js';

/** Runs and checks a case. Returns the server's error if it declines one of the tables or statements. */
export async function runCase<Kind extends Case>(
  { kind, runner, product }: { kind: CaseKind<Kind>; runner: SequentialRunner; product: SqlProduct },
  testCase: Kind,
  reuse: Reuse,
  onRun?: (lines: readonly Executed[]) => void,
): Promise<Finding<Kind> | SqlError | undefined> {
  const { setup, lines: planned, check } = kind.programOf(testCase, product);
  const executed = (outcomes: readonly StepOutcome[]): Executed[] =>
    outcomes.map((outcome, at) => ({ ...planned[at]!, outcome }));
  const isOver = (outcomes: readonly StepOutcome[]): boolean => kind.isPaced && check(executed(outcomes)) !== undefined;
  try {
    const lines = executed(await runner.run({ title: testCase.title, setup, lines: planned, isOver }, reuse));
    onRun?.(lines);
    const found = check(lines);
    if (found === undefined || found instanceof SqlError) return found;
    return { ...found, testCase, setup, lines: lines.slice(0, lines.indexOf(found.line) + 1) };
  } catch (error) {
    if (error instanceof SqlError && /^(?:CREATE TABLE|INSERT|DELETE) /.test(error.statement)) return error;
    throw error;
  }
}

/** Describes a finding, with a schedule that passes on a correct server, and fails in its last line on this one. */
export function describeFinding(
  finding: Finding,
  side: ComparedServer & WatchedSide,
  remarks: readonly string[] = [],
): Omit<OrderGroup, 'orders'> {
  const { testCase, setup, lines, reference, expected, check } = finding;
  const last = lines.at(-1)!;
  const textOf = ({ session, sql }: Executed): string => `${session}: ${sql}`;
  const isUnordered = finding.hasOpenOrder === true && !testCase.isSorted;
  const schedule = [
    ...headOf({ title: `${rules[check]}. ${testCase.title}`, setup, lines }, side),
    ...lines.slice(0, -1).map((line) => {
      if (line === reference) return `${textOf(line)} => ${expected}`;
      const hasExpectation = line.role === 'write' || !line.outcome.ok;
      return hasExpectation ? `${textOf(line)} => ${expectationOf(line.outcome)}` : textOf(line);
    }),
    ...remarks.map((remark) => `# ${remark}`),
    ...(isUnordered ? ['# The expected rows are correct in any order. ORDER BY hides the wrong result.'] : []),
    `# ${side.name} returns: ${resultOf(last)}`,
    `${textOf(last)} => ${expected}`,
  ];
  return {
    verdict: 'wrong',
    signature: signatureOf(finding),
    step: textOf(last),
    example: lines.map((line) => ({ step: textOf(line), results: [resultOf(line), line === last ? expected : ''] })),
    schedule: `${schedule.join('\n')}\n`,
  };
}

function resultOf({ outcome }: Executed): string {
  return !outcome.ok && outcome.error instanceof SqlError ? describeError(outcome.error) : describeOutcome(outcome);
}
