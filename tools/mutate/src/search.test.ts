import { expect, test } from 'vitest';
import type { TestEvent } from './plan.js';
import { formatReport } from './report.js';
import { noMutant, Search } from './search.js';
import type { Outcome, Run } from './search.js';

interface FakeTest {
  readonly id: string;
  readonly ms?: number;
  readonly hits?: readonly string[];
  /** How the test ends under a mutant, under `noMutant`, or while `coverage` is recorded. */
  readonly ends?: Readonly<Record<string, 'fail' | 'crash' | 'hang'>>;
}

interface Setup {
  readonly files: Readonly<Record<string, readonly FakeTest[]>>;
  /** The events of the first file before it has loaded, and before its first test. */
  readonly onLoad?: readonly string[];
  readonly inHook?: readonly string[];
  /** The number of runs after which the time is up. */
  readonly maxRuns?: number;
}

const [own, ownToo, far] = ['packages/a/x.test.ts', 'packages/a/y.test.ts', 'e2e/z.test.ts'] as const;
const hit = (mutant: string): TestEvent => ({ kind: 'hit', mutant });

function imitate({ files, onLoad = [], inHook = [] }: Setup, run: Run): Omit<Outcome, 'ms'> {
  const events: TestEvent[] = [];
  for (const { file, tests } of run.files) {
    const hitsOfFile = (mutants: readonly string[]): TestEvent[] => (file === own ? mutants.map(hit) : []);
    events.push({ kind: 'file', file }, ...hitsOfFile(onLoad), { kind: 'loaded' }, ...hitsOfFile(inHook));
    for (const { id, ms = 1, hits = [], ends } of files[file]!) {
      if (tests?.includes(id) === false) continue;
      const end = ends?.[run.mutant ?? 'coverage'];
      events.push({ kind: 'test', id }, ...hits.map(hit));
      if (end === 'crash' || end === 'hang') return { end: end === 'hang' ? 'hung' : 'failed', events };
      events.push({ kind: 'result', id, name: id, ms, state: end ?? 'pass' });
      if (end === 'fail' && run.mutant !== undefined) return { end: 'failed', events };
    }
    events.push({ kind: 'file-end', hasFailed: false });
  }
  return { end: 'passed', events };
}

async function search(ids: string, setup: Setup) {
  const location = { start: { line: 0, column: 4 }, end: { line: 0, column: 9 } };
  const mutant = { file: 'packages/a/a.ts', location, mutator: '', original: 'a <\n  b', replacement: 'a <= b' };
  const stop = new AbortController();
  const runs: string[] = [];
  const result = await new Search(
    ids.split(' ').map((id) => ({ ...mutant, id })),
    {
      async run(run) {
        runs.push(`${run.mutant ?? 'coverage'}: ${run.files.flatMap(({ file, tests }) => tests ?? file).join(' ')}`);
        if (runs.length === setup.maxRuns) stop.abort();
        return { ...imitate(setup, run), ms: 1000 };
      },
      testFilesOf: () => Object.keys(setup.files),
      progress: () => undefined,
      signal: stop.signal,
    },
  ).complete();
  return { ...result, runs, verdicts: result.findings.map(({ verdict }) => verdict) };
}

test('the cheapest covering tests run first, and other packages run only for uncaught mutants', async () => {
  const tests: FakeTest[] = [
    { id: 'slow', ms: 5000, hits: ['m', 'n'], ends: { n: 'fail' } },
    { id: 'quick', hits: ['m', 'n'], ends: { m: 'fail' } },
    { id: 'unrelated' },
  ];
  const { runs, verdicts } = await search('m n', { files: { [far]: [{ id: 'far', hits: ['m'] }], [own]: tests } });
  expect(runs).toEqual([`coverage: ${own}`, 'm: quick', 'none: quick', 'n: quick', 'n: slow', 'none: slow']);
  expect(verdicts).toEqual(['caught', 'caught']);
});

test('a hang or a crash in any package catches a mutant, and the search continues', async () => {
  const hits = ['hangs', 'crashes', 'survives'];
  const files: Setup['files'] = {
    [own]: [{ id: 'own', hits }],
    [far]: [{ id: 'far', hits, ends: { hangs: 'hang', crashes: 'crash' } }],
  };
  const { verdicts } = await search('hangs crashes survives unreached', { files });
  expect(verdicts).toEqual(['caught', 'caught', 'survived', 'not covered']);
});

test('a test that fails without a mutant catches nothing', async () => {
  const files: Setup['files'] = {
    [own]: [
      { id: 'broken', hits: ['m'], ends: { coverage: 'fail', m: 'fail' } },
      { id: 'dependent', hits: ['m'], ends: { [noMutant]: 'fail', m: 'fail' } },
    ],
    [ownToo]: [{ id: 'crashing', hits: ['m'], ends: { coverage: 'crash' } }],
    'packages/a/z.test.ts': [{ id: 'sound', hits: ['m'] }],
  };
  const { unreliable, findings } = await search('m', { files });
  expect(unreliable).toEqual([`${own} > broken`, ownToo, `${own} > dependent`]);
  expect(findings).toMatchObject([{ verdict: 'survived', passed: 1 }]);
});

test("a hook's code is covered by its file, and code that runs at load time by its package", async () => {
  const files = { [own]: [{ id: 'x' }], [ownToo]: [{ id: 'y' }], [far]: [{ id: 'z' }] };
  const { runs } = await search('hook load', { files, onLoad: ['load'], inHook: ['hook'] });
  expect(runs.filter((run) => !run.startsWith('coverage'))).toEqual(['hook: x', 'load: x y']);
});

test('when the time is up, no mutant with tests left is reported as a survivor or as not covered', async () => {
  const files = { [own]: [{ id: 'own', hits: ['m', 'n'] }], [far]: [{ id: 'far' }] };
  expect(formatReport(await search('m n unreached', { files, maxRuns: 2 })).split('\n')).toEqual([
    'Survived so far, with tests left when the run ended:',
    '  packages/a/a.ts:1:5 (tests passed: 1)',
    '    - a < b',
    '    + a <= b',
    '',
    '3 mutants: 0 caught, 0 survived, 0 not covered, 1 unfinished, 2 not tried',
    'Coverage of 1 test files took 1.0 s, and the mutants 1.0 s',
    '',
  ]);
});
