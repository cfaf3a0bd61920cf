import { expect, test } from 'vitest';
import { createMessage, EntryType, localAppendThread, MemoryStorage, MessageType, RawNode } from '../src/index.js';
import type { Entry, Message } from '../src/index.js';

// A follower's acknowledgements, in cases where other implementations have acknowledged too much or too little.

const noData = new Uint8Array();
const confState = { voters: [1n, 2n, 3n], learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false };
const entry = (index: bigint, term: bigint): Entry => ({ type: EntryType.EntryNormal, index, term, data: noData });

/** Creates member 2, with a snapshot at index 10 and term 1, followed by one entry for each of `terms`. */
function follower(terms: readonly bigint[], { term, commit = 10n }: { term: bigint; commit?: bigint }) {
  const storage = new MemoryStorage();
  storage.applySnapshot({ data: noData, metadata: { confState, index: 10n, term: 1n } });
  storage.append(terms.map((of, at) => entry(11n + BigInt(at), of)));
  storage.setHardState({ term, vote: 0n, commit });
  const random = { below: () => 0 };
  const node = new RawNode({ id: 2n, storage, random, applied: commit, asyncStorageWrites: true });
  /** Steps a message. Returns the responses that are sent immediately, and those that wait for storage. */
  const receive = (message: Parameters<typeof createMessage>[0]): { now: Message[]; stored: Message[] } => {
    node.step(createMessage({ from: 1n, to: 2n, ...message }));
    const now: Message[] = [];
    const stored: Message[] = [];
    while (node.hasReady()) {
      for (const sent of node.ready().messages) {
        if (sent.to === localAppendThread) stored.push(...sent.responses.filter(({ to }) => to === 1n));
        else if (sent.to === 1n) now.push(sent);
      }
    }
    return { now, stored };
  };
  return { node, storage, receive };
}

const { MsgApp, MsgAppResp, MsgHeartbeat, MsgHeartbeatResp, MsgSnap } = MessageType;

test('a follower acknowledges only the entries that an append covers (yugabyte/yugabyte-db#32876)', () => {
  const { receive } = follower([1n, 2n], { term: 2n });
  const entries = [entry(11n, 1n)];
  const { stored } = receive({ type: MsgApp, term: 3n, logTerm: 1n, index: 10n, entries, commit: 10n });
  expect(stored).toMatchObject([{ type: MsgAppResp, reject: false, index: 11n }]);
});

test('a follower acknowledges no entry before it is on disk, whatever it receives meanwhile (yugabyte/yugabyte-db#32875)', () => {
  const { receive } = follower([], { term: 2n });
  const place = { term: 2n, logTerm: 1n, index: 10n, commit: 10n };
  expect(receive({ type: MsgApp, ...place, entries: [entry(11n, 2n)] })).toMatchObject({
    now: [],
    stored: [{ index: 11n }],
  });
  const empty = receive({ type: MsgApp, term: 2n, logTerm: 2n, index: 11n, commit: 10n });
  expect(empty).toMatchObject({ now: [], stored: [{ type: MsgAppResp, index: 11n }] });
  const { now } = receive({ type: MsgHeartbeat, term: 2n, commit: 10n });
  expect(now).toMatchObject([{ type: MsgHeartbeatResp, index: 0n }]);
});

test('a snapshot replaces a diverging log, including its tail (hashicorp/raft#697, scylladb/scylladb#9965)', () => {
  const { node, receive } = follower(
    Array.from({ length: 15 }, () => 2n),
    { term: 3n },
  );
  const snapshot = { data: noData, metadata: { confState, index: 20n, term: 3n } };
  expect(receive({ type: MsgSnap, term: 3n, snapshot }).stored).toMatchObject([{ type: MsgAppResp, index: 20n }]);
  const entries = [entry(21n, 3n), entry(22n, 3n)];
  const { stored } = receive({ type: MsgApp, term: 3n, logTerm: 3n, index: 20n, entries, commit: 20n });
  expect(stored).toMatchObject([{ reject: false, index: 22n }]);
  receive({ type: MsgHeartbeat, term: 3n, commit: 22n });
  expect(node.status().commit).toBe(22n);
});

test('a follower acknowledges committed entries that it has compacted (scylladb/scylladb#9552)', () => {
  const { storage, receive } = follower([1n], { term: 1n, commit: 11n });
  storage.compact(11n);
  const { stored } = receive({
    type: MsgApp,
    term: 1n,
    logTerm: 1n,
    index: 10n,
    entries: [entry(11n, 1n)],
    commit: 11n,
  });
  expect(stored).toMatchObject([{ type: MsgAppResp, reject: false, index: 11n }]);
});
