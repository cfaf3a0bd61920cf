import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { summary, verdictOf } from '../runner/peer-result.js';
import type { PeerResult } from '../runner/peer-result.js';
import { Cluster } from '../tikv/cluster.js';
import { RealCluster } from '../tikv/real/real-cluster.js';
import { frontEndProgram, ourProgram } from './our-program.js';
import { FrontEndProcess } from './real-tikv/front-end-process.js';
import { list, mib, patientFlags, timeoutMs, write } from './real-tikv/many-keys.js';

const run = promisify(execFile);
const maxResidentBytes = 400 * 2 ** 20;
/** A module that prints the peak resident set of its process, in KiB. */
const printPeak = `data:text/javascript,process.on('exit',()=>console.log('peak',process.resourceUsage().maxRSS))`;

/**
 * Saves a store of a million keys, restores it as another, and checks the memory of both steps. It uses a real TiKV if
 * `TIKV_BIN` is set. `PEERS_ROWS` sets the number of keys, a multiple of 2,000.
 */
export async function runLargeSnapshot(): Promise<PeerResult> {
  const keyCount = Number(process.env['PEERS_ROWS'] ?? 1_000_000);
  assert(keyCount > 0 && keyCount % 2000 === 0, 'PEERS_ROWS must be a multiple of 2000');
  const binaries = process.env['TIKV_BIN'];
  const cluster = await (binaries ? RealCluster.start(binaries, 'v1', 1) : Cluster.start(['--stores', '1']));
  const pd = `--pd=${cluster.pd.join()}`;
  const folder = mkdtempSync(join(tmpdir(), 'peers-snapshot-'));
  const file = join(folder, 'snapshot.db');
  try {
    await withFrontEnd([pd], (_, etcd) => write(etcd, 0, keyCount));
    // A new process, so that the peak is that of the save.
    const saving = await withFrontEnd([pd], async (frontEnd) => {
      const [program, ...main] = ourProgram().command.filter((word) => !word.startsWith('--engine'));
      await run(program!, [...main, 'snapshot', 'save', file, '--endpoints', frontEnd.endpoint]);
      return (await frontEnd.memory()).peakResident;
    });
    const [node, ...main] = frontEndProgram().command;
    const { stdout } = await run(node, [
      '--import',
      printPeak,
      ...main,
      'snapshot',
      'restore',
      file,
      pd,
      '--store=copy',
    ]);
    const restoring = 1024 * Number(/^peak (\d+)$/m.exec(stdout)![1]);
    const difference = await withFrontEnd([pd, '--store=copy'], (_, etcd) =>
      list(etcd, keyCount).then(() => undefined, String),
    );
    const verdicts = [
      verdictOf('the restored store has every key', difference),
      verdictOf('the save takes at most 400 MiB', saving <= maxResidentBytes ? undefined : mib(saving)),
      verdictOf('the restore takes at most 400 MiB', restoring <= maxResidentBytes ? undefined : mib(restoring)),
    ];
    const size = `${keyCount} keys in ${mib(statSync(file).size)}`;
    const notes = [`${size}: ${mib(saving)} resident at most to save, ${mib(restoring)} to restore`];
    return { ...summary({ name: '', about: '' }, binaries ? 'real TiKV' : 'embedded', verdicts), notes };
  } finally {
    await cluster.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function withFrontEnd<Result>(
  flags: readonly string[],
  work: (frontEnd: FrontEndProcess, etcd: EtcdClient) => Promise<Result>,
): Promise<Result> {
  const frontEnd = await FrontEndProcess.start([...flags, ...patientFlags]);
  try {
    await using etcd = createEtcdClient({ endpoints: frontEnd.endpoint, timeoutMs, attemptTimeoutMs: timeoutMs });
    return await work(frontEnd, etcd);
  } finally {
    await frontEnd.stop();
  }
}
