import { operation } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { kvMethods } from '@tikv-client/etcd-proto';
import { StatusCode } from '@tikv-client/transport';
import type { Channel } from '@tikv-client/transport';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { EmbeddedEtcd } from '../embedded-etcd.js';
import { until } from '../until.js';

let etcd: EmbeddedEtcd;
const keys = Array.from({ length: 1_000 }, (_, i) => `k/${String(i).padStart(4, '0')}`);
beforeAll(async () => {
  etcd = await EmbeddedEtcd.start();
  const client = etcd.client();
  for (let at = 0; at < keys.length; at += 100) {
    await etcd.run(client.txn({ success: keys.slice(at, at + 100).map((key) => operation.put(key, '')) }));
  }
});
afterAll(() => etcd.close());

function clientWith(patch: (channel: Channel) => void): EtcdClient {
  return etcd.client({}, 'client', (inner) => ({
    open(address, options) {
      const channel = inner.open(address, options);
      patch(channel);
      return channel;
    },
  }));
}

test.each([
  ['works', 2],
  ['is unimplemented', 4],
  ['breaks', 4],
  ['stalls', 4],
] as const)('a long scan is complete when RangeStream %s', async (fault, expectedPages) => {
  let pages = 0;
  const client = clientWith((channel) => {
    const [unary, stream] = [channel.unary.bind(channel), channel.stream.bind(channel)];
    channel.unary = (...args) => ((pages += 1), unary(...args));
    channel.stream = (path, options, handlers) => {
      let messages = 0;
      const call = stream(fault === 'is unimplemented' ? '/etcdserverpb.KV/Unknown' : path, options, {
        onEnd: (status) => handlers.onEnd(status),
        onMessage(bytes) {
          messages += 1;
          if (messages <= 2 || fault === 'works') return handlers.onMessage(bytes);
          return fault === 'breaks' ? call.cancel() : new Promise<void>(() => {});
        },
      });
      return call;
    };
  });
  const scan = async (): Promise<string[]> => {
    const found: string[] = [];
    for await (const { keyText } of client.scan({ prefix: 'k/' })) found.push(keyText);
    return found;
  };
  expect([await etcd.run(scan()), pages]).toEqual([keys, expectedPages]);
});

test.each(['lock', 'tryLock'] as const)('%s recognizes its own keys after a lost response', async (acquire) => {
  let transactions = 0;
  const client = clientWith((channel) => {
    const unary = channel.unary.bind(channel);
    channel.unary = (path, request, options, done) =>
      unary(path, request, options, (...outcome) => {
        const isLost = path === kvMethods.Txn.path && (transactions += 1) % 2 === 1;
        if (isLost) done({ code: StatusCode.UNAVAILABLE, message: 'connection reset' }, undefined);
        else done(...outcome);
      });
  });
  const lock = await etcd.run(client[acquire](acquire, { etcd3Compatible: true, timeoutMs: 5_000 }));
  expect((await etcd.run(client.txn({ compare: [lock!.held] }))).succeeded).toBe(true);
});

test('a scan that is not being read closes its stream, and can still be finished', async () => {
  let openStreams = 0;
  const client = clientWith((channel) => {
    const stream = channel.stream.bind(channel);
    channel.stream = (path, options, handlers) => {
      openStreams += 1;
      return stream(path, options, {
        onEnd: (status) => ((openStreams -= 1), handlers.onEnd(status)),
        // Backpressure, as with a range that exceeds the buffer.
        onMessage: (bytes) => (void handlers.onMessage(bytes), new Promise<void>(() => {})),
      });
    };
  });
  const scan = async (): Promise<string[]> => {
    const found: string[] = [];
    for await (const { keyText } of client.scan({ prefix: 'k/' })) {
      if (found.push(keyText) !== 101) continue;
      expect(openStreams).toBe(1);
      await etcd.clock.sleep(3_000);
      expect(openStreams).toBe(0);
    }
    return found;
  };
  expect(await etcd.run(scan())).toEqual(keys);
});

test('an adopted lease ignores the late response to a renewal from before its release', async () => {
  let streams = 0;
  const held: (() => unknown)[] = [];
  const client = clientWith((channel) => {
    const stream = channel.stream.bind(channel);
    channel.stream = (path, options, handlers) => {
      if ((streams += 1) > 1) return stream(path, options, handlers);
      return stream(path, options, {
        onEnd: (status) => handlers.onEnd(status),
        onMessage(bytes) {
          const copy = Uint8Array.from(bytes);
          held.push(() => handlers.onMessage(copy));
        },
      });
    };
  });
  // Another lease keeps the stream of renewals open.
  await etcd.run(client.leases.grant(600));
  await etcd.run(etcd.clock.sleep(5_000));
  const released = await etcd.run(client.leases.grant(3));
  await etcd.run(until(etcd.clock, () => held.length > 0));
  released.release();
  const adopted = await etcd.run(client.leases.adopt(released.id));
  held[0]!();
  await etcd.run(etcd.clock.sleep(100));
  expect(adopted.lost.aborted).toBe(false);
});
