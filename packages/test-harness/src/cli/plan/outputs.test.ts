import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { planOutputs } from './outputs.js';

const folder = mkdtempSync(join(tmpdir(), 'harness-outputs-'));
afterAll(() => rmSync(folder, { recursive: true }));

test('planning creates the directories of output files, but not the files', () => {
  const [json, report] = [join(folder, 'result.json'), join(folder, 'deep', 'report.html')];
  expect(planOutputs({ 'output.json': json, 'output.report': report })).toEqual({ json, report });
  expect(existsSync(join(folder, 'deep'))).toBe(true);
  expect(existsSync(report)).toBe(false);
});

test('a file that cannot be written is rejected with its flag', () => {
  const file = join(folder, 'file');
  writeFileSync(file, '');
  expect(() => planOutputs({ 'output.json': folder })).toThrow(`--json: ${folder} cannot be written: it is`);
  expect(() => planOutputs({ 'output.report': join(file, 'r.html') })).toThrow(
    /^--report: .*file.r\.html cannot be written: E/,
  );
});
