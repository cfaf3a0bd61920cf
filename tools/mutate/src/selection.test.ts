import { expect, test } from 'vitest';
import { listMutants } from './mutants.js';
import { changedLines, everyLine, isMutable, isOnLines, isTestFile, linesSelectedBy, sample } from './selection.js';

test('a diff yields the new lines of changed, renamed and added files, and nothing for deletions', () => {
  const diff = [
    [
      'diff --git a.ts a.ts',
      '--- a.ts',
      '+++ a.ts',
      '@@ -1 +1 @@',
      '-x',
      '+++ y',
      '@@ -4,2 +3,0 @@',
      '@@ -9,0 +8,3 @@ f',
    ],
    ['diff --git gone.ts gone.ts', '--- gone.ts', '+++ /dev/null', '@@ -1,2 +0,0 @@'],
    ['diff --git old.ts moved.ts', 'rename from old.ts', 'rename to moved.ts'],
    ['diff --git b c.ts b c.ts', '--- /dev/null', '+++ b c.ts\t', '@@ -0,0 +1,2 @@'],
  ];
  const changes = Array.from(changedLines(diff.flat().join('\n')), ([file, ranges]) => `${file}: ${ranges.join(' ')}`);
  expect(changes).toEqual(['a.ts: 1,1 8,10', 'b c.ts: 1,2']);
});

test.each([
  ['packages/ab', [everyLine]],
  ['./packages/ab/', [everyLine]],
  ['packages/a', []],
  ['packages/{ab,c}/src', [everyLine]],
  ['packages/*/src/x*.ts', [everyLine]],
  ['packages/*/src/y*.ts', []],
  ['packages/ab/src/x.ts:7', [[7, 7]]],
  ['packages/ab/src/x.ts:7-9', [[7, 9]]],
])('the filter %s', (filter, lines) => {
  expect(linesSelectedBy(filter, 'packages/ab/src/x.ts')).toEqual(lines);
});

test.each([
  ['packages/a/src/cli/main.ts', true, false],
  ['packages/a/src/gen/x.ts', false, false],
  ['packages/a/src/x.test.ts', false, true],
  ['packages/a/test/world.ts', false, false],
  ['e2e/x/y.test.ts', false, true],
  ['e2e/x/y.soak.test.ts', false, true],
])('the role of %s', (file, mutable, isTest) => {
  expect([isMutable(file), isTestFile(file)]).toEqual([mutable, isTest]);
});

test('a line selects the expressions that span it, and only the block that starts on it', async () => {
  const mutants = await listMutants('a.ts', "function f(a: number) {\n  return a +\n    g('text');\n}\n");
  const on = (line: number): string[] =>
    mutants.filter((mutant) => isOnLines(mutant, [[line, line]])).map(({ original }) => original);
  const sum = "a +\n    g('text')";
  expect([1, 2, 3, 4].map(on)).toEqual([[`{\n  return ${sum};\n}`], [sum], [sum], []]);
});

test('a sample depends on the seed, and not on line numbers', async () => {
  const code = 'f(a + b);\n'.repeat(50);
  const [mutants, shifted] = [await listMutants('a.ts', code), await listMutants('a.ts', `\n${code}`)];
  const lines = (from: typeof mutants, seed: number): number[] =>
    sample(from, seed, 5).map(({ location }) => location.start.line);
  expect(lines(mutants, 1)).toHaveLength(5);
  expect(lines(mutants, 1)).not.toEqual(lines(mutants, 2));
  expect(lines(shifted, 1)).toEqual(lines(mutants, 1).map((line) => line + 1));
  expect(sample(mutants, 1, 51)).toEqual(mutants);
});
