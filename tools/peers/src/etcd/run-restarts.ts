import type { PeerResult } from '../runner/peer-result.js';
import { buildEtcd } from '../runner/toolchains.js';
import type { EtcdProgram } from './etcd-servers.js';
import { engineNames, ourProgram } from './our-program.js';
import { restartUnderLoad } from './restart-under-load.js';

const rounds = { short: 1, long: 10 };

/**
 * Transfers the leadership and restarts three members one at a time with SIGTERM. Meanwhile clientv3 writes from many
 * callers, watches and renews a lease, and etcdctl writes repeatedly. No call may fail on our server. A long run also
 * reports the failures on etcd, for comparison.
 */
export async function runRestarts(length: 'short' | 'long'): Promise<PeerResult> {
  const binaries = buildEtcd();
  const failed: { id: string; detail: string }[] = [];
  const notes: string[] = [];
  const etcd: EtcdProgram = { name: 'etcd', command: [binaries.etcd] };
  const ours = engineNames.map((engine) => ({ ...ourProgram(engine), name: engine }));
  for (const program of length === 'long' ? [etcd, ...ours] : ours) {
    const start = performance.now();
    const { commands, failures, load } = await restartUnderLoad(program, binaries, rounds[length]);
    const seconds = Math.round((performance.now() - start) / 1000);
    const { errors, writes, longestMs, ...wrong } = load;
    const errorLines = Object.entries({ ...errors, ...failures }).map(([text, times]) => `${times} x ${text}`);
    notes.push(
      `${program.name}: ${writes} writes in ${seconds} s, the longest ${longestMs} ms, and ${commands} of etcdctl; ${errorLines.join('; ') || 'no errors'}`,
    );
    if (program === etcd) continue;
    if (errorLines.length > 0) failed.push({ id: `restart/${program.name}/errors`, detail: errorLines.join('\n') });
    if (Object.values(wrong).some(Boolean)) {
      failed.push({ id: `restart/${program.name}/history`, detail: JSON.stringify(wrong) });
    }
  }
  return {
    name: 'etcd-restart',
    about: '',
    version: '3.7.1',
    cases: 2 * ours.length,
    passed: 2 * ours.length - failed.length,
    failed,
    skipped: new Map(),
    notes,
    seconds: 0,
  };
}
