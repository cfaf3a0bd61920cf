import { Etcd3 } from 'etcd3';
import type { IKeyValue, Lease, Lock } from 'etcd3';
import { on } from 'node:events';
import type { PeerResult } from '../runner/peer-result.js';
import { compareClient } from './client-steps.js';

interface User {
  readonly client: Etcd3;
  /**
   * Only the live members. When a login fails, etcd3 reports the error of the last host in its list, so a killed member
   * there would hide the real error.
   */
  hosts: string[];
  /** The resources that are held while a member is killed. */
  held?: { readonly lease: Lease; readonly lock: Lock; readonly puts: AsyncIterator<[IKeyValue]> };
}

/** The steps that users of the client perform, in order. Each step must return the same result on both servers. */
const steps: Readonly<Record<string, (user: User) => Promise<unknown>>> = {
  keys: async ({ client }) => {
    for (const key of ['a1', 'a3', 'a2']) await client.put(key).value(`of ${key}`);
    const all = client.getAll().prefix('a');
    const [deleted] = await client.delete().key('a1').getPrevious();
    const last = await client.getAll().prefix('a').sort('Key', 'Descend').limit(1).strings();
    return [deleted?.value.toString(), last, await all.count(), await client.get('none').string()];
  },
  watch: async ({ client }) => {
    const seen: string[] = [];
    const watcher = await client.watch().prefix('w/').withPreviousKV().create();
    const ended = new Promise<void>((resolve) => {
      watcher.on('put', ({ key, value }, previous) => seen.push([key, value, previous?.value].join(' ')));
      watcher.on('delete', ({ key }) => resolve(void seen.push(`${key.toString()} deleted`)));
    });
    for (const value of ['x', 'y']) await client.put('w/1').value(value);
    await client.delete().key('w/1');
    await ended;
    await watcher.cancel();
    return seen;
  },
  lease: async ({ client }) => {
    const lease = client.lease(5);
    await lease.put('leased').value('v');
    await lease.keepaliveOnce();
    const before = await client.get('leased').string();
    await lease.revoke();
    return [before, await client.get('leased').string()];
  },
  lock: async ({ client }) => {
    const [first, second] = [client.lock('l'), client.lock('l')];
    await first.acquire();
    const refused = await second.acquire().then(() => 'acquired', nameOf);
    await first.release();
    await second.acquire();
    await second.release();
    return refused;
  },
  transactions: async ({ client }) => {
    await client.put('n').value(0);
    const add = (): Promise<unknown> =>
      client.stm({ retries: 20 }).transact(async (tx) => tx.put('n').value(Number(await tx.get('n').number()) + 1));
    await Promise.all([add(), add(), add()]);
    const { succeeded } = await client.if('n', 'Value', '==', 3).then(client.put('n').value(4)).commit();
    return [succeeded, await client.get('n').number()];
  },
  election: async ({ client }) => {
    const leaders: (string | undefined)[] = [];
    for (const name of ['one', 'two']) {
      const campaign = client.election('boss', 5).campaign(name);
      await new Promise((resolve, reject) => campaign.on('elected', () => resolve(name)).on('error', reject));
      leaders.push(await client.election('boss').leader());
      await campaign.resign();
    }
    return leaders;
  },
  hold: async (user) => {
    const { client } = user;
    const watcher = await client.watch().prefix('h/').create();
    const puts = on(watcher, 'put') as AsyncIterator<[IKeyValue]>;
    const lease = client.lease(20);
    const lock = client.lock('held').ttl(20);
    await lock.acquire();
    await lease.put('h/1').value('before');
    user.held = { lease, lock, puts };
    return nextValue(puts);
  },
  'go on': async ({ client, held }) => {
    const { lease, lock, puts } = held!;
    await client.put('h/2').value('after');
    const seen = await nextValue(puts);
    const refused = await client
      .lock('held')
      .acquire()
      .then(() => 'acquired', nameOf);
    await lock.release();
    const all = await client.getAll().prefix('h/').strings();
    await lease.revoke();
    return [seen, refused, all, await client.getAll().prefix('h/').keys()];
  },
  users: async ({ client, hosts }) => {
    await client.role('root').create();
    await client.role('reader').create();
    await client.role('reader').grant({ permission: 'Read', key: Buffer.from('n') });
    for (const [user, role] of Object.entries({ root: 'root', u: 'reader' })) {
      await client.user(user).create('secret');
      await client.user(user).addRole(role);
    }
    await client.auth.authEnable();
    // Try one host at a time. If all hosts fail, etcd3 reports the last host's error, which may be a connection error
    // that hides the rejection.
    const get = async (key: string, username: string, password: string): Promise<unknown> => {
      let answer: unknown;
      for (const host of hosts) {
        const user = new Etcd3({ hosts: host, auth: { username, password } });
        answer = await user.get(key).string().catch(nameOf);
        user.close();
        if (!String(answer).includes('UNAVAILABLE')) break;
      }
      return answer;
    };
    return [await get('n', 'u', 'secret'), await get('a2', 'u', 'secret'), await get('n', 'u', 'wrong')];
  },
};

/** The client `etcd3` of the npm registry, unmodified. */
export async function runEtcd3(): Promise<PeerResult> {
  return compareClient(
    '1.1.2',
    async (hosts) => {
      const user: User = { client: new Etcd3({ hosts: [...hosts] }), hosts: [...hosts] };
      return {
        steps: Object.keys(steps),
        perform: async (step, endpoints) => {
          user.hosts = [...endpoints];
          return JSON.stringify(await steps[step]!(user));
        },
        close: async () => user.client.close(),
      };
    },
    { withFrontEnds: true },
  );
}

async function nextValue(puts: AsyncIterator<[IKeyValue]>): Promise<string> {
  const { value } = (await puts.next()) as { readonly value: [IKeyValue] };
  return value[0].value.toString();
}

function nameOf(error: unknown): string {
  return error instanceof Error ? `${error.name}: ${error.message}` : String(error);
}
