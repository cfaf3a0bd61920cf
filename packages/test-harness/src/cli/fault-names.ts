import { processFaultNames } from '@tikv-client/workloads/internal';
import { currentFaultName } from '../deprecated/faults.js';
import { etcdFaultNames } from '../target/etcd/etcd-faults.js';
import { realFaultNames } from '../target/trouble/real-faults.js';

/** Where faults are to happen. */
export interface FaultPlace {
  readonly system: 'tikv' | 'etcd' | 'sql';
  /** It is a server of somebody's, not a cluster in this process. */
  readonly real: boolean;
  /** The harness starts it. */
  readonly started: boolean;
}

/** `none`, `all`, or names with commas between them. Throws a `TypeError` that names what is wrong. */
export async function parseFaults(text: string, place: FaultPlace): Promise<readonly string[]> {
  if (text === 'none') return [];
  const known = await knownFaults(place);
  if (text === 'all') return known;
  const names = [...new Set(text.split(',').map((name) => currentFaultName(name.trim())))];
  const unknown = names.find((name) => !known.includes(name));
  if (unknown === undefined) return names;
  if (place.real && processFaultNames.includes(unknown))
    throw new TypeError(`${unknown} needs --start with the command that starts the server: no other one is killed`);
  const where = place.real ? 'a real server' : 'an embedded cluster';
  throw new TypeError(`"${unknown}" is no fault of ${where}; known: none, all, ${known.join(', ')}`);
}

/** The embedded cluster's are loaded only for who names some. */
async function knownFaults({ system, real, started }: FaultPlace): Promise<readonly string[]> {
  if (real) return realFaultNames(started);
  if (system === 'etcd') return etcdFaultNames;
  const { tikvFaults } = await import('@tikv-client/embedded-tikv');
  return tikvFaults.map(({ name }) => name);
}
