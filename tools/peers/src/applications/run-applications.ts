import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { summary, verdictOf } from '../runner/peer-result.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { installNode } from '../runner/toolchains.js';

const program = fileURLToPath(new URL('../../../../e2e/applications/main.ts', import.meta.url));

interface Report {
  readonly name: string;
  readonly failure?: string;
  readonly replay?: string;
}

/** The corrected applications and the manual's recipes must pass 1,000 seeds. */
export async function runCorrectedApplications(): Promise<PeerResult> {
  const reports = await simulate(process.execPath, '--seeds=1000');
  const verdicts = reports.map(({ name, failure }) => verdictOf(name, failure));
  return summary({ name: 'simulated-seeds', about: '' }, '-', verdicts);
}

/** Each application's bug must be found, and its replays on Node 20 and 26 must print the same story. */
export async function runReplays(): Promise<PeerResult> {
  const nodes = [installNode(20), installNode(26)];
  const verdicts: Verdict[] = [];
  for (const report of await simulate(process.execPath, '--buggy')) {
    verdicts.push(verdictOf(report.name, await replayProblem(report, nodes)));
  }
  return summary({ name: 'simulated-replays', about: '' }, '-', verdicts);
}

async function replayProblem(found: Report, nodes: readonly string[]): Promise<string | undefined> {
  if (found.replay === undefined) return found.failure ?? 'the bug was not found';
  const stories = new Set<string>();
  for (const node of nodes) {
    const [replayed] = await simulate(node, '--buggy', `--replay=${found.replay}`, found.name);
    stories.add(storyOf(replayed).join('\n'));
  }
  // A search abridges its story, and a replay does not.
  const [story = ''] = stories;
  const isSame = stories.size === 1 && story !== '' && storyOf(found).every((line) => story.includes(line));
  return isSame ? undefined : ['the replays differ', found.failure, ...stories].join('\n\n');
}

/** Returns the lines that have a time. The wording of an assertion depends on Node's version. */
function storyOf(report: Report | undefined): string[] {
  return report?.failure?.match(/^ *\d+\.\d{3} s .*$/gm) ?? [];
}

async function simulate(node: string, ...args: string[]): Promise<Report[]> {
  const { stdout } = await promisify(execFile)(node, ['--import', 'tsx', program, ...args]);
  const lines = stdout.trim().split('\n');
  return lines.map((line) => JSON.parse(line) as Report);
}
