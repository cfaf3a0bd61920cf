import { PrefixView } from '@tikv-client/codec';
import { text } from '@tikv-client/etcd-client';
import { expect, onTestFinished, test } from 'vitest';
import { EmbeddedEtcd } from '../../embedded-etcd.js';
import { checkWrite } from './check-write.js';
import { writes } from './writes.js';

test.each(['client.put', 'view.update'])('%s is undetermined only once it has been sent', async (name) => {
  expect(await checkWrite(writes[name]!)).toEqual(
    expect.arrayContaining(['failed, applied 0', 'undetermined, applied 1', 'closed, applied 1']),
  );
});

/** The methods that change nothing which the server stores. */
const others: Readonly<Record<string, string>> = {
  client: 'close get leader mirror namespace observeLeader prefix range scan watch',
  view: 'getEntry',
  lease: 'lose onRenewal release',
  leases: 'adopt close list renew timeToLive',
  members: 'list',
  maintenance: 'alarms hashKv snapshot status',
  auth: 'enabled permissionsOf roles rolesOf users',
};

function methodsOf(object: object): string[] {
  // The base class of views has no way to write.
  if (object === Object.prototype || object === PrefixView.prototype) return [];
  const own = Object.entries(Object.getOwnPropertyDescriptors(object))
    .filter(([name, { value }]) => typeof value === 'function' && name !== 'constructor')
    .map(([name]) => name);
  return [...own, ...methodsOf(Object.getPrototypeOf(object) as object)];
}

test('every method that writes has a row in the table of endings', async () => {
  const etcd = await EmbeddedEtcd.start();
  onTestFinished(() => etcd.close());
  const client = etcd.client();
  const [lease, lock, leadership] = await etcd.run(
    Promise.all([client.leases.grant(60), client.lock('a'), client.campaign('b', '')]),
  );
  const objects = { client, view: client.prefix('a/', text()), lease, lock, leadership };
  const missing = [...Object.entries(objects), ...(Object.entries(client) as [string, object][])].flatMap(
    ([owner, object]) =>
      methodsOf(object).filter(
        (name) => !(`${owner}.${name}` in writes) && others[owner]?.split(' ').includes(name) !== true,
      ),
  );
  expect(missing).toEqual([]);
});
