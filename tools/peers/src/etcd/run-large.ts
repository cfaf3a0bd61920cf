import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { PeerResult } from '../runner/peer-result.js';
import { ourProgram } from './our-program.js';

const program = fileURLToPath(new URL('../../../../e2e/etcd/large/main.ts', import.meta.url));
const sizes = { short: { mebibytes: 512, keys: 100_000 }, long: { mebibytes: 2_048, keys: 1_000_000 } };

/**
 * Checks two things. A member with a small heap serves more data than fits in it, also after it was killed. Three
 * members compact, defragment, snapshot and hash many keys without losing their leader.
 */
export async function runLarge(length: 'short' | 'long'): Promise<PeerResult> {
  const { mebibytes, keys } = sizes[length];
  const conditions = process.env['PEERS_FROM_SOURCE'] === '1' ? ['--conditions=source'] : [];
  const args = [...conditions, '--import', 'tsx', program, String(mebibytes), String(keys), ...ourProgram().command];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const failed: { id: string; detail: string }[] = [];
  const notes: string[] = [];
  let cases = 0;
  for await (const line of createInterface({ input: child.stdout })) {
    const outcome = JSON.parse(line) as { readonly id: string; readonly notes: string[]; readonly failure?: string };
    cases += 1;
    notes.push(...outcome.notes);
    if (outcome.failure !== undefined) failed.push({ id: outcome.id, detail: outcome.failure });
  }
  if (cases === 0) failed.push({ id: 'start', detail: 'the program printed nothing' });
  const passed = cases - failed.length;
  return {
    name: 'etcd-large',
    about: '',
    version: '-',
    cases,
    passed,
    failed,
    skipped: new Map(),
    notes,
    seconds: 0,
  };
}
