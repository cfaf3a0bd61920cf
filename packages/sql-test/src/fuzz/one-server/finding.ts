import { describeOutcome } from '@tikv-client/sql-schedule/internal';
import { SqlError } from '@tikv-client/sql-session';
import type { ComparedServer } from '../../differential/comparison.js';
import type { WatchedSide } from '../../differential/outage.js';
import type { OrderGroup } from '../../suite/result.js';
import { describeError } from '../probe-levels.js';
import { headOf } from '../sequential-runner.js';
import type { Reuse, SequentialRunner } from '../sequential-runner.js';
import { checkRun, expectationOf, hasOpenOrder, rules } from './checks.js';
import type { Executed, Violation } from './checks.js';
import type { Script } from './script.js';
import { signatureOf } from './grouping.js';
import type { TestCase } from './test-case.js';

/** A case that violates a rule, with its run up to the violation. */
export interface Finding extends Violation {
  readonly testCase: TestCase;
  readonly setup: readonly string[];
  readonly lines: readonly Executed[];
}

/** Runs and checks a case. Returns the server's error if it declines one of the tables or statements. */
export async function runCase(
  runner: SequentialRunner,
  testCase: TestCase,
  script: Script,
  reuse: Reuse,
  onRun?: (lines: readonly Executed[]) => void,
): Promise<Finding | SqlError | undefined> {
  const { setup } = script;
  try {
    const outcomes = await runner.run({ title: testCase.title, setup, lines: script.lines }, reuse);
    const lines = script.lines.map((line, at) => ({ ...line, outcome: outcomes[at]! }));
    onRun?.(lines);
    const found = checkRun(lines);
    if (found === undefined || found instanceof SqlError) return found;
    return { ...found, testCase, setup, lines: lines.slice(0, lines.indexOf(found.line) + 1) };
  } catch (error) {
    if (error instanceof SqlError && /^(?:CREATE TABLE|INSERT|DELETE) /.test(error.statement)) return error;
    throw error;
  }
}

/** Describes a finding, with a schedule that passes on a correct server, and fails in its last line on this one. */
export function describeFinding(finding: Finding, side: ComparedServer & WatchedSide): Omit<OrderGroup, 'orders'> {
  const { testCase, setup, lines, line: last, reference, expected, check } = finding;
  const textOf = ({ session, sql }: Executed): string => `${session}: ${sql}`;
  const isUnordered = reference !== undefined && hasOpenOrder(reference) && !testCase.isSorted;
  const schedule = [
    ...headOf({ title: `${rules[check]}. ${testCase.title}`, setup, lines }, side),
    ...lines.slice(0, -1).map((line) => {
      const hasExpectation = line === reference || line.role === 'write';
      return hasExpectation ? `${textOf(line)} => ${expectationOf(line.outcome)}` : textOf(line);
    }),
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
