import { kvMethods } from '@tikv-client/etcd-proto';
import { silentLogger } from '@tikv-client/runtime';
import { TikvError } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { expect, test } from 'vitest';
import { Layout } from '../src/format/layout.js';
import { readOwnership } from '../src/read/ownership.js';
import { takeOver } from '../src/sequencer/takeover.js';
import { text, World } from './world.js';

/** Replaces the rows of one store with those of another, as a dump and its restore do. */
function copyRows(tikv: TikvClient, from: string, to: string): Promise<unknown> {
  return tikv.runTransaction(async (txn) => {
    for (const { key } of await txn.scan({ prefix: `etcd/${to}/` })) txn.delete(key);
    for (const { key, value } of await txn.scan({ prefix: `etcd/${from}/` })) {
      txn.put(Buffer.from(text(key)!.replace(from, to), 'latin1'), value);
    }
  });
}

test('creating a store is logged once, and mustExist never creates one', () =>
  World.run(async (world) => {
    const tikv = await world.tikv();
    await expect(world.open('a', { mustExist: true })).rejects.toMatchObject({ code: 'missing' });
    // The takeover also checks `mustExist`, because the check at startup is skipped while a region is unavailable.
    const base = { tikv: tikv.txn, layout: new Layout('default', 4096), random: world.random, logger: silentLogger };
    const deps = { ...base, mustExist: true, keyHistory: (key: Uint8Array) => tikv.txn.history(key) };
    await expect(takeOver(deps, undefined, { memberId: 1n, peerUrl: '' })).rejects.toMatchObject({ code: 'missing' });
    expect(await (await tikv.snapshot()).scan({})).toEqual([]);

    const lines: string[] = [];
    const logger = { ...silentLogger, info: (line: string) => void lines.push(line) };
    await (await world.start('a', {}, { logger })).frontEnd.close();
    await (await world.start('b', { mustExist: true }, { logger })).frontEnd.close();
    expect(lines.filter((line) => line.includes('created'))).toHaveLength(1);

    // The head of another store, which happens to have the same batch number.
    const other = { ...(await readOwnership(base))!.head, clusterId: 1n };
    expect(await takeOver(deps, other, { memberId: 1n, peerUrl: '' })).toBeUndefined();
  }));

test('a store that was moved away and back does not read its old revisions from the copy that stayed', () =>
  World.run(async (world) => {
    const tikv = await world.tikv();
    const home = await world.start('a', { store: 'home' });
    await home.put('k', '2');
    await home.call(kvMethods.Compact, { revision: 2n });
    await home.frontEnd.close();
    await copyRows(tikv, 'home', 'away');
    const away = await world.start('b', { store: 'away' });
    for (const value of ['3', '4']) await away.put('k', value);
    await away.frontEnd.close();
    await copyRows(tikv, 'away', 'home');
    const back = await world.start('c', { store: 'home' });
    await expect(back.get('k', 3n)).rejects.toThrow('compacted');
    expect(await back.get('k', 4n)).toBe('4');
  }));

test('a front end that was cut off during a restore fails, even if the restored store has overtaken it', () =>
  World.run(async (world) => {
    const [a, b, tikv] = [await world.start('a'), await world.start('b'), await world.tikv()];
    await a.put('kept', 'v');
    await copyRows(tikv, 'default', 'backup');
    await b.put('lost', 'v');
    const heal = world.stall((from) => from === 'b');
    await a.frontEnd.close();
    await copyRows(tikv, 'backup', 'default');
    const c = await world.start('c');
    for (let count = 0; count < 10; count += 1) await c.put('new', 'v');
    heal();
    await world.until(() => b.frontEnd.status.failure, 20_000);
    expect(b.frontEnd.status.failure).toMatchObject({ code: 'replaced' });
  }));

test('a dump that was written over an unfinished snapshot restore is not served', () =>
  World.run(async (world) => {
    await (await world.start('a')).frontEnd.close();
    await (await world.tikv()).runTransaction(async (txn) => txn.put('etcd/default/R', 'id'));
    await expect(world.open('b')).rejects.toThrow(/is incomplete.*repeat `etcd-tikv snapshot restore`/);
  }));

test('a takeover that loses a race has no result, and one that cannot commit fails', () =>
  World.run(async (world) => {
    const { txn } = await world.tikv();
    const base = { tikv: txn, layout: new Layout('default', 4096), random: world.random, logger: silentLogger };
    const deps = { ...base, mustExist: false, keyHistory: (key: Uint8Array) => txn.history(key) };
    const self = { memberId: 1n, peerUrl: '' };
    const fault = world.cluster.addFault({ method: 'KvPrewrite', on: 'request', action: 'drop' });
    await expect(takeOver(deps, undefined, self)).rejects.toThrow(TikvError);
    fault.remove();
    const terms = await Promise.all([takeOver(deps, undefined, self), takeOver(deps, undefined, self)]);
    expect(terms.filter((term) => term !== undefined)).toHaveLength(1);
  }));
