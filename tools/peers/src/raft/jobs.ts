import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { PeerResult } from '../runner/peer-result.js';
import { buildGo, goModule } from '../runner/toolchains.js';
import { compareRandomScript, compareScriptFile } from './compare.js';
import { EtcdRaft } from './etcd-raft.js';
import { judgeScript } from './judge.js';

const random = { from: 1, count: 1_000, length: 80 };

/** Runs the test scripts of etcd's raft, from the Go module cache. */
export async function runRaft(): Promise<PeerResult> {
  const { folder, version } = raftModule();
  const files = ['testdata', 'confchange/testdata', 'quorum/testdata'].flatMap((each) => filesOf(join(folder, each)));
  const failed: Failure[] = [];
  for (const file of files) {
    const detail = await judgeScript(file);
    if (detail !== undefined) failed.push({ id: file.slice(folder.length + 1), detail });
  }
  const result = resultOf('raft', version, files.length, failed);
  return { ...result, closing: `${result.passed} of ${result.cases}` };
}

/** Compares our Raft with etcd's in situations that etcd's scripts do not cover. */
export async function runRaftRandom(): Promise<PeerResult> {
  const etcd = new EtcdRaft(buildGo('raft/go'));
  const failed: Failure[] = [];
  const files = filesOf(fileURLToPath(new URL('../../../../packages/raft/test/scripts', import.meta.url)));
  let commands = 0;
  try {
    for (const file of files) {
      const detail = await compareScriptFile(etcd, file);
      if (detail !== undefined) failed.push({ id: file, detail });
    }
    for (let seed = random.from; seed < random.from + random.count; seed++) {
      const run = await compareRandomScript(etcd, seed, random.length);
      commands += run.commands;
      if (run.difference !== undefined) failed.push({ id: `seed ${seed}`, detail: run.difference });
    }
  } finally {
    etcd.close();
  }
  const result = resultOf('raft-random', raftModule().version, files.length + random.count, failed);
  return {
    ...result,
    notes: [`${files.length} scripts of ours, ${random.count} random ones with ${commands} commands`],
  };
}

type Failure = PeerResult['failed'][number];

function resultOf(name: string, version: string, cases: number, failed: readonly Failure[]): PeerResult {
  const passed = cases - failed.length;
  return { name, about: '', version, cases, passed, failed, skipped: new Map(), notes: [], seconds: 0 };
}

function filesOf(folder: string): string[] {
  return readdirSync(folder)
    .toSorted()
    .map((name) => join(folder, name));
}

function raftModule(): ReturnType<typeof goModule> {
  return goModule('raft/go', 'go.etcd.io/raft/v3');
}
