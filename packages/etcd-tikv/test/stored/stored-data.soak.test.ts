import { readFileSync } from 'node:fs';
import { authMethods, kvMethods, leaseMethods, maintenanceMethods } from '@tikv-client/etcd-proto';
import { silentLogger } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { decodeHead } from '../../src/format/head.js';
import { Layout } from '../../src/format/layout.js';
import { takeOver } from '../../src/sequencer/takeover.js';
import { bytes, everything, text, World } from '../world.js';

/** The rows of a store in format 1, without their prefix. Never regenerate them. */
const rows = readFileSync(new URL('format-1.tsv', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => line.split('\t').map((hex) => Buffer.from(hex, 'hex')) as [Buffer, Buffer]);

async function restore(world: World, store: string, change = (_: string, value: Buffer) => value): Promise<void> {
  await (
    await world.tikv()
  ).runTransaction(async (txn) => {
    for (const [name, value] of rows)
      txn.put(Buffer.concat([bytes(`etcd/${store}/`), name]), change(name.toString(), value));
  });
}

test('a restored store of format 1 has its keys, leases, users and alarms, and no history', () =>
  World.run(async (world) => {
    await restore(world, 'restored');
    const a = await world.start('a', { store: 'restored' });
    a.metadata = [['token', (await a.call(authMethods.Authenticate, { name: 'root', password: 'secret' })).token]];
    const { header, kvs } = await a.call(kvMethods.Range, everything);
    expect(header?.revision).toBe(7n);
    expect(
      kvs.map((kv) => [text(kv.key), text(kv.value), kv.createRevision, kv.modRevision, kv.version, kv.lease]),
    ).toEqual([
      ['\0\xff', 'binary', 6n, 6n, 1n, 0n],
      ['leased', 'v', 7n, 7n, 1n, -7n],
      ['twice', 'second', 2n, 3n, 2n, 0n],
    ]);
    await expect(a.get('twice', 6n)).rejects.toThrow('compacted');
    const watch = await a.watch({ ...everything, startRevision: 7n });
    expect((await a.call(maintenanceMethods.Alarm, {})).alarms).toEqual([{ memberID: 5n, alarm: 1 }]);
    expect(await a.call(leaseMethods.LeaseTimeToLive, { ID: -7n })).toMatchObject({ grantedTTL: 1000n });
    await a.call(leaseMethods.LeaseRevoke, { ID: -7n });
    await world.until(() => watch.events.length >= 2);
    expect(watch.events.map(({ type, kv }) => [type, text(kv?.key), kv?.modRevision])).toEqual([
      [0, 'leased', 7n],
      [1, 'leased', 8n],
    ]);
  }));

test('a newer format is rejected, and the error names its version', () =>
  World.run(async (world) => {
    await restore(world, 'default', (name, value) => (name === 'H' ? Buffer.from(value).fill(2, 9, 10) : value));
    await expect(world.open('a')).rejects.toMatchObject({
      code: 'newer-format',
      message: expect.stringContaining('format 2'),
    });
  }));

test('a prefix that holds other data is left alone', () =>
  World.run(async (world) => {
    const tikv = await world.tikv();
    await tikv.runTransaction(async (txn) => txn.put('etcd/default/mine', 'v'));
    await expect(world.open('a')).rejects.toMatchObject({ name: 'EtcdStoreError', code: 'not-a-store' });
    expect(await (await tikv.snapshot()).scan({})).toHaveLength(1);
  }));

test('a store is neither served nor changed until its restore has written the last row', () =>
  World.run(async (world) => {
    const tikv = await world.tikv();
    const stored = async () => (await (await tikv.snapshot()).scan({})).map(({ value }) => text(value));
    const deps = {
      tikv: tikv.txn,
      layout: new Layout('default', 4096),
      random: world.random,
      logger: silentLogger,
      mustExist: false,
      keyHistory: (key: Uint8Array) => tikv.txn.history(key),
    };
    const incomplete = { code: 'incomplete', message: expect.stringContaining('--resume') };
    for (const [at, [name, value]] of rows.entries()) {
      if (at > 0) {
        await expect(world.open('a')).rejects.toMatchObject(incomplete);
        // A front end that saw the head before the store was emptied.
        const taking = takeOver(deps, decodeHead(rows[0]![1]), { memberId: 1n, peerUrl: 'http://a:2380' });
        await expect(taking).rejects.toMatchObject(incomplete);
        expect(await stored()).toEqual(rows.slice(0, at).map((row) => text(row[1])));
      }
      await tikv.runTransaction(async (txn) => txn.insert(Buffer.concat([bytes('etcd/default/'), name]), value));
    }
    await expect((await world.start('a')).get('twice')).rejects.toThrow('user name is empty');
  }));

test.each(['deleted', 'restored'])('front ends fail if their store is %s under them', (what) =>
  World.run(async (world) => {
    const nodes = [await world.start('a'), await world.start('b')];
    // The fixture is an earlier state of this store, because the seed gives both the same cluster ID.
    for (let count = 0; count < 20; count += 1) await nodes[1]!.put('k', 'v');
    if (what === 'restored') await restore(world, 'default');
    else await (await world.tikv()).txn.deleteRange({ prefix: 'etcd/default/' });
    for (const node of nodes) {
      expect(await node.frontEnd.failed).toMatchObject({ code: 'replaced' });
      await expect(node.get('k')).rejects.toThrow('not capable');
    }
  }),
);
