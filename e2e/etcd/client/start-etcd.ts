import { EmbeddedEtcd } from './embedded-etcd.js';
import { EtcdProcesses } from './etcd-processes.js';
import type { EtcdUnderTest } from './etcd-under-test.js';

/**
 * A simulated cluster of `etcd-raft`, or processes of the program that `ETCD_COMMAND` names, as a JSON array of words: `npm run peers
 * etcd-client` runs these tests on etcd itself in that way.
 */
export function startEtcd(members = 1, { withUsers = false } = {}): Promise<EtcdUnderTest> {
  const command = process.env['ETCD_COMMAND'];
  const setup = { members, withUsers };
  return command === undefined
    ? EmbeddedEtcd.start(setup)
    : EtcdProcesses.start(JSON.parse(command) as string[], setup);
}
