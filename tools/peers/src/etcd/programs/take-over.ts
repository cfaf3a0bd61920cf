import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { EtcdFlags, EtcdServers } from '../etcd-servers.js';
import { leaderOf } from '../leader.js';
import { ourProgram } from '../our-program.js';

const run = promisify(execFile);

/**
 * Stops etcd with its leader last, converts the data in the leader's directory, and starts etcd-raft with each member's
 * flags.
 */
export async function takeOver(servers: EtcdServers, etcdctl: string): Promise<void> {
  const leader = await leaderOf(etcdctl, servers.endpoints);
  await servers.replace(ourProgram(), leader, (members, last) =>
    Promise.all(members.map((member) => restore(join(last['data-dir']!, 'member/snap/db'), member))),
  );
}

async function restore(database: string, flags: EtcdFlags): Promise<EtcdFlags> {
  const [program, ...first] = ourProgram().command.filter((word) => !word.startsWith('--engine'));
  const folder = `${flags['data-dir']}-of-etcd-raft`;
  const same = ['name', 'initial-cluster', 'initial-advertise-peer-urls'].map((flag) => `--${flag}=${flags[flag]}`);
  await run(program!, [
    ...first,
    'snapshot',
    'restore',
    database,
    '--skip-hash-check',
    `--data-dir=${folder}`,
    ...same,
  ]);
  return { ...flags, 'data-dir': folder };
}
