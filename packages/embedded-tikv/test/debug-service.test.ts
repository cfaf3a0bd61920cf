import { encodeBytes } from '@tikv-client/codec';
import { commands, debugCommands, debugpb } from '@tikv-client/kvproto';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { TxnClient, utf8 } from './txn/txn-client.js';

const { DB } = debugpb;
const { Compact, GetRegionProperties } = debugCommands;

let txn: TxnClient;
beforeEach(async () => {
  txn = await TxnClient.start({ stores: 1 });
});
afterEach(() => txn.close());

describe('debugpb.Debug', () => {
  test('region properties report the number of old versions', async () => {
    await txn.put({ a: '1', b: '1' }, 10n, 11n);
    await txn.put({ a: 'x'.repeat(300) }, 20n, 21n);
    await txn.prewrite({ b: '' }, 30n, { mutations: [{ op: 1, key: utf8('b') }] });
    await txn.commit(['b'], 30n, 31n);
    await txn.sim.run(txn.sim.cluster.splitRegion(encodeBytes(utf8('b'))));
    const propertiesAt = async (key: string): Promise<ReadonlyMap<string, string>> => {
      const { props } = await txn.sim.call(GetRegionProperties, 1n, { regionId: txn.sim.region(key).id });
      return new Map(props.map(({ name, value }) => [name, value]));
    };
    for (const cf of ['write', 'default']) await txn.sim.call(Compact, 1n, { db: DB.KV, cf });
    const ofA = await propertiesAt('a');
    const boundary = Buffer.from(encodeBytes(utf8('b'))).toString('hex');
    expect(Object.fromEntries(ofA)).toMatchObject({
      'mvcc.min_ts': '11',
      'mvcc.max_ts': '21',
      'mvcc.num_rows': '1',
      'mvcc.num_puts': '2',
      'mvcc.num_deletes': '0',
      'mvcc.num_versions': '2',
      'mvcc.max_row_versions': '2',
      'defaultcf.num_entries': '1',
      'region.start_key': '',
      'region.end_key': boundary,
    });
    const ofB = await propertiesAt('c');
    expect([ofB.get('mvcc.num_deletes'), ofB.get('region.start_key')]).toEqual(['1', boundary]);
    await expect(txn.sim.call(GetRegionProperties, 1n, { regionId: 99n })).rejects.toThrow('5 region 99');
  });

  test('properties of a region count only flushed data, and fail for a region without any data', async () => {
    const rows = async (): Promise<string | undefined> => {
      const { props } = await txn.sim.call(GetRegionProperties, 1n, { regionId: txn.sim.region('a').id });
      return props.find(({ name }) => name === 'mvcc.num_rows')?.value;
    };
    await expect(rows()).rejects.toThrow('2 all CFs are empty');
    await txn.put({ a: '1', b: '1' }, 10n, 11n);
    expect(await rows()).toBe('0');
    await txn.sim.call(Compact, 1n, { db: DB.KV, cf: 'write' });
    await txn.put({ c: '1' }, 20n, 21n);
    expect(await rows()).toBe('2');
  });

  test('compaction rejects column families that a database does not have', async () => {
    await expect(txn.sim.call(Compact, 1n, { db: DB.KV, cf: 'x' })).rejects.toThrow('3 invalid cf "x" for db Kv');
    await expect(txn.sim.call(Compact, 1n, { db: DB.RAFT, cf: 'write' })).rejects.toThrow(
      '3 invalid cf "write" for db Raft',
    );
    expect(await txn.sim.call(Compact, 1n, { db: DB.RAFT, cf: 'default' })).toEqual({});
  });

  test('methods that TiKV has dropped since 6.5 are not implemented here either', async () => {
    for (const command of [
      commands.RegisterLockObserver,
      commands.CheckLockObserver,
      commands.RemoveLockObserver,
      commands.PhysicalScanLock,
    ] as const) {
      await expect(txn.sim.call(command as typeof commands.PhysicalScanLock, 1n, {})).rejects.toThrow(/^12 /);
    }
  });
});
