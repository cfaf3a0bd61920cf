import { fileURLToPath } from 'node:url';
import { Cluster } from '../tikv/cluster.js';
import type { EtcdProgram } from './etcd-servers.js';

/** The storage engines of `etcd-raft`. */
export const engineNames = ['memory', 'rocksdb'] as const;
type EngineName = (typeof engineNames)[number];

/**
 * The server under test, by default `etcd-raft` from its build.
 *
 * - `PEERS_FROM_SOURCE=1` runs it from its sources, which saves a build during development.
 * - `PEERS_SERVER` names a Node script or any program to run instead. Naming etcd itself shows the cases whose output
 *   varies between runs.
 */
export function ourProgram(engine: EngineName = 'memory'): EtcdProgram {
  const named = process.env['PEERS_SERVER'];
  if (named !== undefined) {
    return { name: named, command: /\.[cm]?[jt]s$/.test(named) ? [process.execPath, named] : [named] };
  }
  return { name: 'etcd-raft', command: [...commandOf('etcd-raft'), `--engine=${engine}`] };
}

/** `PEERS_SERVER` replaces both `etcd-raft` and the embedded TiKV cluster, so comparisons then leave out `etcd-tikv`. */
export const comparesFrontEnds = process.env['PEERS_SERVER'] === undefined;

/** Front ends of `etcd-tikv` on a dedicated embedded TiKV cluster. */
export function frontEndProgram(): EtcdProgram {
  return {
    name: 'etcd-tikv',
    command: commandOf('etcd-tikv'),
    async startStorage() {
      const cluster = await Cluster.start(['--stores', '3']);
      return { flags: { pd: cluster.pd.join(',') }, stop: () => cluster.stop() };
    },
  };
}

/** The command line of one of our servers, without flags. */
export function commandOf(name: string): EtcdProgram['command'] {
  const fromSource = process.env['PEERS_FROM_SOURCE'] === '1';
  const main = new URL(
    `../../../../packages/${name}/${fromSource ? 'src/cli/main.ts' : 'dist/cli/main.js'}`,
    import.meta.url,
  );
  const flags = fromSource ? ['--conditions=source', '--import', import.meta.resolve('tsx')] : [];
  return [process.execPath, ...flags, fileURLToPath(main)];
}
