import { setTimeout as sleep } from 'node:timers/promises';
import type { EtcdProgram, EtcdServers } from '../etcd-servers.js';

/** It outlasts the leases of the heartbeats and registrations. */
const outageMs = 25_000;

/** The faults, in the order in which they hit one cluster of three members. Each resolves when it is over. */
export function faultsOf(
  servers: EtcdServers,
  program: EtcdProgram,
  leader: string,
): Record<string, () => Promise<void>> {
  return {
    'the leader is killed': () => servers.kill(leader),
    // Connections are refused, so calls fail before they are sent.
    'all members are down for 25 s': () =>
      servers.replace(program, servers.endpoints[0]!, (flags) => sleep(outageMs, flags)),
    // Connections stay open, so calls time out and are applied late.
    'all members hang for 25 s': async () => {
      for (const pid of servers.pids) process.kill(pid, 'SIGSTOP');
      await sleep(outageMs);
      for (const pid of servers.pids) process.kill(pid, 'SIGCONT');
    },
  };
}
