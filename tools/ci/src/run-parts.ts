import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fingerprints } from './fingerprints.js';
import type { Part } from './part.js';

/** The numbers of tests or cases. A part that prints no closing line counts as one. */
export type Counts = Readonly<Record<'passed' | 'failed' | 'skipped', number>>;

export interface Result extends Counts {
  readonly name: string;
  /** A part is `skipped` if all its cases were, and `cached` if it has passed with the same inputs. */
  readonly state: 'passed' | 'cached' | 'failed' | 'skipped' | 'waived';
  readonly seconds: number;
  /** The reason for a waiver. */
  readonly reason?: string;
}

interface Options {
  /** The whole tier. Parts that it separates never run together, even if the parts between them are not selected. */
  readonly tier: readonly Part[];
  readonly root: string;
  readonly env: NodeJS.ProcessEnv;
  /** The reasons for not running some parts, by name. */
  readonly waivers: ReadonlyMap<string, string>;
  readonly print: (line: string) => void;
}

/** Runs all parts, whatever fails, and returns their results in order. Passes are recorded in `reports/ci`. */
export async function runParts(
  parts: readonly Part[],
  { tier, root, env, waivers, print }: Options,
): Promise<Result[]> {
  const folder = join(root, 'reports/ci');
  mkdirSync(folder, { recursive: true });
  const inputs = fingerprints(root, parts, env);
  const results = new Map<Part, Result>();

  async function resultOf({ name, command }: Part): Promise<Result> {
    const record = join(folder, `${name}.${inputs.get(name)}.json`);
    if (existsSync(record)) return { ...(JSON.parse(readFileSync(record, 'utf8')) as Result), state: 'cached' };
    const reason = waivers.get(name);
    if (reason !== undefined) return { name, state: 'waived', reason, seconds: 0, passed: 0, failed: 0, skipped: 1 };
    print(`ci: ${name}: ${command}`);
    const result = { name, ...(await execute(command, root, env, join(folder, `${name}.txt`))) };
    print(`ci: ${name} ${result.state} in ${result.seconds} s`);
    if (result.state === 'passed') writeFileSync(record, JSON.stringify(result));
    return result;
  }

  for (const stage of stagesOf(tier).map((all) => all.filter((part) => parts.includes(part)))) {
    const lanes = [...new Set(stage.map(({ lane }) => lane))];
    await Promise.all(
      lanes.map(async (lane) => {
        for (const part of stage) if (part.lane === lane) results.set(part, await resultOf(part));
      }),
    );
  }
  return parts.map((part) => results.get(part)!);
}

/** Splits the parts wherever a part with a lane follows one without, or the reverse. */
function stagesOf(parts: readonly Part[]): Part[][] {
  const stages: Part[][] = [];
  for (const [at, part] of parts.entries()) {
    if (at === 0 || (part.lane === undefined) !== (parts[at - 1]!.lane === undefined)) stages.push([]);
    stages.at(-1)!.push(part);
  }
  return stages;
}

async function execute(
  command: string,
  cwd: string,
  env: NodeJS.ProcessEnv,
  lineFile: string,
): Promise<Omit<Result, 'name'>> {
  rmSync(lineFile, { force: true });
  const begin = performance.now();
  const child = spawn('sh', ['-c', command], {
    cwd,
    env: { ...env, CLOSING_LINE_FILE: lineFile },
    stdio: ['ignore', 'inherit', 'inherit'],
  });
  const [code] = await once(child, 'exit');
  const seconds = Math.round((performance.now() - begin) / 1000);
  const line = existsSync(lineFile) ? readFileSync(lineFile, 'utf8') : '';
  const counted = /^(\d+) passed, (\d+) failed, (\d+) skipped/.exec(line)?.slice(1).map(Number);
  const [passed = code === 0 ? 1 : 0, failed = 0, skipped = 0] = counted ?? [];
  if (code !== 0 || failed > 0) return { state: 'failed', seconds, passed, failed: Math.max(failed, 1), skipped };
  return { state: passed === 0 ? 'skipped' : 'passed', seconds, passed, failed, skipped };
}
