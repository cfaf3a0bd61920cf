import { createMessage, EntryType, MessageType } from '@tikv-client/raft';
import { SeededRandom } from '@tikv-client/runtime';
import type { ServerCall, ServerStream } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { encodeAddressing, encodeMessages, peerPaths } from '../src/peers/peer-protocol.js';
import { Session } from '../src/replication/proposal-format.js';
import { LedgerCluster } from './ledger-cluster.js';

test('a message that Raft rejects does not affect the rest of its batch', async () => {
  const cluster = new LedgerCluster(1);
  await cluster.start();
  const [{ node, ledger }] = cluster.members as [(typeof cluster.members)[0]];
  await cluster.run(node!.linearize());
  const { clusterId, memberId: to, term } = node!.status;
  const call = { metadata: encodeAddressing({ clusterId, from: 99n, to }), sendMetadata: () => undefined };
  const open = node!.peerHandlers.stream![peerPaths.messages]!;
  const handlers = open({} as ServerStream, call as unknown as ServerCall);
  const { data } = new Session(new SeededRandom(7)).encode('state-machine', 1, Buffer.from('kept'));
  const entries = [{ type: EntryType.EntryNormal, term: 0n, index: 0n, data }];
  await handlers.onMessage!(
    encodeMessages([
      // Raft knows no member 99.
      createMessage({ type: MessageType.MsgAppResp, from: 99n, to, term }),
      createMessage({ type: MessageType.MsgProp, from: 99n, to, entries }),
    ]),
  );
  await cluster.run(node!.linearize());
  await cluster.run(node!.propose(Buffer.from('last')));
  expect(ledger.lines).toEqual(['kept', 'last']);
  await cluster.close();
});
