import { StatusCode, StatusError } from '@tikv-client/transport';
import { expect, test } from 'vitest';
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
