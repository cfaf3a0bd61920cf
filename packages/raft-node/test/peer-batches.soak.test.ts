import { StatusCode, StatusError } from '@tikv-client/transport';
import { expect, test, vi } from 'vitest';
import { peerPaths } from '../src/peers/peer-protocol.js';
import { LedgerCluster } from './ledger-cluster.js';

/** A lower message limit than the real 256 MiB, which would make the test slow. */
const maxMessageBytes = 4 * 1024 * 1024;

test('a member that is behind by more than the message limit catches up in several messages', async () => {
  const cluster = new LedgerCluster(3);
  let rejected = 0;
  cluster.peerPort = (handlers) => {
    const serve = handlers.stream![peerPaths.messages]!;
    return {
      ...handlers,
      stream: {
        ...handlers.stream,
        [peerPaths.messages]: (stream, call) => {
          const taker = serve(stream, call);
          return {
            ...taker,
            onMessage(batch) {
              if (batch.length <= maxMessageBytes) return taker.onMessage(batch);
              rejected += 1;
              throw new StatusError(StatusCode.RESOURCE_EXHAUSTED, 'grpc: received message larger than max');
            },
          };
        },
      },
    };
  };
  await cluster.start();
  await cluster.until(() => cluster.leader() !== undefined);
  const leader = cluster.leader()!;
  const away = cluster.members.find((member) => member !== leader)!;
  await cluster.kill(away);
  const line = new Uint8Array(500_000);
  for (let count = 0; count < 40; count += 1) await cluster.run(leader.node!.propose(line));
  await cluster.run(cluster.startMember(away));
  await cluster.run(away.node!.linearize());
  expect(away.ledger.lines).toHaveLength(40);
  expect(rejected).toBe(0);
  await cluster.close();
});

test('appended and forwarded entries do not retain the buffer in which they arrived', async () => {
  const cluster = new LedgerCluster(3);
  /** Represents the blocks of Node's buffer pool. */
  const blocks = new WeakSet<ArrayBufferLike>();
  cluster.peerPort = (handlers) => ({
    ...handlers,
    stream: {
      ...handlers.stream,
      [peerPaths.messages]: (stream, call) => {
        const receiver = handlers.stream![peerPaths.messages]!(stream, call);
        return {
          ...receiver,
          onMessage(batch) {
            const block = new Uint8Array(batch.length + 100);
            blocks.add(block.buffer);
            block.set(batch);
            return receiver.onMessage(block.subarray(0, batch.length));
          },
        };
      },
    },
  });
  await cluster.start();
  await cluster.until(() => cluster.leader() !== undefined);
  const follower = cluster.members.find((member) => member !== cluster.leader())!;
  const applied = cluster.members.map(({ ledger }) => vi.spyOn(ledger, 'apply'));
  const lines = ['short', 'long'.repeat(2_000)];
  for (const line of lines) await cluster.run(follower.node!.propose(Buffer.from(line)));
  for (const { node, ledger } of cluster.members) {
    await cluster.run(node!.linearize());
    expect(ledger.lines).toEqual(lines);
  }
  const entries = applied.flatMap(({ mock }) => mock.calls.flatMap(([some]) => some));
  expect(entries.map(({ data }) => blocks.has(data.buffer))).toEqual(Array.from({ length: 6 }, () => false));
  await cluster.close();
});
