import { currentFaultName } from '../../deprecated/faults.js';
import { processFaultNames } from '@tikv-client/workloads/internal';
import { etcdFaultNames } from '../../target/etcd/etcd-faults.js';
import { realFaultNames } from '../../target/faults/real-faults.js';
import { UsageError } from '../usage-error.js';

/** The kind of target that faults are injected into. */
export interface FaultTarget {
  readonly system: 'tikv' | 'etcd' | 'sql';
  /** Whether it is a real server rather than an embedded cluster. */
  readonly real: boolean;
  /** Whether the harness starts it with `--start`. */
  readonly started: boolean;
}

/** Parses `--faults`: `none`, `all` or comma-separated names. Throws UsageError. */
export async function parseFaults(text: string, target: FaultTarget): Promise<string[]> {
  if (text === 'none') return [];
  const available = await availableFaults(target);
  if (text === 'all') return [...available];
  const faults = [...new Set(text.split(',').map((name) => currentFaultName(name.trim())))];
  const unknown = faults.find((name) => !available.includes(name));
  if (unknown === undefined) return faults;
  if (target.real && processFaultNames.includes(unknown))
    throw new UsageError(
      `--faults: ${unknown} needs --start, because the harness only signals a server that it started`,
    );
  const where = target.real ? 'a real server' : 'an embedded cluster';
  throw new UsageError(
    `--faults: unknown fault "${unknown}" for ${where}; available: none, all, ${available.join(', ')}`,
  );
}

/**
 * The names of the faults that a target supports. The embedded TiKV package is imported only for that kind of target.
 */
async function availableFaults({ system, real, started }: FaultTarget): Promise<readonly string[]> {
  if (real) return realFaultNames(started);
  if (system === 'etcd') return etcdFaultNames;
  const { tikvFaults } = await import('@tikv-client/embedded-tikv');
  return tikvFaults.map(({ name }) => name);
}
