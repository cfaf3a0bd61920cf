import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { commands } from '../../src/cli/commands/commands.js';
import type { CliIo } from '../../src/cli/io.js';
import { parseCommandLine } from '../../src/cli/parse/parse-command-line.js';
import { planCommand } from '../../src/cli/plan/plan-command.js';
import type { ClusterWorkloadsPlan } from '../../src/cli/plan/plan.js';

/** Parses and plans `demo` with these flags, without executing it. */
export async function planDemo(flags: string, environment: CliIo['environment'] = {}): Promise<ClusterWorkloadsPlan> {
  // The default report would create ./reports.
  const folder = mkdtempSync(join(tmpdir(), 'harness-plan-'));
  const args = ['demo', '--report', join(folder, 'r.html'), ...flags.split(' ').filter((word) => word !== '')];
  const { signal } = new AbortController();
  try {
    const command = await parseCommandLine(args, commands, { environment, version: '' });
    if (command.kind !== 'command') throw new Error(command.text);
    const plan = await planCommand(command, { print() {}, printStatus() {}, environment, signal, interactive: false });
    if (plan.kind !== 'cluster-workloads') throw new Error(plan.kind);
    return plan;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
