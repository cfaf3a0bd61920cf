import { SeededRandom } from '@tikv-client/runtime';
import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { PeerResult } from '../runner/peer-result.js';
import { difference, Porcupine } from './porcupine.js';
import type { JudgedHistory } from './porcupine.js';
import { historyKinds, randomHistory } from './random-history.js';

const generated = 1_000;
const simulatedCounts = { short: 6, long: 30 };
const simulation = fileURLToPath(new URL('../../../../e2e/simulation/main.ts', import.meta.url));

/** Checks that porcupine and `checkers` agree on random histories, and on histories from simulated etcd clusters. */
export async function runPorcupine(length: 'short' | 'long'): Promise<PeerResult> {
  const simulated = simulatedCounts[length];
  const porcupine = new Porcupine();
  const counts = { ok: 0, violation: 0, unknown: 0 };
  const failed: { id: string; detail: string }[] = [];
  const judge = async (id: string, history: JudgedHistory, isRight: boolean): Promise<void> => {
    const { judgement, problem } = await difference(porcupine, history);
    counts[judgement] += 1;
    if (problem !== undefined) failed.push({ id, detail: problem });
    else if (isRight && judgement !== 'ok')
      failed.push({ id, detail: `both checkers report ${judgement} for a correct history` });
  };
  try {
    for (let seed = 0; seed < generated; seed += 1) {
      const random = new SeededRandom(seed);
      const [kind, isSpoilt] = [historyKinds[seed % historyKinds.length]!, random.below(4) > 0];
      await judge(`${kind} ${seed}`, randomHistory(random, kind, isSpoilt), !isSpoilt);
    }
    const notes = [`${counts.ok} of the generated histories are linearizable, ${counts.violation} are not`];
    const histories = await simulatedHistories(simulated);
    for (const [seed, history] of histories.entries()) await judge(`simulated etcd, seed ${seed}`, history, true);
    const cases = generated + simulated;
    if (histories.length !== simulated) failed.push({ id: 'simulation', detail: `${histories.length} histories` });
    const passed = cases - failed.length;
    return {
      name: 'porcupine',
      about: '',
      version: '1.1.0',
      cases,
      passed,
      failed,
      skipped: new Map(),
      notes,
      seconds: 0,
    };
  } finally {
    porcupine.close();
  }
}

async function simulatedHistories(count: number): Promise<readonly JudgedHistory[]> {
  const folder = mkdtempSync(join(tmpdir(), 'peers-histories-'));
  const file = join(folder, 'histories.jsonl');
  const conditions = process.env['PEERS_FROM_SOURCE'] === '1' ? ['--conditions=source'] : [];
  const wanted = ['--scenario', 'etcd', '--count', String(count), '--histories', file];
  try {
    const child = spawn(process.execPath, [...conditions, '--import', 'tsx', simulation, ...wanted], {
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    await new Promise((resolve) => child.once('exit', resolve));
    return readFileSync(file, 'utf8')
      .split('\n')
      .filter((line) => line !== '')
      .map((line) => JSON.parse(line) as JudgedHistory);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
