import type { InitialCluster } from '@tikv-client/raft-node';
import { silentLogger } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { findSrvMembers } from './srv-records.js';
import type { Resolver } from './srv-records.js';

const addresses: Record<string, string> = {
  'a.example.com': '10.0.0.1',
  'b.example.com': '10.0.0.2',
  localhost: '127.0.0.1',
};

function resolverOf(records: Record<string, readonly string[]>): Resolver {
  const find = <T>(name: string, found: T | undefined): Promise<T> =>
    found === undefined ? Promise.reject(new Error(`lookup ${name}: no such host`)) : Promise.resolve(found);
  return {
    services: async (name) =>
      (await find(name, records[name])).map((record) => {
        const [host = '', port] = record.split(' ');
        return { host, port: Number(port) };
      }),
    address: (host) => find(host, /^[\d.]+$/.test(host) ? host : addresses[host.replace(/\.$/, '')]),
  };
}

const member = (name: string, ...peerUrls: string[]): InitialCluster => ({
  name,
  state: 'new',
  token: 'etcd-cluster',
  members: [{ name, peerUrls }],
});

const find = async (own: InitialCluster, records: Record<string, readonly string[]>, serviceName = '') => {
  const discovery = { kind: 'srv', domain: 'example.com', serviceName } as const;
  const { members } = await findSrvMembers(own, discovery, { resolver: resolverOf(records), logger: silentLogger });
  return members.map(({ name, peerUrls }) => `${name}=${peerUrls.join('+')}`).join();
};

const both = { '_etcd-server._tcp.example.com': ['a.example.com. 2380', 'b.example.com. 2380'] };

test('a member finds its own record by address, and numbers the others', async () => {
  expect(await find(member('one', 'http://10.0.0.2:2380'), both)).toBe(
    '0=http://a.example.com:2380,one=http://b.example.com:2380',
  );
  expect(await find(member('one', 'http://a.example.com:2380'), both)).toBe(
    'one=http://a.example.com:2380,0=http://b.example.com:2380',
  );
});

test('TLS records are queried too, with the service name as a suffix', async () => {
  const records = { '_etcd-server-ssl-blue._tcp.example.com': ['a.example.com. 443', 'b.example.com 443'] };
  expect(await find(member('one', 'https://a.example.com:443'), records, 'blue')).toBe(
    'one=https://a.example.com:443,0=https://b.example.com:443',
  );
});

test('a record that does not resolve is skipped', async () => {
  const records = { '_etcd-server._tcp.example.com': ['gone.example.com. 2380', 'a.example.com. 2380'] };
  expect(await find(member('one', 'http://a.example.com:2380'), records)).toBe('one=http://a.example.com:2380');
});

test.each<[string, InitialCluster, Record<string, readonly string[]>, string]>([
  [
    'there are no records',
    member('one', 'http://a.example.com:2380'),
    {},
    'error querying DNS SRV records for _etcd-server-ssl lookup _etcd-server-ssl._tcp.example.com: no such host\nerror querying DNS SRV records for _etcd-server lookup',
  ],
  [
    'no record is its own',
    member('one', 'http://localhost:2380'),
    both,
    'cannot find local etcd member "one" in SRV records',
  ],
  [
    'its record is for plain text',
    member('one', 'https://a.example.com:2380'),
    { '_etcd-server._tcp.example.com': ['a.example.com. 2380'] },
    'bootstrap at http://a.example.com:2380 from DNS for etcd-server has scheme mismatch with expected peer https://a.example.com:2380',
  ],
])('discovery fails when %s', async (_, own, records, message) => {
  await expect(find(own, records)).rejects.toThrow(message);
});
