import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { OrdersResult } from '@tikv-client/sql-test';

/** The harness's package folder, which is also its working directory. */
export const harnessFolder = fileURLToPath(new URL('../../../../packages/test-harness', import.meta.url));

export interface HarnessResult {
  readonly title: string;
  readonly outcome: string;
  readonly reason?: string;
  readonly orders?: OrdersResult;
  readonly failure?: { readonly kind: string; readonly message: string };
}

/** Runs the harness with these arguments, and returns each test's result. */
export function runHarness(words: readonly string[]): readonly HarnessResult[] {
  const folder = mkdtempSync(join(tmpdir(), 'peers-harness-'));
  const json = join(folder, 'result.json');
  try {
    const program = ['dist/cli/main.js', ...words, '--json', json];
    const { stderr } = spawnSync(process.execPath, program, { cwd: harnessFolder, encoding: 'utf8' });
    try {
      return (JSON.parse(readFileSync(json, 'utf8')) as { readonly tests: readonly HarnessResult[] }).tests;
    } catch (cause) {
      throw new Error(`the program wrote no result: ${stderr.slice(-800)}`, { cause });
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
}
