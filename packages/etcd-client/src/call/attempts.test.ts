import { etcdserverpb } from '@tikv-client/etcd-proto';
import type { Channel } from '@tikv-client/http2';
import { expect, test } from 'vitest';
import { createEtcdClient } from '../index.js';

test("a call succeeds on a test double of a channel that responds before 'unary' returns", async () => {
  const { RangeResponse } = etcdserverpb;
  const response = RangeResponse.fromPartial({
    header: { revision: 2n },
    kvs: [{ key: Buffer.from('color'), value: Buffer.from('blue') }],
  });
  const channel: Partial<Channel> = {
    state: 'ready',
    unary(_path, _request, _options, done) {
      done(undefined, RangeResponse.encode(response).finish());
      return () => {};
    },
    close() {},
  };
  await using etcd = createEtcdClient({ endpoints: 'member:2379' }, { transport: { open: () => channel as Channel } });
  expect((await etcd.get('color'))?.text).toBe('blue');
});
