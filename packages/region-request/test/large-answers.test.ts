import { commands, kvrpcpb } from '@tikv-client/kvproto';
import { expect, test } from 'vitest';
import { ScriptedCluster } from './scripted-cluster.js';

const value = new Uint8Array(1024 * 1024);
const count = 300;

test('values far larger than estimated: each oversized response shrinks the batches, without a backoff', async () => {
  const cluster = new ScriptedCluster();
  const { requester, cache } = cluster.create();
  const asked: number[] = [];
  cluster.respond = ({ request }) => {
    const { limit, startKey } = request as unknown as kvrpcpb.RawScanRequest;
    asked.push(limit);
    const from = startKey.length === 0 ? 0 : Buffer.from(startKey).readUInt16BE();
    const items = Math.min(limit, count - from);
    if (items > 32) return { status: 8, sent: true, message: 'Received message larger than max' };
    const kvs = Array.from({ length: items }, (_, index) => ({ key: keyOf(from + index), value }));
    return { response: { kvs } };
  };
  const region = await cluster.clock.runUntil(cache.locateKey(Buffer.from('a'), { deadline: 1000 }));
  (region as { valueBytes: number }).valueBytes = 100;
  let seen = 0;
  while (seen < count) {
    const got = cluster.clock.runUntil(
      requester.send(
        commands.RawScan,
        (_region, limit) => kvrpcpb.RawScanRequest.fromPartial({ startKey: keyOf(seen), limit }),
        { key: keyOf(seen), deadline: 60_000, items: count - seen },
        ({ kvs }) => kvs.length,
      ),
    );
    seen += (await got) as number;
  }
  expect(seen).toBe(count);
  expect(asked.slice(0, 3)).toEqual([300, 300, 37]);
  expect(asked.slice(4).every((limit) => limit <= 4)).toBe(true);
  expect(cluster.clock.monotonic()).toBeLessThan(2 * asked.length + 10);
  expect(cluster.closed).toEqual([]);
  cache.close();
});

test('a single value too large for both connections fails without a third attempt', async () => {
  const cluster = new ScriptedCluster();
  const { requester, cache } = cluster.create();
  cluster.respond = () => ({ status: 8, sent: true, message: 'Received message larger than max' });
  const get = requester.send(
    commands.RawGet,
    kvrpcpb.RawGetRequest.fromPartial({ key: Buffer.from('a') }),
    { key: Buffer.from('a'), deadline: 60_000, items: 1 },
    () => 'read',
  );
  const error = await cluster.clock.runUntil(get.catch((reason: unknown) => reason));
  expect(error).toMatchObject({ code: 'SERVER' });
  expect(cluster.seen).toHaveLength(2);
  cache.close();
});

test.each([
  ['its own response is too large: it fails', 2, /^.*too large; request less data or raise channel\.maxReceiveBytes/],
  ['another response ended the shared stream: it succeeds', 1, /^read$/],
])(
  'a request that cannot be split is retried once on the separate connection; if %s',
  async (_name, refusals, outcome) => {
    const cluster = new ScriptedCluster();
    const { requester, cache } = cluster.create();
    cluster.respond = () =>
      cluster.seen.length > refusals ? { response: {} } : { status: 8, sent: true, message: 'larger than max' };
    const scan = requester.send(
      commands.KvScanLock,
      kvrpcpb.ScanLockRequest.fromPartial({}),
      { key: Buffer.from('a'), deadline: 60_000 },
      () => 'read',
    );
    expect(await cluster.clock.runUntil(scan.catch((error: Error) => error.message))).toMatch(outcome);
    expect(cluster.seen).toHaveLength(2);
    cache.close();
  },
);

function keyOf(index: number): Buffer {
  const key = Buffer.alloc(2);
  key.writeUInt16BE(index);
  return key;
}
