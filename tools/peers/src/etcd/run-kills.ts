import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { PeerResult } from '../runner/peer-result.js';
import { Porcupine } from '../porcupine/porcupine.js';
import type { JudgedHistory } from '../porcupine/porcupine.js';
import { engineNames, ourProgram } from './our-program.js';

const killCounts = { short: 6, long: 25 } as const;
const program = fileURLToPath(new URL('../../../../e2e/etcd/kill/main.ts', import.meta.url));

interface KillRun {
  readonly ok: boolean;
  readonly operations: number;
  readonly changes?: number;
  readonly error?: string;
  readonly history?: JudgedHistory;
}

/**
 * On each engine, kills and restarts members of a three-member cluster under 32 writers, watches and leases. No
 * acknowledged write may be lost, and no response may reflect an older state than an earlier response. No watch may
 * miss or repeat a change, and no lease may expire early.
 */
export async function runKills(length: 'short' | 'long'): Promise<PeerResult> {
  const kills = killCounts[length];
  const failed: { id: string; detail: string }[] = [];
  const notes: string[] = [];
  const porcupine = new Porcupine();
  for (const engine of engineNames) {
    const result = await killMembers(engine, kills);
    notes.push(`${engine}: ${kills} kills, ${result.operations} operations, ${result.changes ?? 0} changes`);
    if (!result.ok) failed.push({ id: `kill/${engine}`, detail: result.error ?? '' });
    // The driver has already checked the history by the order of its revisions. This is an independent check.
    const judgement = result.history === undefined ? 'ok' : await porcupine.judge(result.history);
    if (judgement !== 'ok') failed.push({ id: `linearizable/${engine}`, detail: `porcupine says ${judgement}` });
  }
  porcupine.close();
  return {
    name: 'etcd-kill',
    about: '',
    version: '-',
    cases: kills * engineNames.length,
    passed: failed.length === 0 ? kills * engineNames.length : 0,
    failed,
    skipped: new Map(),
    notes,
    seconds: 0,
  };
}

async function killMembers(engine: (typeof engineNames)[number], kills: number): Promise<KillRun> {
  const conditions = process.env['PEERS_FROM_SOURCE'] === '1' ? ['--conditions=source'] : [];
  const args = [...conditions, '--import', 'tsx', program, String(kills), ...ourProgram(engine).command];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const output: Buffer[] = [];
  for await (const chunk of child.stdout) output.push(chunk as Buffer);
  return JSON.parse(Buffer.concat(output).toString()) as KillRun;
}
