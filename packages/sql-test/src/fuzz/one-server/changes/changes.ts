import { describeHold } from '@tikv-client/sql-schedule/internal';
import type { CaseKind } from '../case-kind.js';
import type { Executed } from '../checks.js';
import { baseColumns } from './change-case.js';
import type { ChangeCase, ChangeStep } from './change-case.js';
import { changeScriptOf, previousSession } from './change-script.js';
import { checkChanges } from './check-changes.js';

/** Schema changes, with reads and writes in each of their states. A run takes seconds, so shrinking tries large cuts first. */
export const changes: CaseKind<ChangeCase> = {
  isPaced: true,

  programOf(testCase, product) {
    const script = changeScriptOf(testCase, product);
    return { ...script, check: (lines) => checkChanges(script, lines) };
  },

  async trim(shrinker) {
    const { lines, line: last } = shrinker.smallest;
    const ran = new Set(lines.map(({ step }) => step));
    const { steps, alterations } = shrinker.case;
    const needed = steps.filter((step) => step === last.step || (ran.has(step) && !isCheck(step)));
    const number = steps.find((step) => step === last.step)?.change ?? lines.filter(isEnd).length - Number(isEnd(last));
    const started = alterations.filter(({ change }) => change <= number);
    if (!(await shrinker.try({ steps: needed, alterations: started })))
      await shrinker.try({ steps: steps.filter((step) => ran.has(step)), alterations: started });
    await shrinker.try({ steps: shrinker.case.steps.filter((step) => step === last.step || step.kind === 'cancel') });
    await shrinker.shrinkList('alterations');
  },

  async shrink(shrinker) {
    for (let before: ChangeCase | undefined; before !== shrinker.case;) {
      for (const list of ['steps', 'parts', 'rows'] as const) await shrinker.shrinkList(list);
      for (const at of shrinker.case.steps.keys())
        for (const simplify of simplifications) {
          const { steps } = shrinker.case;
          const simpler = simplify(steps[at]!);
          if (simpler !== undefined) await shrinker.try({ steps: steps.with(at, simpler) });
        }
      before = shrinker.case;
      for (const list of ['alterations', 'features'] as const) await shrinker.shrinkList(list);
    }
    await shrinker.try({ isReadCommitted: false });
    await shrinker.try({ alterations: shrinker.case.alterations.map((one) => ({ ...one, isFirst: false })) });
  },

  present: nameStates,
};

const isCheck = ({ kind }: ChangeStep): boolean => kind === 'read' || kind === 'definition' || kind === 'table-check';
const isEnd = ({ role }: Executed): boolean => role === 'change';

const simplifications: readonly ((step: ChangeStep) => ChangeStep | undefined)[] = [
  (step) => (step.isPrevious === true ? { ...step, isPrevious: false } : undefined),
  (step) => (step.kind === 'replace' || step.kind === 'upsert' ? { ...step, kind: 'insert' } : undefined),
  (step) =>
    step.kind === 'read' && step.path !== 'scan' ? { ...step, path: 'scan', columns: baseColumns } : undefined,
];

/** Replaces each series of `[hold]` lines with lines that name the state in which it ends. */
function nameStates(lines: readonly Executed[]): Executed[] {
  const stateOf = ({ outcome }: Executed): unknown => (outcome.ok ? outcome.result.rows[0]?.['state'] : undefined);
  return lines.flatMap((line, at) => {
    if (line.role !== 'hold') return line;
    if (lines[at + 1]?.role === 'hold') return [];
    const series = lines.slice(lines.slice(0, at).findLastIndex(({ role }) => role !== 'hold') + 1, at + 1);
    const state = stateOf(line);
    if (typeof state !== 'string') return series;
    const statement = series[0]!.sql.replace(/^\[.*?\]/, '');
    return series
      .filter((one) => stateOf(one) === state)
      .map((one, place) => {
        const previous = one.sql.includes(`${previousSession} on`) ? [previousSession] : [];
        return { ...one, sql: `${describeHold(state, previous)}${place === 0 ? statement : ''}` };
      });
  });
}
