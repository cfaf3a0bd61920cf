import { passwords } from '../../packages/etcd-raft/test/stored/fixture-settings.js';
import { allKeys, base64, JsonClient } from '../../packages/etcd-raft/test/stored/json-client.js';

/** Reads the state that a restore must preserve, from an `etcd-tikv` store that holds the fixture's history. */
export async function storeContents(endpoint: string): Promise<object> {
  const root = await new JsonClient(endpoint).login('root', passwords.root);
  const alice = await new JsonClient(endpoint).login('alice', passwords.alice);
  const { leases } = await root.call<{ leases: { ID: string }[] }>('lease/leases');
  const leaseOf = async (ID: string) => {
    const { TTL, ...lease } = await root.call<{ TTL: string }>('lease/timetolive', { ID, keys: true });
    return { ...lease, isAlive: Number(TTL) > 0 };
  };
  return {
    revision: await root.revision(),
    keys: await root.call('kv/range', allKeys),
    leases: await Promise.all(
      leases
        .map(({ ID }) => ID)
        .toSorted()
        .map(leaseOf),
    ),
    users: await root.call('auth/user/list'),
    roles: await root.call('auth/role/list'),
    reader: await root.call('auth/role/get', { role: 'reader' }),
    permitted: await alice.call('kv/range', { key: base64('app/counter') }),
    forbidden: await alice.call('kv/range', { key: base64('leased/kept') }).catch((error: Error) => error.message),
  };
}
