import { ourProgram } from '../../../../peers/src/etcd/our-program.js';
import type { ServerName } from '../../measure/settings.js';
import { startFrontEnds } from '../etcd-tikv/front-ends.js';
import { programs, startMembers } from '../etcd/clusters.js';
import type { Cluster } from '../etcd/clusters.js';

interface ServerSetup {
  readonly members?: number;
  readonly nodeFlags?: readonly string[];
  readonly mutualTls?: boolean;
}

/** Starts members of etcd or `etcd-raft`, or one front end of `etcd-tikv`, which never gets TLS. */
export function startServer(
  server: ServerName,
  { members = 3, nodeFlags = [], mutualTls = false }: ServerSetup = {},
): Promise<Cluster> {
  if (server === 'tikv') return startFrontEnds('sequencer', nodeFlags);
  if (server === 'etcd') return startMembers(programs([])[0]!, members, { mutualTls });
  const [node, ...args] = ourProgram(server).command;
  return startMembers({ name: `etcd-raft, ${server}`, command: [node, ...nodeFlags, ...args] }, members, { mutualTls });
}
