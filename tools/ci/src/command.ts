import { parseArgs } from 'node:util';
import { named } from './part.js';
import type { Part } from './part.js';
import { runParts } from './run-parts.js';
import type { Counts } from './run-parts.js';
import { summarize } from './summary.js';

export interface Tier {
  readonly parts: readonly Part[];
  /** Whether a skipped part fails the run. */
  readonly isStrict: boolean;
}

/** Runs the parts of `tier` that `args` select, and prints the summary. Returns the totals, unless it only listed the parts. */
export async function runTier(
  tier: Tier,
  args: readonly string[],
  surroundings: { readonly root: string; readonly env: NodeJS.ProcessEnv; readonly print: (line: string) => void },
): Promise<Counts | undefined> {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: { waive: { type: 'string', multiple: true, default: [] }, list: { type: 'boolean' } },
  });
  const chosen = positionals.flatMap((pattern) => named(tier.parts, pattern));
  const parts = tier.parts.filter((part) => positionals.length === 0 || chosen.includes(part));
  const waivers = new Map(values.waive.flatMap((waiver) => readWaiver(tier.parts, waiver)));
  if (values.list === true) {
    for (const { name, command } of parts) surroundings.print(`${name.padEnd(24)}${command}`);
    return undefined;
  }
  const { lines, totals } = summarize(
    await runParts(parts, { ...surroundings, tier: tier.parts, waivers }),
    tier.isStrict,
  );
  for (const line of ['', ...lines]) surroundings.print(line);
  return totals;
}

function readWaiver(parts: readonly Part[], waiver: string): [name: string, reason: string][] {
  const [, pattern, reason] = /^([^=]+)=(.+)$/.exec(waiver) ?? [];
  if (pattern === undefined || reason === undefined) throw new Error(`--waive takes NAME=REASON, not "${waiver}"`);
  return named(parts, pattern).map(({ name }) => [name, reason]);
}
