import type { EtcdClient } from '@tikv-client/etcd-client';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { EtcdWithUsers } from './etcd-with-users.js';

let server: EtcdWithUsers;
beforeEach(async () => {
  server = await EtcdWithUsers.start();
});
afterEach(() => server.close());

describe('when authentication is enabled', () => {
  test('an existing client logs in', async () => {
    const client = server.connect('root');
    await client.put('a', '1');
    await client.auth.enable();
    expect((await client.get('a'))?.text).toBe('1');
    const watch = await client.watch('a');
    await client.put('a', '2');
    expect((await watch.next()).value?.events[0]?.kv.text).toBe('2');
  });

  test('a watch without permission fails with the error message of etcd', async () => {
    await server.connect().auth.enable();
    await expect(server.connect('root', 'guess').watch('a')).rejects.toMatchObject({ kind: 'authenticationFailed' });
    await expect(server.connect().watch('a')).rejects.toMatchObject({
      kind: 'unauthenticated',
      text: 'etcdserver: user name is empty',
    });
  });
});

describe('an invalid token', () => {
  let root: EtcdClient;
  let app: EtcdClient;
  beforeEach(async () => {
    await server.connect().auth.enable();
    root = server.connect('root');
    app = server.connect('app');
  });

  test('of a new watch does not end an idle watch whose revision is compacted (etcd-io/etcd#16112)', async () => {
    const first = await app.watch('k1');
    await root.put('elsewhere', '1');
    await root.compact((await root.put('elsewhere', '2')).revision);
    await root.auth.changePassword('app', 'secret');
    const second = await app.watch('k2');
    await root.put('k1', '1');
    await root.put('k2', '2');
    const batches = await Promise.all([first.next(), second.next()]);
    expect(batches.map(({ value }) => value?.events[0]?.kv.text)).toEqual(['1', '2']);
  });

  test('is replaced by one login, and the watch continues (milvus-io/milvus#50614)', async () => {
    const watch = await app.watch('k');
    await app.put('k', '1');
    // A password change invalidates all tokens, even if the password stays the same.
    await root.auth.changePassword('app', 'secret');
    server.logins = 0;
    await Promise.all(Array.from({ length: 50 }, () => app.get('k')));
    expect(server.logins).toBe(1);
    await server.restart();
    // A read is retried if it uses the connection that is being closed. A write would be undetermined.
    await app.get('k');
    await app.put('k', '2');
    const seen: string[] = [];
    while (seen.length < 2) for (const { kv } of (await watch.next()).value!.events) seen.push(kv.text);
    expect(seen).toEqual(['1', '2']);

    await root.auth.changePassword('app', 'other');
    server.logins = 0;
    await expect(app.get('k')).rejects.toMatchObject({ kind: 'authenticationFailed' });
    expect(server.logins).toBe(1);
    // The watch needs a new token once its stream is gone.
    await server.restart();
    await expect(watch.next()).rejects.toMatchObject({ kind: 'authenticationFailed' });
  });

  test('is replaced before a snapshot begins', async () => {
    await root.get('k');
    await root.auth.changePassword('root', 'secret');
    let bytes = 0;
    for await (const blob of root.maintenance.snapshot()) bytes += blob.length;
    expect(bytes).toBeGreaterThan(0);
  });

  test('may be invalidated repeatedly by auth changes without failing a write', async () => {
    server.overtaken = 8;
    await app.put('k', '1');
    expect(server.overtaken).toBe(0);
  });

  test('goes unnoticed by writers while users are added (microsoft/etcd3#198, patroni/patroni#2911)', async () => {
    let isDone = false;
    const writing = (async () => {
      let count = 0;
      for (; !isDone; count++) await app.put('k', String(count));
      return count;
    })();
    for (let i = 0; i < 20; i++) {
      await root.auth.addUser(`user-${i}`, 'secret');
      await root.auth.grantRole(`user-${i}`, 'writer');
    }
    isDone = true;
    expect(await writing).toBeGreaterThan(0);
  });
});
