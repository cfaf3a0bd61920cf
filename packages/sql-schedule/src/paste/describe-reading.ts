import { implicitCollation } from '../sandbox/collation.js';
import { describeExpectations } from '../syntax/expectation.js';
import type { Schedule } from '../syntax/parse-schedule.js';
import { describeReported } from './describe-reported.js';
import { isSession } from './model.js';
import type { Reading } from './model.js';

/** Formats a dry run: the statements in execution order, and a pasted report's ignored lines and warnings. */
export function describeReading(schedule: Schedule, reading: Reading | undefined): string[] {
  const { collation = implicitCollation } = schedule;
  const steps = reading?.steps.filter(({ session }) => isSession(session)) ?? [];
  const describe = ({ number, text, variants }: Omit<Schedule['setup'][number], 'sql'>): string => {
    const expected = variants.find(({ when }) => when.length === 0)?.expected;
    return at(number, expected === undefined ? text : `${text} => ${describeExpectations(expected)}`);
  };
  const order = schedule.lines.flatMap((line, place) => [
    describe(line),
    ...(steps[place]?.reported ?? []).map(
      (one) =>
        `${' '.repeat(17)}reported on line ${one.line}: ${describeReported(one)}${one.isLone === true ? ' (shown without a statement)' : ''}`,
    ),
  ]);
  return [
    `Sessions: ${[...new Set(schedule.lines.map(({ session }) => session))].join(', ')}`,
    `Collation: ${collation === 'default' ? "the server's default" : collation}`,
    ...part('Setup', schedule.setup.map(describe)),
    ...part('Order', order),
    ...part('Checks', [...schedule.always, ...schedule.finally, ...schedule.exactlyOne].map(describe)),
    ...part('Ignored', reading?.ignored.map(({ line, until, reason }) => at(line, reason, until)) ?? []),
    ...(reading === undefined ? [] : [...describeUnused(reading), ...describeWarnings(reading)]),
  ];
}

/** The lines between a pasted report's first and last step that were not used, under a title. Empty if there are none. */
export function describeUnused({ unused }: Reading): string[] {
  return part(
    'Lines between the steps that were not used',
    unused.map(({ line, until, reason }) => at(line, reason, until)),
  );
}

/** The doubts about how a pasted report was read, under a title. Empty if there are none. */
export function describeWarnings({ warnings }: Reading): string[] {
  return part(
    'Warnings',
    warnings.map(({ line, text }) => at(line, text)),
  );
}

function part(title: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [`${title}:`, ...lines];
}

function at(line: number, text: string, until = line): string {
  return `  ${(until > line ? `lines ${line}-${until}` : `line ${line}`).padEnd(12)} ${text}`;
}
