import { keyspacePrefix } from '@tikv-client/codec';
import { commands, debugCommands, debugpb, kvrpcpb, pdMethods } from '@tikv-client/kvproto';
import type { DeepPartial, Method } from '@tikv-client/kvproto';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { TxnClient, utf8 } from './txn-client.js';

let txn: TxnClient;
let own: number;

beforeEach(async () => {
  txn = await TxnClient.start({ apiVersion: 2, stores: 1 });
  await createKeyspace('shared', {});
  own = await createKeyspace('own', { gc_management_type: 'keyspace_level' });
});

afterEach(() => txn.close());

async function createKeyspace(name: string, config: Record<string, string>): Promise<number> {
  const request = { url: '/pd/api/v2/keyspaces', method: 'POST', body: utf8(JSON.stringify({ name, config })) };
  const reply = await txn.sim.run(txn.sim.network.http(txn.sim.cluster.pdEndpoints[0] ?? '', request));
  return (JSON.parse(typeof reply?.body === 'string' ? reply.body : '') as { id: number }).id;
}

async function callPd<Req, Res>({ path, request, response }: Method<Req, Res>, fields: DeepPartial<Req>): Promise<Res> {
  const channel = txn.sim.network.open(txn.sim.cluster.pdEndpoints[0] ?? '');
  const header = { clusterId: txn.sim.cluster.clusterId };
  const bytes = request.encode(request.fromPartial({ header, ...(fields as object) } as DeepPartial<Req>));
  const reply = await txn.sim.run(
    new Promise<Uint8Array>((resolve, reject) => {
      channel.unary(path, bytes, { deadline: Infinity }, (failure, reply) => {
        if (reply === undefined) reject(new Error(failure?.message));
        else resolve(reply);
      });
    }),
  );
  channel.close();
  return response.decode(reply);
}

async function advance(keyspaceId: number | undefined, target: bigint): Promise<void> {
  const keyspaceScope =
    keyspaceId === undefined ? undefined : { keyspace: { $case: 'keyspaceId' as const, keyspaceId } };
  const fields = { target, ...(keyspaceScope === undefined ? {} : { keyspaceScope }) };
  expect((await callPd(pdMethods.AdvanceTxnSafePoint, fields)).newTxnSafePoint).toBe(target);
  expect((await callPd(pdMethods.AdvanceGCSafePoint, fields)).newGcSafePoint).toBe(target);
}

const context = { apiVersion: kvrpcpb.APIVersion.V2 };

/** Commits two versions of each of three keys: at the start, in the middle and at the end of a keyspace. */
async function fill(keyspaceId: number): Promise<void> {
  for (const key of keysOf(keyspaceId)) {
    for (const startVersion of [10n, 30n]) {
      const name = Buffer.from(key);
      const mutations = [{ op: kvrpcpb.Op.Put, key: name, value: utf8(`${startVersion}`) }];
      const fields = { context, mutations, primaryLock: name, startVersion, lockTtl: 3000n };
      const at = Buffer.from(prefixOf(keyspaceId)).toString('latin1') + 'a';
      expect(await txn.call(commands.KvPrewrite, at, fields)).toMatchObject({ errors: [], regionError: undefined });
      const commitVersion = startVersion + 10n;
      const committed = await txn.call(commands.KvCommit, at, { context, keys: [name], startVersion, commitVersion });
      expect(committed.error).toBeUndefined();
    }
  }
}

const prefixOf = (keyspaceId: number): Uint8Array => keyspacePrefix('txn', keyspaceId);

const keysOf = (keyspaceId: number): Uint8Array[] => {
  const prefix = prefixOf(keyspaceId);
  return [prefix, Buffer.concat([prefix, utf8('k')]), Buffer.concat([prefix, Buffer.alloc(12, 0xff)])];
};

const versions = (keyspaceId: number): number[] =>
  keysOf(keyspaceId).map((key) => txn.sim.cluster.mvcc(key).writes.length);

const pollIntervalMs = 10_000;

test("a keyspace's own safe point frees nothing", async () => {
  await fill(own);
  await advance(own, 50n);
  await txn.sim.clock.advance(2 * pollIntervalMs);
  expect(versions(own)).toEqual([2, 2, 2]);
});

test("the cluster's safe point applies to every keyspace, also to one that manages its own GC", async () => {
  const ids = [0, own - 1, own, own + 1];
  for (const id of ids) await fill(id);
  await advance(undefined, 50n);
  await txn.sim.clock.advance(pollIntervalMs + 200);
  expect(ids.flatMap(versions)).toEqual(Array.from({ length: 12 }, () => 1));
});

test('a compaction frees nothing until the store has polled the safe point', async () => {
  const compact = (): Promise<unknown> => txn.sim.call(debugCommands.Compact, 1n, { db: debugpb.DB.KV, cf: 'write' });
  await fill(0);
  await advance(undefined, 50n);
  await txn.sim.clock.advance(pollIntervalMs / 2);
  await compact();
  expect(versions(0)).toEqual([2, 2, 2]);
  txn.sim.cluster.pollGcSafePoint();
  await compact();
  expect(versions(0)).toEqual([1, 1, 1]);
});

test('the metrics show the safe point that the store has polled, and make it poll at once', async () => {
  const metrics = async (): Promise<string> => (await txn.sim.call(debugCommands.GetMetrics, 1n, {})).prometheus;
  await advance(undefined, 50n);
  expect(await metrics()).toBe('tikv_gcworker_autogc_safe_point 0\n');
  expect(await metrics()).toBe('tikv_gcworker_autogc_safe_point 50\n');
});
