import { compare, operation, text } from '@tikv-client/etcd-client';
import type { CallOptions, EtcdClient } from '@tikv-client/etcd-client';
import { kvMethods } from '@tikv-client/etcd-proto';
import type { CallOptions as Etcd3Options, Etcd3 } from '@tikv-client/etcd3';

/** The surroundings of one write. `key` is unused, and `other` is a client that no fault affects. */
export interface Scene {
  readonly client: EtcdClient;
  readonly etcd3: Etcd3;
  readonly other: EtcdClient;
  readonly key: string;
}

export interface Write {
  /**
   * The manual's promise for a failure. `once`: it was not applied, unless it is undetermined or the client was closed.
   * `idempotent`: it may have been applied. `leased`: nothing is left after the TTL.
   */
  readonly promise: 'once' | 'idempotent' | 'leased';
  readonly prepare: (scene: Scene) => Promise<{
    readonly send: (...limits: Limits) => PromiseLike<unknown>;
    /** Returns how often the server has applied the write. Without it, the write goes to a member that counts requests. */
    readonly applied?: () => Promise<number>;
  }>;
  readonly isScripted?: boolean;
}

type Limits = [options: CallOptions, etcd3Options: Etcd3Options];
type Send = (scene: Scene, ...limits: Limits) => PromiseLike<unknown>;

export const ttlSeconds = 2;

/** Returns the number of writes that the existing keys of a scene have had. */
async function versions({ other, key }: Scene): Promise<number> {
  return (await other.range({ prefix: key })).kvs.reduce((sum, { version }) => sum + Number(version), 0);
}

/** A write whose effect is the difference that it makes to `versions`, after `setUp` has run. */
function changing<Made>(
  promise: Write['promise'],
  setUp: (scene: Scene) => Promise<Made>,
  send: (scene: Scene & { readonly made: Made }, ...limits: Limits) => PromiseLike<unknown>,
): Write {
  return {
    promise,
    async prepare(scene) {
      const made = await setUp(scene);
      const before = await versions(scene);
      return {
        send: (...limits) => send({ ...scene, made }, ...limits),
        applied: async () => Math.abs((await versions(scene)) - before),
      };
    },
  };
}

const creating = (send: Send, promise: Write['promise'] = 'once'): Write => changing(promise, async () => {}, send);
const ofKey = (send: Send): Write => changing('once', ({ other, key }) => other.put(key, 'old'), send);

/** A write that would disturb the shared cluster, or leaves no key behind. */
function scripted(
  promise: Write['promise'],
  send: (client: EtcdClient, options: CallOptions) => Promise<unknown>,
): Write {
  return { promise, isScripted: true, prepare: async ({ client }) => ({ send: (options) => send(client, options) }) };
}

async function leased({ client, key }: Scene) {
  const lease = await client.leases.grant(600);
  await client.put(key, 'old', { lease: lease.id });
  return lease;
}
const locked = ({ client, key }: Scene) => client.lock(key, { ttlSeconds: 600 });
const elected = ({ client, key }: Scene) => client.campaign(key, 'old', { ttlSeconds: 600 });
const view = ({ client, key }: Scene) => client.prefix(key, text());

/** Every write of `etcd-client`, and one for each way in which `etcd3` sends one. */
export const writes: Readonly<Record<string, Write>> = {
  'client.put': creating(({ client, key }, options) => client.put(key, 'new', options)),
  'client.delete': ofKey(({ client, key }, options) => client.delete({ prefix: key }, options)),
  'client.txn': creating(({ client, key }, options) =>
    client.txn({ compare: [compare.absent('none')], success: [operation.put(key, 'new')] }, options),
  ),
  'client.runTransaction': ofKey(({ client, key }, options) =>
    client.runTransaction(async (txn) => txn.put(key, `${(await txn.get(key))?.text}+`), options),
  ),
  'client.call': creating(({ client, key }, options) => client.call(kvMethods.Put, { key: Buffer.from(key) }, options)),
  'client.lock': creating(({ client, key }, options) => client.lock(key, { ttlSeconds, ...options }), 'leased'),
  'client.tryLock': creating(({ client, key }, options) => client.tryLock(key, { ttlSeconds, ...options }), 'leased'),
  'client.campaign': creating(
    ({ client, key }, options) => client.campaign(key, 'me', { ttlSeconds, ...options }),
    'leased',
  ),
  'client.compact': scripted('once', (client, options) => client.compact(1n, options)),
  'view.put': creating((scene, options) => view(scene).put('', 'new', options)),
  'view.putIfUnchanged': creating((scene, options) => view(scene).putIfUnchanged('', 'new', 0n, options)),
  'view.update': ofKey((scene, options) => view(scene).update('', (old) => `${old}+`, options)),
  'view.delete': ofKey((scene, options) => view(scene).delete('', options)),
  'lock.unlock': changing('idempotent', locked, ({ made }, options) => made.unlock(options)),
  'leadership.proclaim': changing('once', elected, ({ made }, options) => made.proclaim('new', options)),
  'leadership.resign': changing('idempotent', elected, ({ made }, options) => made.resign(options)),
  'lease.revoke': changing('idempotent', leased, ({ made }, options) => made.revoke(options)),
  'leases.revoke': changing('idempotent', leased, ({ client, made }, options) =>
    client.leases.revoke(made.id, options),
  ),
  'leases.grant': scripted('once', ({ leases }, options) => leases.grant(600, { id: 1n, ...options })),
  'leases.grantExpiring': scripted('idempotent', ({ leases }, options) => leases.grantExpiring(600, options)),
  'members.add': scripted('once', ({ members }, options) => members.add(['http://peer:2380'], options)),
  'members.remove': scripted('once', ({ members }, options) => members.remove(1n, options)),
  'members.update': scripted('once', ({ members }, options) => members.update(1n, ['http://peer:2380'], options)),
  'members.promote': scripted('once', ({ members }, options) => members.promote(1n, options)),
  'maintenance.disarm': scripted('idempotent', ({ maintenance }, options) =>
    maintenance.disarm({ memberId: 1n, alarm: 'noSpace' }, options),
  ),
  'maintenance.defragment': scripted('once', ({ maintenance }, options) => maintenance.defragment(options)),
  'maintenance.moveLeader': scripted('once', ({ maintenance }, options) => maintenance.moveLeader(1n, options)),
  'auth.enable': scripted('idempotent', ({ auth }, options) => auth.enable(options)),
  'auth.disable': scripted('idempotent', ({ auth }, options) => auth.disable(options)),
  'auth.addUser': scripted('once', ({ auth }, options) => auth.addUser('u', 'p', options)),
  'auth.deleteUser': scripted('once', ({ auth }, options) => auth.deleteUser('u', options)),
  'auth.changePassword': scripted('idempotent', ({ auth }, options) => auth.changePassword('u', 'p', options)),
  'auth.grantRole': scripted('once', ({ auth }, options) => auth.grantRole('u', 'r', options)),
  'auth.revokeRole': scripted('once', ({ auth }, options) => auth.revokeRole('u', 'r', options)),
  'auth.addRole': scripted('once', ({ auth }, options) => auth.addRole('r', options)),
  'auth.deleteRole': scripted('once', ({ auth }, options) => auth.deleteRole('r', options)),
  'auth.grantPermission': scripted('idempotent', ({ auth }, options) =>
    auth.grantPermission('r', 'read', 'k', options),
  ),
  'auth.revokePermission': scripted('once', ({ auth }, options) => auth.revokePermission('r', 'k', options)),
  'etcd3.put': creating(({ etcd3, key }, _, options) => etcd3.put(key).options(options)),
  'etcd3.delete': ofKey(({ etcd3, key }, _, options) => etcd3.delete().key(key).options(options)),
  'etcd3.if': creating(({ etcd3, key }, _, options) =>
    etcd3.if('none', 'Version', '==', 0).then(etcd3.put(key)).options(options).commit(),
  ),
  'etcd3.stm': ofKey(({ etcd3, key }, _, callOptions) =>
    etcd3.stm({ callOptions }).transact(async (tx) => tx.put(key).value(`${await tx.get(key)}+`)),
  ),
  'etcd3.lock': creating(
    ({ etcd3, key }, _, options) => etcd3.lock(key).ttl(ttlSeconds).options(options).acquire(),
    'leased',
  ),
};
