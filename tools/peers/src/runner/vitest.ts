import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { endGroup } from './end-group.js';
import type { Verdict } from './peer-result.js';
import { peersFolder } from './toolchains.js';

const root = join(peersFolder, '../..');

/** The parts of vitest's JSON report that are read here. */
interface Report {
  readonly testResults: readonly {
    readonly name: string;
    /** Why the file failed outside its tests, for example while loading. */
    readonly message: string;
    readonly assertionResults: readonly {
      readonly fullName: string;
      readonly status: string;
      /** The report omits the note of a skip, so tests put their reason here. */
      readonly meta?: { readonly skipReason?: string };
      readonly failureMessages: readonly string[];
    }[];
  }[];
}

/** Where tests run: the command line that starts Node, and the root of a checkout. */
interface Workspace {
  readonly node: readonly [string, ...string[]];
  readonly folder: string;
}

/** Runs `vitest run`, by default in this checkout, and returns one verdict per test. A run without tests is a failure. */
export async function runVitest(
  args: readonly string[],
  env: Readonly<Record<string, string>>,
  { node: [program, ...nodeArgs], folder: cwd }: Workspace = { node: [process.execPath], folder: root },
): Promise<Verdict[]> {
  const folder = mkdtempSync(join(tmpdir(), 'peers-vitest-'));
  const file = join(folder, 'report.json');
  const vitest = join(cwd, 'node_modules/vitest/vitest.mjs');
  const child = spawn(program, [...nodeArgs, vitest, 'run', ...args, '--reporter=json', `--outputFile=${file}`], {
    cwd,
    env: { ...process.env, ...env },
    stdio: ['ignore', 'ignore', 'inherit'],
    detached: true,
  });
  try {
    const [exitCode] = (await once(child, 'close')) as [number | null];
    const verdicts = verdictsOf(JSON.parse(readFileSync(file, 'utf8')) as Report);
    if (verdicts.length === 0) return [{ id: 'vitest', outcome: 'failed', detail: 'no test ran' }];
    if (exitCode !== 0 && verdicts.every(({ outcome }) => outcome !== 'failed'))
      verdicts.push({ id: 'vitest', outcome: 'failed', detail: `exited with ${exitCode} although no test failed` });
    return verdicts;
  } finally {
    endGroup(child);
    rmSync(folder, { recursive: true, force: true });
  }
}

function verdictsOf({ testResults }: Report): Verdict[] {
  return testResults.flatMap(({ name, message, assertionResults }): Verdict[] => {
    const path = relative(root, name);
    const tests = assertionResults.map(({ fullName: id, status, meta, failureMessages }): Verdict => {
      if (status === 'passed') return { id, outcome: 'passed' };
      if (status === 'skipped')
        return { id, outcome: 'skipped', reason: meta?.skipReason ?? `${path} gives the reason` };
      return { id, outcome: 'failed', detail: failureMessages.join('\n').slice(0, 500) || status };
    });
    return message === '' ? tests : [...tests, { id: path, outcome: 'failed', detail: message.slice(0, 500) }];
  });
}
