import { EmbeddedEtcd } from './embedded-etcd.js';
import { EtcdProcesses } from './etcd-processes.js';
import type { EtcdUnderTest } from './etcd-under-test.js';

/**
 * Starts a simulated `etcd-raft` cluster, or processes of the command in `ETCD_COMMAND`, which is a JSON array of
 * words. `npm run peers etcd-client` uses that to run these tests on etcd itself.
 */
export function startEtcd(members = 1, { withUsers = false } = {}): Promise<EtcdUnderTest> {
  const command = process.env['ETCD_COMMAND'];
  const setup = { members, withUsers };
  return command === undefined
    ? EmbeddedEtcd.start(setup)
    : EtcdProcesses.start(JSON.parse(command) as string[], setup);
}
