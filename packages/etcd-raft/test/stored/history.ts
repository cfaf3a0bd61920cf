import { compactedRevision, passwords } from './fixture-settings.js';
import { base64 } from './json-client.js';
import type { JsonClient } from './json-client.js';

/** Three years: no lease expires while a fixture is open. */
const ttl = 100_000_000;

/** The first part of the history. The fixtures' snapshots contain it. */
export async function writeHead(client: JsonClient): Promise<void> {
  for (const value of ['one', 'two', 'three']) await put(client, 'app/counter', value);
  await put(client, 'app/deleted-early', 'gone');
  await client.call('kv/deleterange', { key: base64('app/deleted-early') });
  await put(client, 'app/empty', '');
  await put(client, Uint8Array.of(0, 13, 10, 255), Uint8Array.of(13, 10, 26, 0, 10, 200));
  await put(client, 'text/größe', '値'.repeat(40));
  for (const id of [100, 200, 300]) await client.call('lease/grant', { ID: id, TTL: ttl + id });
  await put(client, 'leased/kept', 'a', 100);
  await put(client, 'leased/revoked', 'b', 200);
  await client.call('kv/compaction', { revision: compactedRevision, physical: true });
  for (const name of ['root', 'reader', 'dropped']) await client.call('auth/role/add', { name });
  await grant(client, 'reader', 'READ', 'app/', 'app0');
  await client.call('auth/user/add', { name: 'root', password: passwords.root });
  await client.call('auth/user/add', { name: 'alice', password: 'first-password' });
  await client.call('auth/user/add', { name: 'service', options: { no_password: true } });
  await client.call('auth/user/grant', { user: 'root', role: 'root' });
  await client.call('auth/user/grant', { user: 'alice', role: 'reader' });
}

/** The second part, which follows the last snapshot and is replayed from the log. */
export async function writeTail(client: JsonClient): Promise<void> {
  await client.call('kv/txn', {
    compare: [{ key: base64('app/counter'), target: 'VALUE', result: 'EQUAL', value: base64('three') }],
    success: [
      { request_put: { key: base64('app/counter'), value: base64('four') } },
      { request_delete_range: { key: base64('app/empty') } },
    ],
    failure: [{ request_put: { key: base64('app/never'), value: base64('written') } }],
  });
  await client.call('lease/revoke', { ID: 200 });
  await client.call('lease/grant', { ID: 400, TTL: ttl + 400 });
  await put(client, 'leased/late', 'c', 400);
  await put(client, 'app/deleted-early', 'back');
  await client.call('auth/role/delete', { role: 'dropped' });
  await grant(client, 'reader', 'READWRITE', 'inbox');
  await client.call('auth/user/changepw', { name: 'alice', password: passwords.alice });
  await client.call('auth/enable');
}

function put(client: JsonClient, key: string | Uint8Array, value: string | Uint8Array, lease = 0): Promise<object> {
  return client.call('kv/put', { key: base64(key), value: base64(value), lease });
}

function grant(client: JsonClient, name: string, permType: string, key: string, end = ''): Promise<object> {
  return client.call('auth/role/grant', { name, perm: { permType, key: base64(key), range_end: base64(end) } });
}
