import { compactedRevision, passwords } from './fixture-settings.js';
import { allKeys, base64, JsonClient } from './json-client.js';

/** Reads everything that a client can observe of a member that holds the fixtures' history. */
export async function readContents(endpoint: string) {
  const anonymous = new JsonClient(endpoint);
  const root = await anonymous.login('root', passwords.root);
  const alice = await anonymous.login('alice', passwords.alice);
  const revision = await root.revision();
  const keysAt: Record<number, unknown> = {};
  for (let at = compactedRevision - 1; at <= revision; at++) {
    keysAt[at] = await outcome(root.call('kv/range', { ...allKeys, revision: at }));
  }
  const { leases } = await root.call<{ leases: { ID: string }[] }>('lease/leases');
  const { users } = await root.call<{ users: string[] }>('auth/user/list');
  const { roles } = await root.call<{ roles: string[] }>('auth/role/list');
  const { members } = await root.call<{ members: object[] }>('cluster/member/list');
  return {
    revision,
    keysAt,
    events: await root.events(compactedRevision + 1, revision),
    hash: await root.call('maintenance/hashkv'),
    leases: await byName(
      leases.map(({ ID }) => ID),
      async (ID) => {
        const { TTL, ...lease } = await root.call<{ TTL: string }>('lease/timetolive', { ID, keys: true });
        return { ...lease, isAlive: Number(TTL) > 0 };
      },
    ),
    auth: await root.call('auth/status'),
    users: await byName(users, (name) => root.call('auth/user/get', { name })),
    roles: await byName(roles, (role) => root.call('auth/role/get', { role })),
    access: {
      permitted: await outcome(alice.call('kv/range', { key: base64('app/counter') })),
      forbidden: await outcome(alice.call('kv/range', { key: base64('leased/kept') })),
      replacedPassword: await outcome(anonymous.login('alice', 'first-password')),
    },
    members,
  };
}

function outcome(call: Promise<object>): Promise<object> {
  return call.catch((error: Error) => ({ error: error.message }));
}

async function byName(names: readonly string[], read: (name: string) => Promise<object>): Promise<object> {
  return Object.fromEntries(await Promise.all(names.toSorted().map(async (name) => [name, await read(name)] as const)));
}
