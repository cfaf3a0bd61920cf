import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { currentNamespaces, unshareCommand } from '../etcd/surroundings/namespaces.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { outputOf } from '../runner/run-cases.js';
import { withBinaries } from '../tikv/real/real-lane.js';

const script = fileURLToPath(new URL('full-disks-process.ts', import.meta.url));

/** Fills the disks of a real cluster, which are small file systems in a private mount namespace. */
export function runRealFullDisks(): Promise<PeerResult> {
  return withBinaries(async (binaries) => {
    const [unshare, ...flags] = await unshareCommand();
    if (unshare === undefined) {
      return {
        verdicts: [{ id: 'full disks', outcome: 'skipped', reason: 'needs unshare, mount, ip and their privileges' }],
      };
    }
    const folder = mkdtempSync(join(tmpdir(), 'peers-real-disks-'));
    try {
      const args = [script, JSON.stringify(currentNamespaces()), binaries, folder];
      // TiKV looks up its own PID in /proc.
      const output = await outputOf(
        unshare,
        [...flags, '--mount-proc', process.execPath, ...process.execArgv, ...args],
        { timeout: 600_000 },
      );
      return { verdicts: JSON.parse(output.split('\n', 1)[0]!) as Verdict[] };
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  });
}
