import { fileURLToPath } from 'node:url';
import { currentNamespaces, unshareCommand } from '../etcd/surroundings/namespaces.js';
import { summary } from '../runner/peer-result.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { outputOf } from '../runner/run-cases.js';

const namesProcess = fileURLToPath(new URL('names-process.ts', import.meta.url));

/** Compares both clients with `net.connect` under faults of DNS, in a process with private namespaces. */
export async function runNames(): Promise<PeerResult> {
  const [program, ...args] = [...(await unshareCommand()), process.execPath, ...process.execArgv, namesProcess];
  const output = await outputOf(program, [...args, JSON.stringify(currentNamespaces())]);
  return summary({ name: 'names', about: '' }, '-', JSON.parse(/^\[\{"id".*/m.exec(output)![0]) as Verdict[]);
}
