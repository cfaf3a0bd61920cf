import { fileURLToPath } from 'node:url';
import { summary } from '../../runner/peer-result.js';
import type { PeerResult, Verdict } from '../../runner/peer-result.js';
import { outputOf } from '../../runner/run-cases.js';
import { currentNamespaces, unshareCommand } from './namespaces.js';

const caseProcess = fileURLToPath(new URL('case-process.ts', import.meta.url));

/**
 * Runs both servers with their manifests' settings under faults of the operating system. The cases of each server run
 * in a child process, which has private namespaces if the machine allows that.
 */
export async function runSurroundings(length: 'short' | 'long'): Promise<PeerResult> {
  const node = [...(await unshareCommand()), process.execPath, ...process.execArgv];
  const run = async (subject: readonly string[]): Promise<Verdict[]> => {
    const [program, ...args] = [...node, caseProcess, JSON.stringify(currentNamespaces()), ...subject];
    const output = await outputOf(program!, args);
    return JSON.parse(/^\[\{"id".*|^\[\]$/m.exec(output)![0]) as Verdict[];
  };
  const verdicts = (await Promise.all([run(['etcd-raft']), run(['etcd-tikv'])])).flat();
  if (length === 'long') verdicts.push(...(await run(['etcd-raft', 'memory'])));
  return summary({ name: 'etcd-surroundings', about: '' }, '-', verdicts);
}
