import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { blockTimeoutMs } from './run-block.js';

test(
  'a found bug fails the command, which prints the minimal faults and the replay command',
  { timeout: blockTimeoutMs },
  async () => {
    const { code, output } = await simulate('--seed', '1', '--bug', 'stale-region-reads');
    expect(output).toContain('not linearizable');
    expect(output).toContain('replay: npm run simulate -- --seed 1 --bug stale-region-reads');
    expect(output).toMatch(/faults needed to reproduce the failure: \d\n {2}\d+ at \d+ ms: "[a-z-]+ for/);
    expect(output).toMatch(
      /replay with only these faults: npm run simulate -- --seed 1 --only [\d,]+ --bug stale-region-reads/,
    );
    expect(code).toBe(1);
  },
);

function simulate(...args: readonly string[]): Promise<{ readonly code: number | null; readonly output: string }> {
  const root = fileURLToPath(new URL('../../..', import.meta.url));
  const conditions = process.env['TEST_BUILT_PACKAGES'] === '1' ? [] : ['--conditions=source'];
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, [...conditions, '--import', 'tsx', 'e2e/simulation/main.ts', ...args], {
      cwd: root,
    });
    let output = '';
    child.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()));
    child.stderr.on('data', (chunk: Buffer) => (output += chunk.toString()));
    child.once('error', reject);
    child.once('close', (code) => resolve({ code, output }));
  });
}
