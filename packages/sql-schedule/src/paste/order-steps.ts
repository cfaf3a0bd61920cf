import { isSession } from './model.js';
import type { Note, Step } from './model.js';
import type { Reject } from './problems.js';
import { isPlainRead, isPreamble } from './sql-shape.js';

const needsNumber = 'other statements are ordered by step numbers; give this one a number too, as in -- step 4';

/** Puts the sessions' statements in the order of their step numbers. Without numbers, the order of the file holds. */
export function orderSteps(given: readonly Step[], reject: Reject): { steps: readonly Step[]; warnings: Note[] } {
  const steps = withBareNumbers(given.filter(({ session }) => isSession(session)));
  const numbered = steps.filter(({ step }) => step !== undefined);
  if (numbered.every((one, at) => at === 0 || numberOf(one) >= numberOf(numbered[at - 1])))
    return { steps: given, warnings: [] };
  if (!checkOneSequence(numbered, reject)) return { steps: given, warnings: [] };
  const warnings: Note[] = [];
  const sorted = numbered.toSorted((a, b) => numberOf(a) - numberOf(b));
  const predecessors = new Map(sorted.map((one, at) => [one, sorted[at - 1]]));
  const before = new Map<Step, Step[]>();
  const pending = new Map<string, Step[]>();
  const previous = new Map<string, Step>();
  for (const one of steps) {
    const waiting = pending.get(one.session) ?? [];
    pending.set(one.session, one.step === undefined ? waiting : []);
    if (one.step === undefined) {
      waiting.push(one);
      continue;
    }
    // The position of unnumbered statements is certain only if no other session has a step between the numbered
    // statements before and after them.
    const isCertain = predecessors.get(one) === previous.get(one.session);
    for (const unnumbered of isCertain ? [] : waiting) {
      if (!isPreamble(unnumbered.sql)) reject(unnumbered.line, needsNumber);
      warnings.push({ line: unnumbered.line, text: `has no step number, and runs directly before step ${one.step}` });
    }
    before.set(one, waiting);
    previous.set(one.session, one);
  }
  for (const [session, rest] of pending) {
    if (sorted.at(-1)?.session !== session) for (const { line } of rest) reject(line, needsNumber);
  }
  const ordered = [...sorted.flatMap((one) => [...(before.get(one) ?? []), one]), ...[...pending.values()].flat()];
  return { steps: [...given.filter(({ session }) => !isSession(session)), ...ordered], warnings };
}

function numberOf(one: Step | undefined): number {
  return one?.step ?? 0;
}

/**
 * Treats remarks such as `-- 3` and `-- (3)` as step numbers if they form the sequence 1, 2, 3, and so on. If every
 * statement with such a remark is a query, the numbers are taken as query results instead.
 */
function withBareNumbers(steps: readonly Step[]): readonly Step[] {
  if (steps.some(({ step }) => step !== undefined)) return steps;
  const read = steps.map((one): Step => {
    const digits = /^[([]?(\d+)[)\].]?$/.exec(one.remark)?.[1];
    return { ...one, step: digits === undefined ? undefined : Number(digits) };
  });
  const numbered = read.filter(({ step }) => step !== undefined);
  const isCount = numbered
    .map(numberOf)
    .toSorted((a, b) => a - b)
    .every((step, at) => step === at + 1);
  return isCount && !numbered.every(({ sql }) => isPlainRead(sql)) ? read : steps;
}

/** Whether the step numbers form one sequence. Rejects only the first conflict, because renumbering removes the others. */
function checkOneSequence(numbered: readonly Step[], reject: Reject): boolean {
  const owners = new Map<number, Step>();
  const latest = new Map<string, Step>();
  for (const one of numbered) {
    const other = owners.get(numberOf(one));
    const earlier = latest.get(one.session);
    const clash =
      other !== undefined && other.session !== one.session
        ? other
        : numberOf(earlier) > numberOf(one)
          ? earlier
          : undefined;
    if (clash !== undefined) {
      reject(
        one.line,
        `step ${one.step} conflicts with step ${clash.step} on line ${clash.line}; number the steps of all sessions in one sequence`,
      );
      return false;
    }
    owners.set(numberOf(one), one);
    latest.set(one.session, one);
  }
  return true;
}
