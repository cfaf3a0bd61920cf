import type { CaseKind, Shrinking } from './case-kind.js';
import { checkRun } from './checks.js';
import { scriptOf } from './script.js';
import type { Step, TestCase } from './test-case.js';

/** Transactions of one writer and one reader, on tables that do not change. */
export const transactions: CaseKind<TestCase> = {
  isPaced: false,

  programOf: (testCase, product) => ({ ...scriptOf(testCase, product), check: checkRun }),

  async trim(shrinker) {
    const { steps } = shrinker.case;
    const { step } = shrinker.smallest.line;
    const upToViolation = steps.slice(0, steps.findIndex((one) => one === step) + 1);
    const withoutReads = upToViolation.filter((one) => one.kind !== 'read' || one === step);
    const hasReplay = shrinker.smallest.check === 'replay';
    if (!(await shrinker.try({ steps: withoutReads, hasReplay })))
      await shrinker.try({ steps: upToViolation, hasReplay });
  },

  async shrink(shrinker) {
    for (let before: TestCase | undefined; before !== shrinker.case;) {
      before = shrinker.case;
      for (const list of ['steps', 'indexes', 'rows'] as const) await shrinker.shrinkList(list);
      for (const at of shrinker.case.steps.keys()) await simplifyStep(shrinker, at);
      for (const list of ['columns', 'features'] as const) await shrinker.shrinkList(list);
    }
    await shrinker.try({ hasReplay: false });
    await shrinker.try({ level: undefined });
  },
};

async function simplifyStep(shrinker: Shrinking<TestCase>, at: number): Promise<void> {
  const { steps } = shrinker.case;
  for (const simpler of simplerForms(steps[at]!))
    if (await shrinker.try({ steps: steps.with(at, simpler) })) return simplifyStep(shrinker, at);
}

/** Yields steps that are strictly simpler than this one. */
function* simplerForms(step: Step): Generator<Step> {
  if (step.kind === 'insert' || step.kind === 'update')
    yield { kind: 'delete', table: step.table, where: [], joins: false };
  if ('where' in step) for (const where of withoutOne(step.where)) yield { ...step, where };
  if (step.kind === 'update' && step.change !== undefined) yield { ...step, change: undefined };
  if (step.kind === 'insert') {
    if (step.onDuplicate !== 'fail') yield { ...step, onDuplicate: 'fail' };
    if (step.rows.length > 1) for (const rows of withoutOne(step.rows)) yield { ...step, rows };
  }
  if (step.kind === 'read') {
    if (step.shape !== 'rows') yield { ...step, shape: 'rows' };
    if (step.session === 'reader') yield { ...step, session: 'writer' };
  }
}

function withoutOne<Item>(items: readonly Item[]): Item[][] {
  return items.map((_, at) => items.toSpliced(at, 1));
}
