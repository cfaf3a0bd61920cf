import type { kvrpcpb } from '@tikv-client/kvproto';
import type { RpcInterceptor } from 'tikv-client';
import { describe, expect, it } from 'vitest';
import { text } from '../txn/txn-setup.js';
import { clusterUnderTest } from './cluster-under-test.js';

describe('a compare-and-swap with a stale route', () => {
  it('is retried when the store has no such region', async () => {
    const cluster = await clusterUnderTest({ data: 'raw' });
    const messages: (string | undefined)[] = [];
    const misroute: RpcInterceptor = {
      name: 'misroute',
      async intercept(call, next) {
        if (call.command.name !== 'RawCompareAndSwap' || messages.length > 0) return next(call);
        const request = call.request as kvrpcpb.RawCASRequest;
        const context = { ...request.context, regionId: 987_654_321n };
        const response = (await next({ ...call, request: { ...request, context } })) as kvrpcpb.RawCASResponse;
        messages.push(response.regionError?.message);
        return response;
      },
    };
    const client = await cluster.connect({ raw: { atomic: true } }, { interceptors: [misroute] });
    expect(await client.raw.increment(cluster.key('count'), 1n)).toBe(1n);
    expect(messages).toEqual(['region 987654321 is missing']);
  });

  it('is retried after a split and after a leader transfer', async () => {
    const cluster = await clusterUnderTest({ data: 'raw', stores: 3 });
    const [client, operator] = [await cluster.connect({ raw: { atomic: true } }), await cluster.connect()];
    const key = cluster.key('z');
    await client.raw.compareAndSwap(key, { previous: undefined, value: '1' });
    await cluster.split(operator, cluster.key('m'));
    await client.raw.compareAndSwap(key, { previous: '1', value: '2' });
    await cluster.transferLeader(operator, key);
    await client.raw.compareAndSwap(key, { previous: '2', value: '3' });
    expect(text(await client.raw.get(key))).toBe('3');
  });
});
