import { inspect } from 'node:util';
import { EtcdError, json, operation } from '@tikv-client/etcd-client';
import type { EtcdClient, PutResult } from '@tikv-client/etcd-client';
import { StatusCode } from '@tikv-client/transport';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { EtcdUnderTest } from './etcd-under-test.js';
import { startEtcd } from './start-etcd.js';

let etcd: EtcdUnderTest;
let client: EtcdClient;
beforeAll(async () => {
  etcd = await startEtcd();
  client = etcd.client();
});
afterAll(() => etcd.close());

/** A test whose whole body runs on the cluster's clock. */
const inTime = (body: () => Promise<void>) => () => etcd.run(body());

describe('a response header', () => {
  test(
    'is on the results of reads, writes, watches and leases',
    inTime(async () => {
      const watch = await client.watch('a');
      const put = await client.put('a', '1');
      const { memberId, raftTerm } = await client.maintenance.status();
      const expected = { clusterId: watch.clusterId, memberId, raftTerm, revision: put.revision };
      const txn = await client.txn({ success: [operation.txn({ success: [operation.range('a')] })] });
      const lease = await client.leases.grant(30);
      const results = [
        put,
        (await watch.next()).value,
        await client.range('a'),
        await client.delete('missing'),
        txn,
        txn.results[0],
        txn.results[0]?.results[0],
        lease,
        await client.leases.grantExpiring(30),
        await client.leases.renew(lease.id),
        await client.leases.timeToLive(lease.id),
      ];
      expect(results.map((result) => result?.header)).toEqual(results.map(() => expected));
      expect(watch.header).toEqual({ ...expected, revision: put.revision - 1n });
      expect(JSON.parse(JSON.stringify(put.header))).toMatchObject({ revision: String(put.revision) });
      watch.close();
    }),
  );

  test(
    'does not change how a result compares or serialises',
    inTime(async () => {
      const put = await client.put('b', '1');
      const plain: PutResult = { revision: put.revision, previous: undefined };
      expect(put).toStrictEqual(plain);
      expect(JSON.stringify(put)).toBe(`{"revision":"${put.revision}"}`);
    }),
  );
});

test(
  'an error has the gRPC status code that the server sent, and none if the client made it',
  inTime(async () => {
    const error = (await client.get('a', { revision: 1_000_000n }).catch((reason: unknown) => reason)) as EtcdError;
    expect([error.kind, error.grpcCode]).toEqual(['futureRevision', StatusCode.OUT_OF_RANGE]);
    expect(JSON.stringify(error)).not.toContain('grpcCode');
    await expect(client.put('a', '', { lease: 77n })).rejects.toMatchObject({ grpcCode: StatusCode.NOT_FOUND });
    await expect(client.leases.renew(77n)).rejects.toSatisfy((it) => it instanceof EtcdError && !it.grpcCode);
  }),
);

test(
  'ignoreValue changes the lease of a key and keeps its value',
  inTime(async () => {
    const { id } = await client.leases.grantExpiring(60);
    await client.put('c', 'kept');
    await client.put('c', '', { ignoreValue: true, lease: id });
    expect(await client.get('c')).toMatchObject({ text: 'kept', lease: id, version: 2n });
    await client.txn({ success: [operation.put('c', '', { ignoreValue: true })] });
    expect(await client.get('c')).toMatchObject({ text: 'kept', lease: 0n });
    await expect(client.put('c', 'new', { ignoreValue: true })).rejects.toMatchObject({ name: 'InvalidArgumentError' });
    await expect(client.put('missing', '', { ignoreValue: true })).rejects.toThrow('key not found');
  }),
);

describe('console.log', () => {
  const shown = (value: unknown, depth = 2): string => inspect(value, { depth, breakLength: Infinity });

  test(
    'shows the text of a key-value, and bytes that are not UTF-8',
    inTime(async () => {
      const { revision } = await client.put('text', 'héllo');
      const kv = await client.get('text');
      expect(shown(kv)).toBe(
        `KeyValue { keyText: 'text', text: 'héllo', createRevision: ${revision}n, modRevision: ${revision}n, version: 1n, lease: 0n }`,
      );
      expect(shown([kv], 0)).toBe('[ [KeyValue] ]');
      await client.put(Uint8Array.of(254), Uint8Array.of(255));
      expect(shown(await client.range(Uint8Array.of(254)))).toContain(
        'key: Uint8Array(1) [ 254 ], value: Uint8Array(1) [ 255 ]',
      );
    }),
  );

  test(
    'shows the status and entries of a mirror',
    inTime(async () => {
      await client.put('flags/bad', '{');
      const { revision } = await client.put('flags/good', '{"on":true}');
      const mirror = await client.mirror('flags/', json());
      expect(shown(mirror).replaceAll(/\s+/g, ' ')).toBe(
        `Mirror { revision: ${revision}n, isCurrent: true, invalid: [ 'bad' ], entries: Map(1) { 'good' => { on: true } } }`,
      );
      mirror.close();
      expect(shown(mirror)).toContain("isCurrent: false, error: 'the mirror is closed'");
    }),
  );
});
