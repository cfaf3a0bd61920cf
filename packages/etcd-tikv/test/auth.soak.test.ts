import { authMethods, kvMethods, leaseMethods } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import type { EtcdFrontEndDeps } from '../src/index.js';
import { bytes, measureReads, under, World } from './world.js';
import type { Node } from './world.js';

async function login(node: Node, name: string, ...others: Node[]): Promise<void> {
  node.metadata = undefined;
  const { token } = await node.call(authMethods.Authenticate, { name, password: 'secret' });
  for (const one of [node, ...others]) one.metadata = [['token', token]];
}

/** Returns a sequencer that is logged in as root, and a follower as a user who may use `app/`. */
async function secured(
  world: World,
  authTokenTtlMs?: number,
  deps?: EtcdFrontEndDeps,
): Promise<readonly [root: Node, app: Node]> {
  const [a, b] = [await world.start('a', {}, deps), await world.start('b', { services: { authTokenTtlMs } }, deps)];
  for (const name of ['root', 'app']) {
    await b.call(authMethods.UserAdd, { name, password: 'secret' });
    await b.call(authMethods.RoleAdd, { name });
    await b.call(authMethods.UserGrantRole, { user: name, role: name });
  }
  await b.call(authMethods.RoleGrantPermission, { name: 'app', perm: { permType: 2, ...under('app/') } });
  await b.call(authMethods.AuthEnable, {});
  await login(a, 'app', b);
  await login(a, 'root');
  return [a, b];
}

test('a token works on every front end, also one that starts after all others have stopped', () =>
  World.run(async (world) => {
    const [a, b] = await secured(world);
    await b.put('app/1', 'v');
    await expect(b.put('other', 'v')).rejects.toThrow('permission denied');
    await Promise.all([a.frontEnd.kill(), b.frontEnd.kill()]);
    const c = await world.start('c');
    await expect(c.get('app/1')).rejects.toThrow('user name is empty');
    c.metadata = b.metadata;
    expect(await c.get('app/1')).toBe('v');
    await expect(c.get('other')).rejects.toThrow('permission denied');
  }));

test('a token outlasts changes of roles, but not a new password or disabled authentication', () =>
  World.run(async (world) => {
    const [a, b] = await secured(world);
    await a.call(authMethods.RoleGrantPermission, { name: 'app', perm: { permType: 0, key: bytes('other') } });
    expect(await b.get('other')).toBeUndefined();
    await a.call(authMethods.UserChangePassword, { name: 'app', password: 'new' });
    await expect(b.get('other')).rejects.toThrow('invalid auth token');
    await a.call(authMethods.AuthDisable, {});
    await a.call(authMethods.AuthEnable, {});
    await expect(a.get('other')).rejects.toThrow('invalid auth token');
  }));

test('a token expires only when it is not used', () =>
  World.run(async (world) => {
    const [, b] = await secured(world, 3000);
    for (let use = 0; use < 2; use += 1) {
      await world.clock.sleep(2000);
      await b.get('app/1');
    }
    await world.clock.sleep(3000);
    await expect(b.get('app/1')).rejects.toThrow('invalid auth token');
  }));

test('a token that was altered is rejected', () =>
  World.run(async (world) => {
    const [, b] = await secured(world);
    const [, revision, issuedAt, signature] = String(b.metadata![0]![1]).split('.');
    const [app, root] = ['app', 'root'].map((name) => Buffer.from(name).toString('base64url'));
    for (const token of [
      `${root}.${revision}.${issuedAt}.${signature}`,
      `${app}.${revision}.9${issuedAt}.${signature}`,
      'x',
    ]) {
      b.metadata = [['token', token]];
      await expect(b.get('app/1')).rejects.toThrow('invalid auth token');
    }
  }));

test("a lease with another user's key cannot be used, renewed, listed or revoked", () =>
  World.run(async (world) => {
    const [a, b] = await secured(world);
    await a.call(leaseMethods.LeaseGrant, { ID: 7n, TTL: 100n });
    await b.put('app/1', 'v', 7n);
    await a.put('other', 'v', 7n);
    await expect(b.put('app/2', 'v', 7n)).rejects.toThrow('permission denied');
    await expect(b.call(leaseMethods.LeaseRevoke, { ID: 7n })).rejects.toThrow('permission denied');
    await expect(b.call(leaseMethods.LeaseTimeToLive, { ID: 7n, keys: true })).rejects.toThrow('permission denied');
    await expect(b.call(leaseMethods.LeaseLeases, {})).rejects.toThrow('permission denied');
    const renewals = b.open(leaseMethods.LeaseKeepAlive);
    renewals.send({ ID: 7n });
    await world.until(() => renewals.ended ?? renewals.responses[0]);
    expect(renewals.ended?.message).toContain('permission denied');
  }));

test("a user's put and renewal read only a few keys of a large lease, and still find another user's key", () =>
  World.run(async (world) => {
    const reads = measureReads();
    const [a, b] = await secured(world, undefined, reads.deps);
    await a.call(leaseMethods.LeaseGrant, { ID: 7n, TTL: 100n });
    await a.fill('app/', 500, 'v', 7n);
    const renew = async (): Promise<unknown> => {
      const renewals = b.open(leaseMethods.LeaseKeepAlive);
      renewals.send({ ID: 7n });
      await world.until(() => renewals.ended ?? renewals.responses[0]);
      return renewals.ended?.message ?? renewals.responses[0]!.TTL;
    };
    reads.rows = 0;
    await b.put('app/new', 'v', 7n);
    expect(await renew()).toBe(100n);
    for (const key of ['other/1', 'other/2']) await a.put(key, 'v', 7n);
    expect(await renew()).toContain('permission denied');
    // These two share a batch.
    const deleting = a.call(kvMethods.DeleteRange, { key: bytes('other/1') });
    a.metadata = b.metadata;
    await expect(a.put('app/newer', 'v', 7n)).rejects.toThrow('permission denied');
    await deleting;
    expect(reads.rows).toBeLessThan(100);
  }));

test('a write without permission is rejected before its range is read', () =>
  World.run(async (world) => {
    const [, b] = await secured(world);
    world.cluster.addFault({ method: 'KvScan', on: 'request', action: 'drop' });
    await expect(b.call(kvMethods.DeleteRange, under('other/'))).rejects.toThrow('permission denied');
    b.metadata = undefined;
    const adding = b.call(authMethods.RoleAdd, { name: 'mine' }).catch((error: Error) => error.message);
    await expect(b.call(kvMethods.DeleteRange, under('app/'))).rejects.toThrow('user name is empty');
    expect(await adding).toContain('user name is empty');
  }));
